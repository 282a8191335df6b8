package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The status of a Node.
 *
 * @param conditions only {@code NetworkUnavailable} and {@code Ready}, because the others change with every heartbeat
 * @param addresses the node's addresses
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeStatus(List<Condition> conditions, List<NodeAddress> addresses) {

    /** The status with no fields set. */
    public static final NodeStatus EMPTY = new NodeStatus(List.of(), List.of());

    // Replaces null, which the deserializer passes for absent fields.
    public NodeStatus {
        conditions = Compact.nodeConditions(conditions);
        addresses = Compact.list(addresses);
    }
}
