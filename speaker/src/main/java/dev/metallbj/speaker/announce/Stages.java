package dev.metallbj.speaker.announce;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.announce.decide.AnnouncementPlanner;
import dev.metallbj.speaker.announce.decide.ClusterView;
import dev.metallbj.speaker.announce.decide.ForeignHosts;
import dev.metallbj.speaker.announce.decide.Notice;
import dev.metallbj.speaker.announce.hold.AddressTable;
import dev.metallbj.speaker.announce.hold.ServiceAnnouncements;
import dev.metallbj.speaker.announce.listen.ClaimListener;
import dev.metallbj.speaker.announce.members.SpeakerMacs;
import dev.metallbj.speaker.announce.send.GratuitousSender;
import dev.metallbj.speaker.announce.send.OpenLinks;
import dev.metallbj.speaker.announce.send.QuestionSender;
import dev.metallbj.speaker.announce.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.announce.telemetry.AnnouncementLog;
import dev.metallbj.speaker.announce.telemetry.WireMetrics;
import dev.metallbj.speaker.gossip.Gossip;
import dev.metallbj.speaker.inquiry.Budget;
import dev.metallbj.speaker.inquiry.Neighbors;
import dev.metallbj.speaker.inquiry.Prober;
import dev.metallbj.speaker.packet.MacAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The announcer's components, in the order in which data flows through them. */
record Stages(
        ForeignHosts foreign,
        AnnouncementPlanner planner,
        AddressTable table,
        ServiceAnnouncements services,
        SpeakerMacs macs,
        GratuitousSender sender,
        QuestionSender questions,
        ClaimListener listener) {
    /** Turned off only by {@code make bench ONLY=wire-check}, which measures what probes add to a failover. */
    private static final boolean PROBING = !"false".equals(System.getProperty("metallb.wireCheck"));

    /** Creates and connects the components, in their initial state. */
    static Stages of(
            Settings settings,
            ClusterView cluster,
            Gossip gossip,
            OpenLinks open,
            Supplier<Map<MacAddress, List<IpAddress>>> neighbours,
            AnnouncementLog log,
            AnnounceMetrics metrics,
            WireMetrics wireMetrics,
            long now) {
        String node = settings.node();
        Consumer<Notice> notices = notice -> {
            log.tell(notice);
            wireMetrics.tell(notice);
        };
        Budget budget = new Budget();
        Neighbors neighbors = new Neighbors(PROBING);
        Prober prober = new Prober(neighbors, budget);
        ForeignHosts foreign = new ForeignHosts(settings.refuseConflicts(), notices);
        AnnouncementPlanner planner =
                new AnnouncementPlanner(node, cluster, neighbors, prober, foreign, settings.standIn(), notices);

        AddressTable table = new AddressTable(metrics);
        ServiceAnnouncements services = new ServiceAnnouncements(cluster, planner, table, log);

        SpeakerMacs macs = new SpeakerMacs(neighbours);
        GratuitousSender sender = new GratuitousSender(open, table, settings.refresh(), log, now);
        QuestionSender questions = new QuestionSender(prober, planner, foreign, macs, budget, sender, wireMetrics);

        ClaimListener listener = new ClaimListener(node, gossip, cluster, macs, foreign, planner, services, notices);
        return new Stages(foreign, planner, table, services, macs, sender, questions, listener);
    }
}
