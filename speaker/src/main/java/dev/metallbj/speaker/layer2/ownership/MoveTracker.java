package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.plan.Origin;
import dev.metallbj.speaker.layer2.plan.Origin.Cause;
import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;

/**
 * Works out why a Service has moved to this node, and for how long no node replied, for logs and Events. Owned by the
 * announcer's loop thread.
 */
final class MoveTracker {
    private final PlanningContext context;

    MoveTracker(PlanningContext context) {
        this.context = context;
    }

    /** Records that this node announces the Service, so that a later announcement does not repeat its move. */
    void announced(ServiceState service) {
        if (service.origin.cause() != Cause.RESUMED || service.origin.silentNanos() != 0) {
            service.origin = service.origin.resumedAfter(0);
        }
    }

    /**
     * Records the node that receives the Service's traffic, and reports a move to or from this node.
     *
     * @param receiver empty if it is not known
     * @param isUnowned whether no speaker announces the Service, as far as this one knows
     */
    void follow(ServiceState service, String receiver, boolean isUnowned, Situation situation) {
        long now = situation.now();
        boolean isReceiver = receiver.equals(context.node);
        if (isReceiver
                && service.silentSince != ServiceState.NOT_SILENT
                && situation.holder().isPresent()) {
            // Another speaker has replied while this one was cut off.
            service.silentSince = ServiceState.NOT_SILENT;
        }
        if (isReceiver && service.origin.cause() == Cause.RESUMED && service.silence(now) > 0) {
            service.origin = service.origin.resumedAfter(service.silence(now));
        }
        setReceiver(service, receiver, situation);
        if (isUnowned) {
            unowned(service, now);
        } else {
            service.silentSince = ServiceState.NOT_SILENT;
        }
    }

    /** Records that no speaker announces the Service. */
    void unowned(ServiceState service, long now) {
        if (!service.receiver.isEmpty() && service.silentSince == ServiceState.NOT_SILENT) {
            Peer peer = context.group.peers().get(service.receiver);
            service.silentSince = peer != null && peer.status() == Status.DEAD ? heardAt(service.receiver, peer) : now;
        }
    }

    private void setReceiver(ServiceState service, String receiver, Situation situation) {
        long now = situation.now();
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
        boolean isMember = situation.isMember(previous);
        // A node that fails after it has stopped replying causes no failover.
        boolean isDead =
                peer != null && peer.status() == Status.DEAD && !isMember && peer.heardAt() <= service.silentSince;
        Cause planned = plannedCause(service, previous, isMember);
        if (peer != null && (isDead || peer.hasFailedInterface() && planned == Cause.RULES)) {
            long silence = isDead
                    ? Math.max(service.silence(now), now - heardAt(previous, peer))
                    : service.silence(now) + InterfaceMonitor.DETECTION_TIME;
            // If this node is the one that is cut off, the previous one has never stopped replying.
            service.origin = new Origin(previous, Cause.FAILOVER, situation.mayBeIsolated() ? 0 : silence);
            context.notices.accept(new Notice.Failover(service.name, ip, previous, isDead, silence, now - silence));
        } else {
            service.origin = new Origin(previous, planned, service.silence(now));
        }
        service.homeRequested = false;
    }

    /** A node that gossip has lost keeps serving its IPs while it sends proofs, or while another speaker stands in. */
    private long heardAt(String node, Peer peer) {
        return Math.max(peer.heardAt(), Math.max(context.proofs.heardAt(node), context.standIns.heardAt(node)));
    }

    private Cause plannedCause(ServiceState service, String previous, boolean isMember) {
        boolean schedulable = context.elections
                .snapshot()
                .node(previous)
                .filter(node -> !node.unschedulable())
                .isPresent();
        if (!isMember || !schedulable) {
            return Cause.DRAIN;
        }
        if (service.home.filter(home -> home.name().equals(context.node)).isEmpty()) {
            return Cause.RULES;
        }
        return service.homeRequested ? Cause.ASKED : Cause.RETURN;
    }
}
