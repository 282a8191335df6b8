package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.plan.Origin;
import dev.metallbj.speaker.layer2.plan.Origin.Cause;
import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;

/** Works out why a Service has moved to this node, for logs and Events. Owned by the announcer's loop thread. */
final class MoveTracker {
    private final PlanningContext context;

    MoveTracker(PlanningContext context) {
        this.context = context;
    }

    /**
     * Records the node that receives the Service's traffic, and reports a move to or from this node.
     *
     * @param receiver empty if it is not known
     */
    void setReceiver(ServiceState service, String receiver, long now) {
        String previous = service.receiver;
        boolean isSelf = receiver.equals(context.node);
        service.isNew = isSelf && (service.isNew || previous.isEmpty());
        if (receiver.isEmpty() || receiver.equals(previous)) {
            return;
        }
        service.receiver = receiver;
        context.standIns.moved(service.order.ip(), now);
        if (previous.isEmpty() || !isSelf && !previous.equals(context.node)) {
            return;
        }
        IpAddress ip = service.order.ip();
        context.notices.accept(new Notice.LeaderChanged(service.name, ip, previous, receiver));
        if (!isSelf) {
            return;
        }
        Peer peer = context.group.peers().get(previous);
        boolean isDead = peer != null && peer.status() == Status.DEAD;
        if (peer != null && (isDead || peer.hasFailedInterface() && plannedCause(service, previous) == Cause.RULES)) {
            long silence = isDead
                    ? Math.max(0, now - Math.max(peer.heardAt(), context.standIns.heardAt(previous)))
                    : InterfaceMonitor.DETECTION_TIME;
            service.origin = new Origin(previous, Cause.FAILOVER, silence);
            context.notices.accept(new Notice.Failover(service.name, ip, previous, isDead, silence, now - silence));
        } else {
            service.origin = new Origin(previous, plannedCause(service, previous), 0);
        }
        service.homeRequested = false;
    }

    private Cause plannedCause(ServiceState service, String previous) {
        boolean schedulable = context.elections
                .snapshot()
                .node(previous)
                .filter(node -> !node.unschedulable())
                .isPresent();
        if (!context.elections.isLive(previous) || !schedulable) {
            return Cause.DRAIN;
        }
        if (service.home.filter(home -> home.name().equals(context.node)).isEmpty()) {
            return Cause.RULES;
        }
        return service.homeRequested ? Cause.ASKED : Cause.RETURN;
    }
}
