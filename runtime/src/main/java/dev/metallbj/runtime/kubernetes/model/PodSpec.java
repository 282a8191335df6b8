package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The spec of a Pod.
 *
 * @param nodeName the Pod's node, or empty if it has not been scheduled
 * @param containers only their names and images
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PodSpec(String nodeName, List<Container> containers) {

    /** The spec with no fields set. */
    public static final PodSpec EMPTY = new PodSpec("", List.of());

    // Replaces null, which the deserializer passes for absent fields.
    public PodSpec {
        nodeName = Compact.text(nodeName);
        containers = Compact.list(containers);
    }

    /** Returns the image tag of the named container, or else of the first one. It is empty if the image has no tag. */
    public String tag(String container) {
        String image = containers.isEmpty() ? "" : containers.getFirst().image();
        for (Container candidate : containers) {
            if (candidate.name().equals(container)) {
                image = candidate.image();
            }
        }
        // The tag follows the last colon of the last path segment, which excludes a registry's port and a digest.
        int digest = image.indexOf('@');
        String name = digest < 0 ? image : image.substring(0, digest);
        int colon = name.lastIndexOf(':');
        return colon > name.lastIndexOf('/') ? name.substring(colon + 1) : "";
    }

    /**
     * A container of a Pod.
     *
     * @param name unique within the Pod
     * @param image the image reference, with registry and tag
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Container(String name, String image) {

        // Replaces null, which the deserializer passes for absent fields.
        public Container {
            name = Compact.text(name);
            image = Compact.text(image);
        }
    }
}
