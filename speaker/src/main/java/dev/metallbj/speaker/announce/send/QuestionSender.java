package dev.metallbj.speaker.announce.send;

import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.announce.decide.AnnouncementPlanner;
import dev.metallbj.speaker.announce.decide.ForeignHosts;
import dev.metallbj.speaker.announce.members.SpeakerMacs;
import dev.metallbj.speaker.announce.telemetry.WireMetrics;
import dev.metallbj.speaker.inquiry.Budget;
import dev.metallbj.speaker.inquiry.Prober;
import dev.metallbj.speaker.inquiry.Question;
import dev.metallbj.speaker.inquiry.Target;
import dev.metallbj.speaker.packet.MacAddress;
import java.util.Set;

/** Sends the probes that are due (behaviour 7). Owned by the announcer's loop thread. */
public final class QuestionSender {
    private final Prober prober;
    private final AnnouncementPlanner planner;
    private final ForeignHosts foreign;
    private final SpeakerMacs macs;
    private final Budget budget;
    private final GratuitousSender sender;
    private final WireMetrics metrics;

    /** @param budget the rate limit that all probes share */
    public QuestionSender(
            Prober prober,
            AnnouncementPlanner planner,
            ForeignHosts foreign,
            SpeakerMacs macs,
            Budget budget,
            GratuitousSender sender,
            WireMetrics metrics) {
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
        for (Question notification : planner.ownerships().takeNotifications()) {
            notification.to().forEach(mac -> sender.claimTo(mac, notification.target()));
        }
    }

    private void send(Question question) {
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
