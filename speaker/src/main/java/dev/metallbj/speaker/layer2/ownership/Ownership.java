package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.HomeNode;
import dev.metallbj.speaker.layer2.sync.Holder;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import java.util.Optional;

/**
 * The state of one Service on this speaker. {@link OwnershipRules} makes the transitions, and the diagram is in
 * docs/development/ownership.md. Immutable. Times are monotonic nanoseconds.
 */
sealed interface Ownership {
    /**
     * Who announces a Service, or last did.
     *
     * @param speaker the node whose speaker replies
     * @param node the node that receives the traffic, which differs during a stand-in
     * @param presumedAt the resourceVersion from which the owner was presumed, or 0 if it has reported its holding
     */
    record Owner(String speaker, String node, Tenure tenure, long presumedAt) {
        Owner(String speaker, String node, Tenure tenure) {
            this(speaker, node, tenure, 0);
        }

        /** Returns whether the owner is known from its holding, rather than presumed. */
        boolean hasReported() {
            return presumedAt == 0;
        }

        static Owner of(Holder holder) {
            return new Owner(holder.speaker(), holder.node(), holder.holding().tenure());
        }
    }

    /** Another speaker announces the Service. If that speaker does not report its holdings, this is presumed. */
    record Idle(Owner owner) implements Ownership {}

    /**
     * The owner's speaker hangs on a working node, but is still a member. This speaker replies with that node's MAC
     * address. It reports no holding and sends no claims, so nothing has to be undone when the owner resumes.
     */
    record Covering(Owner owner) implements Ownership {}

    /**
     * No speaker announces the Service, as far as this one knows.
     *
     * @param previous empty if the Service is new, or this speaker has just joined
     */
    record Waiting(Optional<Owner> previous, long since) implements Ownership {}

    /** A state in which this speaker replies for the Service's IPs. */
    sealed interface Held extends Ownership {
        /** Returns what this speaker reports. */
        Holding holding();

        /** Returns the Service's home node as of that holding. */
        Optional<HomeNode> home();
    }

    /** This speaker replies for the IPs, for its own node or as a stand-in. It claims them only for its own node. */
    record Announcing(Holding holding, Optional<HomeNode> home) implements Held {}

    /** Another node should take over. This speaker replies until the successor confirms that it has. */
    record Releasing(Holding holding, Optional<HomeNode> home, String successor, long since) implements Held {}

    /** Returns the same state for another Service that shares the IPs. Its different home node asks for no move. */
    default Ownership forServiceWith(Optional<HomeNode> home) {
        return switch (this) {
            case Announcing held -> new Announcing(held.holding, home);
            case Releasing held -> new Releasing(held.holding, home, held.successor, held.since);
            case Idle _, Covering _, Waiting _ -> this;
        };
    }

    /** Returns the owner, or the last one. */
    default Optional<Owner> owner(String self) {
        return switch (this) {
            case Idle(Owner owner) -> Optional.of(owner);
            case Covering(Owner owner) -> Optional.of(owner);
            case Waiting waiting -> waiting.previous;
            case Held held -> Optional.of(Owner.of(new Holder(self, held.holding())));
        };
    }
}
