package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.Placement;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.plan.Origin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the planner remembers about a Service between two evaluations. Owned by the announcer's loop thread. */
final class ServiceState {
    static final int NO_SLOT = -1;
    static final long NOT_SILENT = Long.MAX_VALUE;

    /** The state of a Service about whose owner nothing is known. */
    static Ownership unowned(long now) {
        return new Ownership.Waiting(Optional.empty(), now);
    }

    /** The Service's namespace/name. */
    final String name;
    /** The nodes in hash order for the Service's first IP. Hashing is the expensive part of an election. */
    NodeOrder order;
    /** The pool and advertisements of {@link #placedIps}. They are kept if the pool is deleted. */
    Optional<Placement> placement = Optional.empty();

    List<IpAddress> placedIps = List.of();
    /** The IPs to which {@link #ownership} applies. An IP that another Service decides is not among them. */
    List<IpAddress> decidedIps = List.of();
    /** The IPs for which this speaker reports a holding. */
    List<IpAddress> reportedIps = List.of();
    /** The interfaces on which this node may announce the Service. */
    Interfaces allowed = Interfaces.NONE;

    Ownership ownership = unowned(0);
    Optional<HomeNode> home = Optional.empty();
    /** Whether the home node was last set to another node that wins the election, which asks for a move. */
    boolean homeRequested;
    /** The first node of the ranking; empty if there is none. */
    String winner = "";
    /** The node that receives the Service's traffic, or last did. */
    String receiver = "";
    /** When {@link #receiver} stopped replying, while no other node has taken over. */
    long silentSince = NOT_SILENT;
    /** Whether the clients' outage has begun at {@link #silentSince}, rather than at an unknown time. */
    boolean isOutageMeasured;
    /** When this node last ended such an outage. */
    long measuredOutageEnded = Long.MIN_VALUE;
    /** The speaker from which this one would take over; empty if another node would. */
    String predecessor = "";
    /** The speaker that has to keep responding to direct messages; empty if there is none. */
    String watched = "";
    /** Whether the election omits endpoints that this speaker has only just read. Another one may have read them earlier. */
    boolean delaysEndpoints;
    /** Whether this node could announce the Service. */
    boolean isCandidate;
    /** The {@link Reach#slot} of the first IP, if the gossip members cannot serve the Service. */
    int unservedSlot = NO_SLOT;
    /** How the Service came to this node. */
    Origin origin = Origin.NEW;
    /** Whether no node has announced the Service before this one, as far as this speaker knows. */
    boolean isNew;
    /** Whether the Service's IPs have changed since another node last announced it. */
    boolean hasNewIps;
    /** The reason to log when this node stops announcing the Service. */
    String withdrawalReason = "notOwner";
    /** When another host last claimed the IPs while this speaker held them. */
    long claimedAt = Long.MIN_VALUE;
    /** The node whose speaker sent that claim, if it is known. */
    Optional<String> claimant = Optional.empty();

    /** When to evaluate the Service again. */
    long dueAt = Step.NEVER;

    ServiceState(String name, NodeOrder order) {
        this.name = name;
        this.order = order;
    }

    /** Returns for how long no node has replied, or 0 if one does or that is not known. */
    long silence(long now) {
        return silentSince == NOT_SILENT ? 0 : Math.max(0, now - silentSince);
    }

    /** Returns for how long clients have reached no node, if that is known. */
    Optional<Duration> outage(long now) {
        return isOutageMeasured ? Optional.of(Duration.ofNanos(silence(now))) : Optional.empty();
    }

    boolean isHeld() {
        return ownership instanceof Ownership.Held;
    }

    /** Returns whether one of the nodes owns, replies for, or is expected to take the Service's IPs. */
    boolean involves(Set<String> nodes, String self) {
        return nodes.contains(winner)
                || ownership
                        .owner(self)
                        .filter(owner -> nodes.contains(owner.speaker()) || nodes.contains(owner.node()))
                        .isPresent();
    }
}
