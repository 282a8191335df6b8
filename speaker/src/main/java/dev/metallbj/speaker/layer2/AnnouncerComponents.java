package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.listen.ClaimListener;
import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.send.FrameSender;
import dev.metallbj.speaker.layer2.send.GratuitousSender;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.send.ProbeSender;
import dev.metallbj.speaker.layer2.table.AddressTable;
import dev.metallbj.speaker.layer2.table.ServiceAnnouncements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.membership.Gossip;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The announcer's components, in the order in which data flows through them. */
record AnnouncerComponents(
        ForeignHosts foreign,
        AnnouncementPlanner planner,
        AddressTable table,
        ServiceAnnouncements services,
        SpeakerMacs macs,
        GratuitousSender sender,
        ProbeSender probes,
        ClaimListener listener) {
    /** Turned off only by {@code make bench ONLY=wire-check}, which measures what probes add to a failover. */
    private static final boolean PROBING = !"false".equals(System.getProperty("metallb.wireCheck"));

    /** Creates and connects the components, in their initial state. */
    static AnnouncerComponents of(
            AnnouncerSettings settings,
            ClusterView cluster,
            Gossip gossip,
            OpenLinks open,
            Supplier<Map<MacAddress, List<IpAddress>>> neighborTable,
            AnnouncementLog log,
            AnnounceMetrics metrics,
            OwnershipMetrics ownershipMetrics,
            long now) {
        String node = settings.node();
        Consumer<Notice> notices = notice -> {
            log.report(notice);
            ownershipMetrics.record(notice);
        };
        ProbeRateLimiter rateLimiter = new ProbeRateLimiter();
        Neighbors neighbors = new Neighbors(PROBING);
        Prober prober = new Prober(neighbors, rateLimiter);
        ForeignHosts foreign = new ForeignHosts(settings.refuseConflicts(), notices);
        AnnouncementPlanner planner =
                new AnnouncementPlanner(node, cluster, neighbors, prober, foreign, settings.standIn(), notices);

        AddressTable table = new AddressTable(metrics);
        ServiceAnnouncements services = new ServiceAnnouncements(cluster, planner, table, log);

        SpeakerMacs macs = new SpeakerMacs(neighborTable);
        GratuitousSender sender = new GratuitousSender(open, table, settings.refresh(), log, now);
        ProbeSender probes =
                new ProbeSender(prober, planner, foreign, macs, rateLimiter, new FrameSender(open), ownershipMetrics);

        ClaimListener listener = new ClaimListener(node, gossip, cluster, macs, foreign, planner, services, notices);
        return new AnnouncerComponents(foreign, planner, table, services, macs, sender, probes, listener);
    }
}
