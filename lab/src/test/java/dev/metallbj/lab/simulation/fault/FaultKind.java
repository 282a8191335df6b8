package dev.metallbj.lab.simulation.fault;

/** The faults, network properties and API changes that a history can contain. Times are in milliseconds. */
public enum FaultKind {
    /** SIGKILL for a speaker. */
    KILL(Target.NODE),
    /** SIGSTOP for a speaker. */
    PAUSE(Target.NODE),
    /** A speaker's Pod is deleted and replaced. */
    REPLACE(Target.NODE),
    /** A node loses power. The value is the time that it then needs to boot. */
    REBOOT(Target.NODE),
    /** A node loses power. When it has booted, its network plugin starts later than its speaker, by the value. */
    LATE_PLUGIN(Target.NODE),
    /** The network plugin restarts. It sets {@code NetworkUnavailable}, but the node keeps forwarding. */
    PLUGIN_RESTART(Target.NODE),
    /** The kubelet and kube-proxy stop, so the node's forwarding rules go stale. Its Pods continue to run. */
    AGENTS_DOWN(Target.NODE),
    /** The speaker, the kubelet and the data path stop; the kernel still replies. */
    KILL_ALL(Target.NODE),
    /** A virtual machine is suspended: the speaker pauses and no frame passes. */
    FREEZE(Target.NODE),
    /** One interface loses its carrier. */
    CABLE(Target.PORT),
    /** One interface passes no frame, but has carrier. */
    DEAD_PORT(Target.PORT),
    /** No interface of the node passes a frame, but all have carrier. */
    ISOLATE(Target.NODE),
    /** One interface sends but does not receive. */
    DEAF(Target.PORT),
    /** One interface receives but does not send. */
    MUTE(Target.PORT),
    /** No frame of one interface reaches the node whose number is the value. */
    PAIR_BLOCKED(Target.PORT),
    /** Frames to and from one interface are delayed by the value. */
    SLOW(Target.PORT),
    /** A firewall blocks the node's gossip port. */
    GOSSIP_BLOCKED(Target.NODE),
    /** A firewall blocks UDP on the gossip port of the node, or of all nodes, but passes TCP. */
    UDP_BLOCKED(Target.NODE),
    /** The same for incoming packets only. */
    UDP_DEAF(Target.NODE),
    /** The same for outgoing packets only. */
    UDP_MUTE(Target.NODE),
    /** A firewall drops all IP packets between the node and the rest of the cluster, but passes ARP and the clients. */
    FIREWALL(Target.NODE),
    /** The node cannot reach the API server, so its view freezes. */
    API_BLOCKED(Target.NODE),
    /** The node's watch events are delayed by the value. */
    API_LAG(Target.NODE),
    /** The speaker's writes are delayed by the value. */
    LATE_WRITES(Target.NODE),
    CORDON(Target.NODE),
    /** The Node gets the label that excludes it from load balancers. */
    LABEL(Target.NODE),
    NOT_READY(Target.NODE),
    /** The node's Pods of all Services with {@code externalTrafficPolicy: Local} are removed. */
    ENDPOINTS(Target.NODE),
    /** A user makes the node the home of one Service. The value selects the Service. */
    MOVE_HOME(Target.NODE),
    /** As many nodes as the value, starting at this one, and the second client are cut off from the rest of a segment. */
    PARTITION(Target.PORT),
    /** One segment loses 20% of its frames. */
    LOSS(Target.SEGMENT),
    /** One segment delays its frames by the value. */
    DELAY(Target.SEGMENT),
    /** One switch forwards nothing; carriers stay up. */
    SWITCH_STALL(Target.SEGMENT),
    /** One switch is off; all its ports lose their carrier. */
    SWITCH_OFF(Target.SEGMENT),
    /** All nodes and the API server lose power. Each then needs a different time to boot, up to the value. */
    POWER_CUT(Target.CLUSTER),
    API_DOWN(Target.CLUSTER),
    /**
     * No node reaches the API server, but Kubernetes' controllers run. Afterwards, the kubelets and each of the speakers'
     * watches reconnect one by one, over the time of the value.
     */
    CONTROL_PLANE_OUTAGE(Target.CLUSTER),
    /** The Pods of all Services are replaced, so that stale forwarding rules lead nowhere. */
    ROLLOUT(Target.CLUSTER),
    CONTROLLER_DOWN(Target.CLUSTER),
    GATEWAY_DOWN(Target.CLUSTER),

    /** This and the next three kinds add a {@code FrameRule}. Without a node, they apply to all nodes and the gateway. */
    DROP(Target.PORT),
    HIDE(Target.PORT),
    PROXY(Target.PORT),
    REWRITE(Target.PORT),
    /** The gateway replies to every request with its own MAC address. */
    PROXY_ROUTER(Target.CLUSTER),
    /** The kernel of the node, or of all nodes, replies for the pool. */
    KERNEL_REPLIES(Target.NODE),

    /** The gossip broadcasts of the node, or of all nodes, are late. Each receiver has its own delay, up to the value. */
    LATE_BROADCASTS(Target.NODE),
    /** The same for direct messages. */
    LATE_MESSAGES(Target.NODE);

    /** What a fault applies to. */
    enum Target {
        NODE,
        /** A node and a network. */
        PORT,
        /** A network. */
        SEGMENT,
        CLUSTER
    }

    private final Target target;

    FaultKind(Target target) {
        this.target = target;
    }

    boolean needsNode() {
        return target == Target.NODE || target == Target.PORT;
    }

    boolean needsNetwork() {
        return target == Target.PORT || target == Target.SEGMENT;
    }

    /** Whether this changes only how ARP and NDP are handled, or the order of gossip. No IP may move because of it. */
    public boolean isNetworkProperty() {
        return compareTo(DROP) >= 0;
    }

    /** Whether this changes only the order in which broadcasts and direct messages arrive. */
    public boolean reordersGossip() {
        return this == LATE_BROADCASTS || this == LATE_MESSAGES;
    }

    /** Whether this blocks the UDP packets of gossip, but nothing else. */
    public boolean blocksOnlyUdp() {
        return this == UDP_BLOCKED || this == UDP_DEAF || this == UDP_MUTE;
    }

    /** Whether this changes an object that the election reads. */
    public boolean isApiChange() {
        return switch (this) {
            case CORDON, LABEL, PLUGIN_RESTART, NOT_READY, ENDPOINTS, MOVE_HOME -> true;
            default -> false;
        };
    }
}
