package dev.metallbj.speaker.layer2.plan;

/**
 * How a Service came to this node.
 *
 * @param from the previous owner; empty if none is known
 * @param silentNanos how long the previous owner had been silent; 0 if it is alive
 */
public record Origin(String from, Cause cause, long silentNanos) {
    /** The Service had no previous owner, as far as this speaker knows. */
    public static final Origin NEW = new Origin("", Cause.NEW, 0);

    /** This node resumes announcing the Service, for example after a link was down. */
    public static final Origin RESUMED = new Origin("", Cause.RULES, 0);

    /** The reason for the move. */
    public enum Cause {
        NEW,
        /** The previous owner is dead. */
        FAILOVER,
        /** The previous owner's speaker has left, or its node is cordoned. */
        DRAIN,
        /** The Service returns to its unchanged home node. */
        RETURN,
        /** This node has been made the home node. */
        ASKED,
        /** The election result has changed for another reason. */
        RULES
    }
}
