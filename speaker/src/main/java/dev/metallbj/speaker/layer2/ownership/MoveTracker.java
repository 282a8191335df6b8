package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.plan.Origin;
import dev.metallbj.speaker.layer2.plan.Origin.Cause;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.util.OptionalLong;

/** Works out why a Service has moved to this node, for logs and Events. Owned by the announcer's loop thread. */
final class MoveTracker {
    private final PlanningContext context;

    MoveTracker(PlanningContext context) {
        this.context = context;
    }

    /**
     * Records the node that receives the Service's traffic, and reports a move to or from this node.
     *
     * @param leader empty if it is not known
     */
    void setLeader(ServiceState service, String leader, long now) {
        String previous = service.leader;
        boolean isSelf = leader.equals(context.node);
        service.isNew = isSelf && (service.isNew || previous.isEmpty());
        if (leader.isEmpty() || leader.equals(previous)) {
            return;
        }
        service.leader = leader;
        if (previous.isEmpty() || !isSelf && !previous.equals(context.node)) {
            return;
        }
        IpAddress ip = service.order.ip();
        context.notices.accept(new Notice.LeaderChanged(service.name, ip, previous, leader));
        if (!isSelf) {
            return;
        }
        OptionalLong lastHeard = lastHeardIfFailed(service, previous);
        if (lastHeard.isPresent()) {
            long silence = Math.max(0, now - lastHeard.getAsLong());
            service.origin = new Origin(previous, Cause.FAILOVER, silence);
            context.notices.accept(new Notice.Failover(service.name, ip, previous, silence));
        } else {
            service.origin = new Origin(previous, plannedCause(service, previous), 0);
        }
    }

    private OptionalLong lastHeardIfFailed(ServiceState service, String node) {
        GroupSnapshot.Peer peer = context.group.peers().get(node);
        if (peer != null && peer.status() == Status.DEAD) {
            long byGossipOrKernel = Math.max(peer.heardAt(), context.standIns.heardAt(node));
            return OptionalLong.of(service.interfaceNames().stream()
                    .mapToLong(name -> context.neighbors.heardAt(node, name))
                    .reduce(byGossipOrKernel, Math::max));
        }
        return service.interfaceNames().stream()
                .filter(name -> context.neighbors.isLive(node) && context.neighbors.isSilent(node, name))
                .mapToLong(name -> context.neighbors.heardAt(node, name))
                .max();
    }

    private Cause plannedCause(ServiceState service, String previous) {
        boolean schedulable = context.elections
                .snapshot()
                .node(previous)
                .filter(node -> !node.unschedulable())
                .isPresent();
        if (!context.neighbors.isLive(previous) || !schedulable) {
            return Cause.DRAIN;
        }
        if (service.home.filter(home -> home.name().equals(context.node)).isEmpty()) {
            return Cause.RULES;
        }
        return service.homeRequested ? Cause.ASKED : Cause.RETURN;
    }
}
