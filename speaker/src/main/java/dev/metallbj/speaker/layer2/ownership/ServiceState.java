package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.Placement;
import dev.metallbj.speaker.layer2.plan.Origin;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the planner remembers about a Service between two evaluations. Owned by the announcer's loop thread. */
final class ServiceState {
    /** The Service's namespace/name. */
    final String name;

    /** The nodes in hash order for the Service's first IP. Hashing is the expensive part of an election. */
    NodeOrder order;

    /** The pool and advertisements of {@link #placedIps}. They are kept if the pool is deleted. */
    Optional<Placement> placement = Optional.empty();

    List<IpAddress> placedIps = List.of();

    /** One state machine for each IP and usable interface. An IP that another Service decides has none. */
    List<Ownership> ownerships = List.of();

    Optional<HomeNode> home = Optional.empty();

    /** Whether the home node has just been set to the node that wins the election, which asks for a move. */
    boolean homeRequested;

    /** The first node of the ranking; empty if there is none. */
    String winner = Ownership.NO_NODE;

    /** The node that receives the Service's traffic, or last did. */
    String leader = Ownership.NO_NODE;

    /** The speaker from which this one would take over; empty if another node would. */
    String watched = Ownership.NO_NODE;

    /** Whether the API allowed any node to announce the Service at the last evaluation. */
    boolean wasAnnounceable;

    /** Whether this node could announce the Service. */
    boolean isCandidate;

    /** How the Service came to this node. */
    Origin origin = Origin.NEW;

    /** Whether no node has announced the Service before this one, as far as this speaker knows. */
    boolean isNew;

    /** The reason to log when this node stops announcing the Service. */
    String withdrawalReason = "notOwner";

    /** When to evaluate the Service again. */
    long dueAt = Ownership.NEVER;

    ServiceState(String name, NodeOrder order) {
        this.name = name;
        this.order = order;
    }

    boolean isHeld() {
        for (Ownership ownership : ownerships) {
            if (ownership.isHeld()) {
                return true;
            }
        }
        return false;
    }

    List<Ownership> ownerships(IpAddress ip) {
        return ownerships.stream().filter(ownership -> ownership.ip.equals(ip)).toList();
    }

    Set<String> interfaceNames() {
        return ownerships.stream().map(ownership -> ownership.interfaceName).collect(Collectors.toSet());
    }

    /** Returns whether one of the nodes owns, replies for, or is expected to take any of the Service's IPs. */
    boolean involves(Set<String> nodes) {
        for (Ownership ownership : ownerships) {
            if (nodes.contains(ownership.owner()) || nodes.contains(ownership.replier())) {
                return true;
            }
        }
        return nodes.contains(winner);
    }
}
