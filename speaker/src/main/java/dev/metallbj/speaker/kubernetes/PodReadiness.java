package dev.metallbj.speaker.kubernetes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.PodSpec;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Pod fields that show whether its speaker is running and ready. The setters are only for deserialization. */
@Group("")
@Version("v1")
@Kind("Pod")
@Plural("pods")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class PodReadiness extends SlimObject implements Namespaced {
    private String node = "";
    private boolean running;
    private boolean ready;

    /** The fields of {@code status} that are kept. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Status(@Nullable String phase, @Nullable List<Condition> conditions) {
        private boolean isReady() {
            return conditions != null
                    && conditions.stream()
                            .anyMatch(one ->
                                    one.type().equals("Ready") && one.status().equals("True"));
        }
    }

    void setSpec(PodSpec spec) {
        node = spec.nodeName();
    }

    void setStatus(Status status) {
        running = "Running".equals(status.phase());
        ready = status.isReady();
    }

    /** Returns the Pod's node name; empty until it is scheduled. */
    String node() {
        return node;
    }

    /** Returns whether the Pod has started, and is neither terminating nor finished. */
    boolean isRunning() {
        return running && getMetadata().getDeletionTimestamp() == null;
    }

    /** Returns whether the Pod is also Ready. Kubernetes clears that condition when the Pod's node stops reporting. */
    boolean isReady() {
        return ready && isRunning();
    }
}
