package dev.metallbj.speaker.layer2.send;

import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import java.util.Set;

/** Sends the probes that are due (behaviour 7). Owned by the announcer's loop thread. */
public final class ProbeSender {
    private final Prober prober;
    private final AnnouncementPlanner planner;
    private final ForeignHosts foreign;
    private final SpeakerMacs macs;
    private final ProbeRateLimiter budget;
    private final GratuitousSender sender;
    private final OwnershipMetrics metrics;

    /** @param budget the rate limit that all probes share */
    public ProbeSender(
            Prober prober,
            AnnouncementPlanner planner,
            ForeignHosts foreign,
            SpeakerMacs macs,
            ProbeRateLimiter budget,
            GratuitousSender sender,
            OwnershipMetrics metrics) {
        this.prober = prober;
        this.planner = planner;
        this.foreign = foreign;
        this.macs = macs;
        this.budget = budget;
        this.sender = sender;
        this.metrics = metrics;
    }

    /** Sends the probes. The capture filter must already pass their replies. */
    public void send(long now) {
        prober.collect(now).forEach(this::send);
        planner.standIns().questions(now).forEach(this::send);
        if (planner.rules().standsIn()) {
            planner.standIns().tests(now).forEach(sender::test);
        }
        macs.takeProbes().forEach(this::send);
        foreign.collect(budget, now).forEach(this::send);
        for (ProbeRequest notification : planner.ownerships().takeNotifications()) {
            notification.to().forEach(mac -> sender.claimTo(mac, notification.target()));
        }
    }

    private void send(ProbeRequest question) {
        Target target = question.target();
        for (MacAddress mac : question.to()) {
            sender.ask(target.ip(), mac, Interfaces.named(Set.of(target.interfaceName())));
            metrics.asked(question.purpose());
        }
        if (question.to().isEmpty()) {
            sender.probe(target.ip(), target.interfaceName());
            metrics.asked(question.purpose());
        }
    }
}
