package dev.metallbj.speaker.layer2.plan;

import java.time.Duration;
import java.util.Optional;

/**
 * How a Service came to this node.
 *
 * @param from the previous owner; empty if none is known
 * @param outage how long clients had reached no node; zero after a handover, and empty if it is not known
 */
public record Origin(String from, Cause cause, Optional<Duration> outage) {
    /** The value of {@link #outage} if there was none. */
    public static final Optional<Duration> NO_OUTAGE = Optional.of(Duration.ZERO);

    /** The Service had no previous owner, as far as this speaker knows. */
    public static final Origin NEW = new Origin("", Cause.NEW, NO_OUTAGE);

    /** Returns the origin of a later announcement. It keeps the previous owner, whose status may still exist. */
    public Origin resumedAfter(Optional<Duration> silence) {
        return new Origin(from, Cause.RESUMED, silence);
    }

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
        RULES,
        /** This node announces the Service again, for example after its Pod has restarted. That is not a move. */
        RESUMED
    }
}
