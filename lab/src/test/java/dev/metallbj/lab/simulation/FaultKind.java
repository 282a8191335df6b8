package dev.metallbj.lab.simulation;

/** The faults and API changes that a history can contain. */
enum FaultKind {
    /** SIGKILL for a speaker. */
    KILL(Scope.NODE),
    /** SIGSTOP for a speaker. */
    PAUSE(Scope.NODE),
    /** A speaker's Pod is deleted and replaced. */
    REPLACE(Scope.NODE),
    /** A node loses power and boots again. */
    REBOOT(Scope.NODE),
    /** The speaker, the kubelet and the data path stop; the kernel still replies. */
    KILL_ALL(Scope.NODE),
    /** A virtual machine is suspended: the speaker pauses and no frame passes. */
    FREEZE(Scope.NODE),
    /** One interface loses its carrier. */
    CABLE(Scope.NODE),
    /** One interface passes no frame, but has carrier. */
    DEAD_PORT(Scope.NODE),
    /** No interface of the node passes a frame, but all have carrier. */
    ISOLATE(Scope.NODE),
    /** One interface sends but does not receive. */
    DEAF(Scope.NODE),
    /** One interface receives but does not send. */
    MUTE(Scope.NODE),
    /** A firewall blocks the node's gossip port. */
    GOSSIP_BLOCKED(Scope.NODE),
    /** The node cannot reach the API server, so its view freezes. */
    API_BLOCKED(Scope.NODE),
    /** The node's watch events arrive late. */
    API_LAG(Scope.NODE),
    /** The speaker's writes arrive late. */
    LATE_WRITES(Scope.NODE),
    CORDON(Scope.NODE),
    /** The Node gets the label that excludes it from load balancers. */
    LABEL(Scope.NODE),
    NOT_READY(Scope.NODE),
    /** The node's Pods of all Services with {@code externalTrafficPolicy: Local} are removed. */
    ENDPOINTS(Scope.NODE),
    /** A user makes the node the home of one Service. */
    MOVE_HOME(Scope.CLUSTER),
    /** Up to half of the nodes and the second client are cut off from the rest of one segment. */
    PARTITION(Scope.CLUSTER),
    /** One segment loses 20% of its frames. */
    LOSS(Scope.CLUSTER),
    /** One segment delays its frames by up to 20 ms. */
    DELAY(Scope.CLUSTER),
    /** One switch forwards nothing; carriers stay up. */
    SWITCH_STALL(Scope.CLUSTER),
    /** One switch is off; all its ports lose their carrier. */
    SWITCH_OFF(Scope.CLUSTER),
    /** All nodes and the API server lose power, and boot at different times. */
    POWER_CUT(Scope.CLUSTER),
    API_DOWN(Scope.CLUSTER),
    CONTROLLER_DOWN(Scope.CLUSTER);

    /** Whether the fault belongs to one node, whose IPs may therefore move. */
    enum Scope {
        NODE,
        CLUSTER
    }

    private final Scope scope;

    FaultKind(Scope scope) {
        this.scope = scope;
    }

    Scope scope() {
        return scope;
    }

    /** Whether speakers of every rule set handle this fault, as long as no other fault overlaps it. */
    boolean isHandledByOlderSpeakers() {
        return switch (this) {
            case KILL, REPLACE, REBOOT, CORDON, LABEL, ENDPOINTS, MOVE_HOME, CONTROLLER_DOWN, API_DOWN -> true;
            default -> false;
        };
    }
}
