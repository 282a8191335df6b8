package dev.metallbj.speaker.layer2.send;

import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.ownership.OwnershipTable;
import dev.metallbj.speaker.layer2.ownership.PlanningContext;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.probe.FrameBudget;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;

/** Sends the probes that are due, within one {@link FrameBudget} (behaviour 7.7). Owned by the announcer's loop thread. */
public final class ProbeSender {
    private final PlanningContext context;
    private final OwnershipTable ownerships;
    private final ForeignHosts foreign;
    private final FrameSender sender;
    private final OwnershipMetrics metrics;
    private final FrameBudget budget = new FrameBudget();

    public ProbeSender(
            PlanningContext context,
            OwnershipTable ownerships,
            ForeignHosts foreign,
            FrameSender sender,
            OwnershipMetrics metrics) {
        this.context = context;
        this.ownerships = ownerships;
        this.foreign = foreign;
        this.sender = sender;
        this.metrics = metrics;
    }

    /** Sends the probes, the most urgent first. The capture filter must already pass their replies. */
    public void send(ClusterView cluster, long now) {
        context.proofs()
                .collect(budget, cluster.revision(), cluster.readUpTo(), context.unservedSlots(), now, proof -> {
                    sender.sendProof(proof, context.segments().ownAddress(proof.interfaceName(), LivenessProbe.TARGET));
                    metrics.probeSent(FrameBudget.Purpose.FAILOVER);
                });
        if (!context.rules().isClassic()) {
            context.standIns().collectSpoofChecks(ownerships::spoofCheck, budget, now, check -> {
                sender.sendSpoofCheck(check);
                metrics.probeSent(FrameBudget.Purpose.HAND_OVER);
            });
        }
        context.interfaces().collect(budget, now, this::send);
        context.standIns().collectProbes(budget, now, this::send);
        // After a pause, the reply could be that of a speaker that has taken over meanwhile.
        if (!context.sync().isRefreshing()) {
            foreign.collect(budget, now, this::send);
        }
    }

    private void send(ProbeRequest request) {
        Target target = request.target();
        sender.sendProbe(request, () -> context.segments().ownAddress(target.interfaceName(), target.ip()));
        metrics.probeSent(request.purpose());
    }

    /** Returns when {@link #send} has work next, or a probe times out. */
    public long nextDue(long now) {
        long next = Math.min(context.proofs().nextDue(now), context.interfaces().nextDue());
        next = Math.min(next, Math.min(context.standIns().nextDue(now), foreign.nextDue(now)));
        return context.rules().isClassic()
                ? next
                : Math.min(next, context.standIns().nextSpoofCheck());
    }
}
