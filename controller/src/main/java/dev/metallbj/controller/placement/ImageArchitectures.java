package dev.metallbj.controller.placement;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The CPU architectures that the speaker image supports. Pure.
 *
 * @param supported values of the label {@code kubernetes.io/arch}; empty if unknown
 */
public record ImageArchitectures(List<String> supported) {
    private static final String OS_LABEL = "kubernetes.io/os";

    /** The speaker Pods are scheduled by this label, so it counts instead of {@code status.nodeInfo}. */
    private static final String ARCH_LABEL = "kubernetes.io/arch";

    public ImageArchitectures {
        supported = List.copyOf(supported);
    }

    /**
     * Returns the node's CPU architecture if there is no image for it, or an empty string if the label is missing.
     * Nodes that do not run Linux need no speaker.
     *
     * @param labels the node's labels
     */
    public Optional<String> missing(Map<String, String> labels) {
        if (supported.isEmpty() || !"linux".equals(labels.get(OS_LABEL))) {
            return Optional.empty();
        }
        return Optional.of(labels.getOrDefault(ARCH_LABEL, ""))
                .filter(architecture -> !supported.contains(architecture));
    }

    /** Explains why no speaker runs on a node with this architecture. */
    public String cause(String architecture) {
        return "the image is built for "
                + String.join(", ", supported)
                + ", but the node "
                + (architecture.isEmpty()
                        ? "has no label " + ARCH_LABEL
                        : "has the CPU architecture " + architecture + " (label " + ARCH_LABEL + ")");
    }

    /** Returns the suggested fix. */
    public String remedy(String architecture) {
        return architecture.isEmpty()
                ? "Restart the node's kubelet, which sets the label"
                : "Build an image on a node of that architecture with \"make image\", push it, and"
                        + " set the chart value image.repository to its repository; if your nodes have"
                        + " several architectures, use a multi-architecture image";
    }
}
