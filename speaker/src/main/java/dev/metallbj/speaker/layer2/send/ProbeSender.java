package dev.metallbj.speaker.layer2.send;

import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import java.util.Optional;

/** Sends the probes that are due (behaviour 7). Owned by the announcer's loop thread. */
public final class ProbeSender {
    private final Prober prober;
    private final AnnouncementPlanner planner;
    private final ForeignHosts foreign;
    private final SpeakerMacs macs;
    private final ProbeRateLimiter rateLimiter;
    private final FrameSender sender;
    private final OwnershipMetrics metrics;

    /** @param rateLimiter the rate limit that all probes share */
    public ProbeSender(
            Prober prober,
            AnnouncementPlanner planner,
            ForeignHosts foreign,
            SpeakerMacs macs,
            ProbeRateLimiter rateLimiter,
            FrameSender sender,
            OwnershipMetrics metrics) {
        this.prober = prober;
        this.planner = planner;
        this.foreign = foreign;
        this.macs = macs;
        this.rateLimiter = rateLimiter;
        this.sender = sender;
        this.metrics = metrics;
    }

    /** Sends the probes. The capture filter must already pass their replies. */
    public void send(long now) {
        prober.collect(now).forEach(this::send);
        planner.standIns().collectProbes(now).forEach(this::send);
        if (planner.rules().standsIn()) {
            planner.standIns()
                    .collectSpoofChecks(now)
                    .forEach(check -> sender.sendClaim(
                            new Target(check.ip(), check.interfaceName()), Optional.of(check.mac()), check.witness()));
        }
        macs.takeProbes().forEach(this::send);
        foreign.collect(rateLimiter, now).forEach(this::send);
        for (ProbeRequest request : planner.ownerships().takeClaimRequests()) {
            request.to().forEach(mac -> sender.sendClaim(request.target(), Optional.empty(), mac));
        }
    }

    private void send(ProbeRequest request) {
        Target target = request.target();
        for (MacAddress mac : request.to()) {
            sender.sendProbe(target, mac);
            metrics.probeSent(request.purpose());
        }
        if (request.to().isEmpty()) {
            sender.broadcastProbe(target);
            metrics.probeSent(request.purpose());
        }
    }
}
