package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The spec of a Node.
 *
 * @param unschedulable whether the node is cordoned
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeSpec(boolean unschedulable) {

    /** The spec with no fields set. */
    public static final NodeSpec EMPTY = new NodeSpec(false);
}
