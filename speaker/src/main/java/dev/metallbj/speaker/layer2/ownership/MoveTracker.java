package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.plan.Origin;
import dev.metallbj.speaker.layer2.plan.Origin.Cause;
import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.Optional;

/**
 * Works out why a Service has moved to this node, and for how long no node replied, for logs and Events. Owned by the
 * announcer's loop thread.
 */
final class MoveTracker {
    /** A node that was cut off may withdraw its IPs for a moment while it rejoins. */
    private static final long REJOIN_PERIOD = Duration.ofSeconds(3).toNanos();

    private final PlanningContext context;

    MoveTracker(PlanningContext context) {
        this.context = context;
    }

    /** Records that this node announces the Service, so that a later announcement does not repeat its move. */
    void announced(ServiceState service) {
        if (service.origin.cause() != Cause.RESUMED || !service.origin.outage().equals(Origin.NO_OUTAGE)) {
            service.origin = service.origin.resumedAfter(Origin.NO_OUTAGE);
        }
    }

    /**
     * Records the node that receives the Service's traffic, and reports a move to or from this node.
     *
     * @param receiver empty if it is not known
     * @param isUnowned whether no speaker announces the Service, as far as this one knows
     */
    void follow(ServiceState service, String receiver, boolean isUnowned, ServiceSituation situation) {
        long now = situation.now();
        boolean isReceiver = receiver.equals(context.node);
        if (isReceiver
                && service.silentSince != ServiceState.NOT_SILENT
                && situation.holder().isPresent()) {
            // Another speaker has replied while this one was cut off.
            service.silentSince = ServiceState.NOT_SILENT;
        }
        if (isReceiver && service.origin.cause() == Cause.RESUMED && service.silence(now) > 0) {
            service.origin = service.origin.resumedAfter(service.outage(now));
        }
        setReceiver(service, receiver, situation);
        // An interface keeps its IPs for a while after it has lost carrier, but the outage begins at once.
        if (isUnowned || isReceiver && situation.hasJustLostClients()) {
            unowned(service, situation);
        } else {
            if (isReceiver && service.isOutageMeasured && service.silentSince != ServiceState.NOT_SILENT) {
                service.measuredOutageEnded = now;
            }
            service.silentSince = ServiceState.NOT_SILENT;
        }
    }

    /** Records that no speaker announces the Service. */
    void unowned(ServiceState service, Situation situation) {
        String node = service.receiver;
        if (node.isEmpty() || service.silentSince != ServiceState.NOT_SILENT) {
            return;
        }
        Peer peer = context.group.peers().get(node);
        if (peer != null && peer.status() == Status.DEAD && !situation.isMember(node)) {
            service.silentSince = heardAt(node, peer);
            service.isOutageMeasured = hasFailedEntirely(node, peer, situation);
        } else {
            service.silentSince = situation.now();
            service.isOutageMeasured =
                    node.equals(context.node) ? !wasCutOff(service, situation) : !hasFailedPartly(node, situation);
        }
    }

    /** A node that was still heard after its failure, as through a second port, may or may not have served clients. */
    private boolean hasFailedEntirely(String node, Peer peer, Situation situation) {
        return context.proofs.heardAt(node) <= peer.heardAt() && !context.proofs.wasHeardSinceAsked(node)
                || context.proofs.isLasting(node) && !situation.isAudible(node);
    }

    /** A member reports that it has lost an interface, but not how long it took to detect that. */
    private static boolean hasFailedPartly(String node, Situation situation) {
        return situation.isMember(node) && situation.hasFailed(node);
    }

    /** Returns whether this node may have been out of the clients' reach already while it announced. */
    private boolean wasCutOff(ServiceState service, Situation situation) {
        long now = situation.now();
        boolean hasSettledPeer = context.group.peers().values().stream()
                .anyMatch(peer -> peer.isLive() && now - peer.since() >= REJOIN_PERIOD);
        // An outage that this node has just measured accounts for the time in which it was cut off.
        boolean isAccountedFor = service.measuredOutageEnded > now - REJOIN_PERIOD;
        return context.mainLink.hasFailed()
                || situation.mayBeIsolated()
                || !hasSettledPeer
                        && !isAccountedFor
                        && (context.group.hasLive()
                                || !context.proofs.audible(now).isEmpty());
    }

    private void setReceiver(ServiceState service, String receiver, Situation situation) {
        long now = situation.now();
        String previous = service.receiver;
        boolean isSelf = receiver.equals(context.node);
        service.isNew = isSelf && (service.isNew || previous.isEmpty());
        if (receiver.isEmpty() || receiver.equals(previous)) {
            return;
        }
        if (isSelf) {
            unowned(service, situation);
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
        Optional<Duration> outage = service.outage(now).filter(_ -> !hasFailedPartly(previous, situation));
        if (peer != null && (isDead || peer.hasFailedInterface() && planned == Cause.RULES)) {
            long silence = isDead
                    ? Math.max(service.silence(now), now - heardAt(previous, peer))
                    : service.silence(now) + InterfaceMonitor.DETECTION_TIME;
            // If this node is the one that is cut off, the previous one has never stopped replying.
            service.origin =
                    new Origin(previous, Cause.FAILOVER, situation.mayBeIsolated() ? Origin.NO_OUTAGE : outage);
            context.notices.accept(new Notice.Failover(service.name, ip, previous, isDead, silence, now - silence));
        } else {
            service.origin = new Origin(previous, planned, outage);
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
