package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The spec of a Pod.
 *
 * @param nodeName the Pod's node, or empty if it has not been scheduled
 * @param containers one list that all Pods of a DaemonSet share
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PodSpec(String nodeName, List<Container> containers) {

    /** The spec with no fields set. */
    public static final PodSpec EMPTY = new PodSpec("", List.of());

    // Replaces null, which the deserializer passes for absent fields.
    public PodSpec {
        nodeName = Compact.text(nodeName);
        containers = Compact.sharedList(containers);
    }

    /** Returns the image tag of the named container, or else of the first one. It is empty if the image has no tag. */
    public String tag(String container) {
        return containers.stream()
                .filter(candidate -> candidate.name().equals(container))
                .findFirst()
                .or(() -> containers.stream().findFirst())
                .map(Container::tag)
                .orElse("");
    }
}
