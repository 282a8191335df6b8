package dev.metallbj.controller.home;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.runtime.kubernetes.Times;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.PodSpec;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a Pod that show whether its speaker is ready, and why not. The setters are for deserialization only.
 */
@Group("")
@Version("v1")
@Kind("Pod")
@Plural("pods")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class SpeakerPod extends SlimObject implements Namespaced {
    private static final String VERSION_LABEL = "app.kubernetes.io/version";

    /** How the speaker's container is called among others, in MetalLB and here. */
    private static final String CONTAINER = "speaker";

    private String node = "";
    private String version = "";
    private String problem = "";
    private String since = "";
    private boolean ready;

    /** {@code status}, of which nothing else is kept. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Status(
            @Nullable List<Condition> conditions, @Nullable List<ContainerStatus> containerStatuses) {
        private Optional<Condition> readiness() {
            return conditions == null
                    ? Optional.empty()
                    : conditions.stream()
                            .filter(one -> one.type().equals("Ready"))
                            .findFirst();
        }

        /** Returns the waiting reason of the first container that is not running. */
        private String problem() {
            if (containerStatuses != null) {
                for (ContainerStatus one : containerStatuses) {
                    if (one.state != null && one.state.waiting != null && one.state.waiting.reason != null) {
                        return one.state.waiting.reason;
                    }
                }
            }
            return "";
        }
    }

    /** An entry of {@code status.containerStatuses}, reduced to its waiting reason. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContainerStatus(@Nullable State state) {}

    /** A container's state. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record State(@Nullable Waiting waiting) {}

    /** Why a container does not run: {@code CrashLoopBackOff}, {@code ImagePullBackOff}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Waiting(@Nullable String reason) {}

    void setSpec(PodSpec spec) {
        node = spec.nodeName();
        version = spec.tag(CONTAINER).intern();
    }

    void setStatus(Status status) {
        ready = status.readiness()
                .filter(condition -> condition.status().equals("True"))
                .isPresent();
        since = status.readiness().map(Condition::lastTransitionTime).orElse("");
        problem = status.problem();
    }

    /** Name of the node that it is bound to; empty before. */
    String node() {
        return node;
    }

    /** Returns the version from the label or else the image tag; empty if neither has one. */
    String version() {
        return version;
    }

    /** Returns the waiting reason of a container; empty if none is waiting. */
    String problem() {
        return problem;
    }

    /** Since when it is ready, or not; else when it was made, and {@link Instant#EPOCH} when neither is known. */
    Instant since() {
        String deleted = getMetadata().getDeletionTimestamp();
        if (ready && deleted != null) {
            return Times.parse(deleted);
        }
        String created = getMetadata().getCreationTimestamp();
        return Times.parse(since.isEmpty() ? created : since);
    }

    /** Whether its speaker can do its work and is not about to end. */
    boolean isReady() {
        return ready && !node.isEmpty() && getMetadata().getDeletionTimestamp() == null;
    }

    /** Nothing but its name and version is read of the metadata. */
    void trim() {
        Map<String, String> labels = getMetadata().getLabels();
        if (labels != null && labels.containsKey(VERSION_LABEL)) {
            version = labels.get(VERSION_LABEL).intern();
        }
        getMetadata().setLabels(Map.of());
        getMetadata().setAnnotations(Map.of());
    }
}
