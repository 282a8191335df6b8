package dev.metallbj.speaker.membership.meta;

import java.util.Comparator;
import java.util.Optional;

/**
 * What a speaker reports about one IP for which it replies (behaviour 7.1). Immutable.
 *
 * @param standing how the speaker's own election regards its node
 * @param tenure how the IP came to the node that receives its traffic
 * @param revision the resourceVersion up to which the speaker had read the API when the other fields last changed,
 *     or {@link Long#MAX_VALUE} while it is being replaced
 * @param standsInFor the node that receives the traffic, if it is not the speaker's own
 */
public record Holding(Standing standing, Tenure tenure, long revision, Optional<String> standsInFor) {
    /** The result of the speaker's own election. The order is part of the wire format. */
    public enum Standing {
        /** Another node should take over. */
        RELEASING,
        /** Another node ranks first, but not for a reason that justifies a move. See also {@link #isProvisional}. */
        KEPT,
        /** The node ranks first. */
        ELECTED
    }

    /** How the IP came to the node, which decides what can move it again. The order is part of the wire format. */
    public enum Tenure {
        /** It had no owner, for example after a power failure. It goes to any node that ranks higher. */
        INITIAL,
        /** It came in a planned move. It goes to the home node, but not to a node that only wins the hash. */
        MOVED,
        /** Its node failed or lost its local endpoint. It does not go to the home node until that is set again. */
        FAILED_OVER
    }

    /** Orders the holdings of one IP. If two speakers reply for it, the one with the greater holding continues. */
    public static final Comparator<Holding> STRENGTH = Comparator.comparing((Holding holding) -> !holding.isReleasing())
            .thenComparing(holding -> holding.standsInFor.isEmpty())
            .thenComparing(Holding::standing)
            .thenComparing(holding -> !holding.isProvisional())
            .thenComparingLong(Holding::revision);

    /** Returns whether the node took the IP while it may have been cut off. A node that served the clients keeps it. */
    public boolean isProvisional() {
        return standing == Standing.KEPT && tenure == Tenure.INITIAL && standsInFor.isEmpty();
    }

    public boolean isReleasing() {
        return standing == Standing.RELEASING;
    }
}
