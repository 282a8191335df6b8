package dev.metallbj.controller.diagnosis.problem;

import dev.metallbj.controller.allocator.ServiceKey;
import java.util.Collection;

/** The Kubernetes object that a problem concerns. The component names are JSON fields. */
public record ObjectName(String kind, String name) {
    /** The installation as a whole. */
    public static final ObjectName CLUSTER = new ObjectName("Cluster", "");

    /** Whichever pool the user chooses. */
    public static final ObjectName ANY_POOL = pool("");

    public static ObjectName node(String name) {
        return new ObjectName("Node", name);
    }

    /** Returns the node if there is only one, or else the cluster. */
    public static ObjectName nodes(Collection<String> names) {
        return names.size() == 1 ? node(names.iterator().next()) : CLUSTER;
    }

    public static ObjectName service(ServiceKey key) {
        return new ObjectName("Service", key.toString());
    }

    public static ObjectName pool(String name) {
        return new ObjectName("IPAddressPool", name);
    }

    public static ObjectName l2Advertisement(String name) {
        return new ObjectName("L2Advertisement", name);
    }

    public static ObjectName peer(String name) {
        return new ObjectName("BGPPeer", name);
    }
}
