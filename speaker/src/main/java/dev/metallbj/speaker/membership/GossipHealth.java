package dev.metallbj.speaker.membership;

/**
 * Reports what may delay or prevent a response through gossip, so that a timeout can allow for it. The defaults report
 * no such problem. All methods are thread-safe and do not block.
 */
public interface GossipHealth {
    /**
     * Returns the total nanoseconds by which the gossip loop has been late, including a delay that is still going on.
     * Direct messages are late by as much.
     */
    default long stalledNanos() {
        return 0;
    }

    /** Returns whether a connection that {@link Gossip#checkKernel} has requested has not been opened yet. */
    default boolean isKernelCheckQueued(String node) {
        return false;
    }

    /** Returns whether the node's speaker responds to probes, but not over UDP, which direct messages need. */
    default boolean isUdpBlocked(String node) {
        return false;
    }
}
