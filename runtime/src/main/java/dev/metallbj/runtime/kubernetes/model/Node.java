package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A Node, with only its labels, cordon state, taints, conditions and addresses. */
@Group("")
@Version("v1")
@Kind("Node")
@Plural("nodes")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class Node extends SlimObject {

    private NodeSpec spec = NodeSpec.EMPTY;
    private NodeStatus status = NodeStatus.EMPTY;

    public NodeSpec getSpec() {
        return spec;
    }

    public void setSpec(NodeSpec spec) {
        this.spec = spec;
    }

    public NodeStatus getStatus() {
        return status;
    }

    public void setStatus(NodeStatus status) {
        this.status = status;
    }

    /**
     * Returns the node's primary IPs: the first {@code InternalIP} of each family. Some cloud providers list load
     * balancer IPs after them.
     */
    public List<IpAddress> ownAddresses() {
        Map<IpFamily, IpAddress> first = new EnumMap<>(IpFamily.class);
        for (NodeAddress address : status.addresses()) {
            if (address.type().equals("InternalIP")) {
                IpAddress.tryParse(address.address()).ifPresent(ip -> first.putIfAbsent(ip.family(), ip));
            }
        }
        return List.copyOf(first.values());
    }

    /** Returns whether the condition of this type exists and has the status {@code True}. */
    public boolean isTrue(String condition) {
        for (Condition candidate : status.conditions()) {
            if (candidate.type().equals(condition)) {
                return candidate.status().equals("True");
            }
        }
        return false;
    }

    /**
     * The spec of a Node.
     *
     * @param unschedulable whether the node is cordoned
     * @param taints the node's taints
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record NodeSpec(boolean unschedulable, List<Taint> taints) {

        /** The spec with no fields set. */
        public static final NodeSpec EMPTY = new NodeSpec(false, List.of());

        // Replaces null, which the deserializer passes for absent fields.
        public NodeSpec {
            taints = Compact.sharedList(taints);
        }
    }

    /** A taint of a Node. Its effect is {@code NoSchedule}, {@code PreferNoSchedule} or {@code NoExecute}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Taint(String key, String value, String effect) {
        // Replaces null, which the deserializer passes for absent fields.
        public Taint {
            key = Compact.text(key);
            value = Compact.text(value);
            effect = Compact.text(effect);
        }
    }

    /**
     * The status of a Node.
     *
     * @param conditions only {@code NetworkUnavailable} and {@code Ready}, because the others change with every
     *     heartbeat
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

    /**
     * An address of a Node.
     *
     * @param type {@code InternalIP}, {@code ExternalIP} or {@code Hostname}
     * @param address an IP address or a name
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record NodeAddress(String type, String address) {

        // Replaces null, which the deserializer passes for absent fields.
        public NodeAddress {
            type = Compact.text(type);
            address = Compact.text(address);
        }
    }
}
