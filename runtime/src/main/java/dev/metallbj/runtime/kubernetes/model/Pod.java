package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;
import java.util.Map;

/** A Pod, with only the fields that show where it runs, what it runs and whether it is ready. */
@Group("")
@Version("v1")
@Kind("Pod")
@Plural("pods")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class Pod extends SlimObject implements Namespaced {

    /** The label that holds a speaker's version. */
    public static final String VERSION_LABEL = "app.kubernetes.io/version";

    /** The name of the speaker's container, both in MetalLB's chart and in this project's. */
    private static final String SPEAKER_CONTAINER = "speaker";

    private PodSpec spec = PodSpec.EMPTY;
    private PodStatus status = PodStatus.EMPTY;

    public PodSpec getSpec() {
        return spec;
    }

    public void setSpec(PodSpec spec) {
        this.spec = spec;
    }

    public PodStatus getStatus() {
        return status;
    }

    public void setStatus(PodStatus status) {
        this.status = status;
    }

    /** Returns a speaker's version from the label, or else from the image tag. It is empty if neither has one. */
    public String speakerVersion() {
        Map<String, String> labels = getMetadata().getLabels();
        String label = labels == null ? "" : labels.getOrDefault(VERSION_LABEL, "");
        return label.isEmpty() ? spec.tag(SPEAKER_CONTAINER) : label;
    }

    /** Returns whether the Pod is being deleted. */
    @JsonIgnore
    public boolean isTerminating() {
        return getMetadata().getDeletionTimestamp() != null;
    }

    /** Returns whether all containers have terminated and none will be restarted. */
    public boolean hasEnded() {
        return status.phase().equals("Succeeded") || status.phase().equals("Failed");
    }

    /** Returns whether the Pod is scheduled, Ready and not terminating. It stops being Ready if its node goes down. */
    @JsonIgnore
    public boolean isReady() {
        return status.ready() && !spec.nodeName().isEmpty() && !isTerminating();
    }

    /** Returns when {@link #isReady} last changed, or else the creation time, or else {@link Instant#EPOCH}. */
    public Instant readinessSince() {
        if (status.ready() && isTerminating()) {
            return Times.parse(getMetadata().getDeletionTimestamp());
        }
        return Times.parse(status.readySince().isEmpty() ? getMetadata().getCreationTimestamp() : status.readySince());
    }

    /** Removes the annotations, and all labels except the version. A cache calls this before it publishes the Pod. */
    public void trim() {
        String version = speakerVersion();
        getMetadata().setLabels(version.isEmpty() ? Map.of() : Map.of(VERSION_LABEL, version.intern()));
        getMetadata().setAnnotations(Map.of());
    }
}
