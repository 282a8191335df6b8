package dev.metallbj.controller.home;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The processors that the speakers' image is made for. Pure.
 *
 * @param made as in the label {@code kubernetes.io/arch}; none = nothing is known
 */
public record ImageProcessors(List<String> made) {
    private static final String SYSTEM = "kubernetes.io/os";

    /** The speaker Pods are scheduled by this label, so it counts instead of {@code status.nodeInfo}. */
    private static final String PROCESSOR = "kubernetes.io/arch";

    public ImageProcessors {
        made = List.copyOf(made);
    }

    /**
     * Returns the node's CPU architecture if there is no image for it, or an empty string if the label is missing.
     * Nodes that do not run Linux need no speaker.
     *
     * @param labels the node's labels
     */
    public Optional<String> missing(Map<String, String> labels) {
        if (made.isEmpty() || !"linux".equals(labels.get(SYSTEM))) {
            return Optional.empty();
        }
        return Optional.of(labels.getOrDefault(PROCESSOR, "")).filter(processor -> !made.contains(processor));
    }

    /** Why no speaker runs on a node with this processor. */
    public String cause(String processor) {
        return "the image is built for "
                + String.join(", ", made)
                + ", but the node "
                + (processor.isEmpty()
                        ? "has no label " + PROCESSOR
                        : "has the CPU architecture " + processor + " (label " + PROCESSOR + ")");
    }

    /** Returns the suggested fix. */
    public String remedy(String processor) {
        return processor.isEmpty()
                ? "Restart the node's kubelet, which sets the label"
                : "Build an image on a node of that architecture with \"make image\", push it, and"
                        + " set the chart value image.repository to its repository; if your nodes have"
                        + " several architectures, use a multi-architecture image";
    }
}
