package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.listen.ClaimListener;
import dev.metallbj.speaker.layer2.members.SpeakerMacs;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts;
import dev.metallbj.speaker.layer2.ownership.PlanningContext;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.ProofClock;
import dev.metallbj.speaker.layer2.send.FrameSender;
import dev.metallbj.speaker.layer2.send.GratuitousSender;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.send.ProbeSender;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.layer2.table.AddressTable;
import dev.metallbj.speaker.layer2.table.ServiceAnnouncements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.Gossip;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The announcer's components, in the order in which data flows through them. */
record AnnouncerComponents(
        FailoverTime failoverTime,
        PlanningContext context,
        ForeignHosts foreign,
        AnnouncementPlanner planner,
        AddressTable table,
        ServiceAnnouncements services,
        SpeakerMacs macs,
        GratuitousSender sender,
        ProbeSender probes,
        ClaimListener listener) {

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
            long wallMillis,
            long now) {
        String node = settings.node();
        FailoverTime failoverTime = new FailoverTime(settings.failoverTime(), now);
        Consumer<Notice> notices = notice -> {
            if (notice instanceof Notice.Failover failover && failover.isDead()) {
                failoverTime.tookOver(failover.from(), failover.heardAt());
            }
            log.report(notice);
            ownershipMetrics.record(notice);
        };
        // Session ids count up from here, and stay below the first one of a speaker that starts later.
        HoldingSync sync = new HoldingSync(node, wallMillis << 16, gossip, now);
        Duration standIn = settings.sendsProbes() ? settings.standIn() : Duration.ZERO;
        PlanningContext context = new PlanningContext(
                node,
                cluster,
                sync,
                gossip,
                new ProofClock(wallMillis, now),
                standIn,
                settings.failoverTime(),
                notices);
        ForeignHosts foreign = new ForeignHosts(settings.node(), settings.refuseConflicts(), notices);
        AnnouncementPlanner planner = new AnnouncementPlanner(context, foreign, settings.sendsProbes());
        AddressTable table = new AddressTable(metrics);
        ServiceAnnouncements services = new ServiceAnnouncements(cluster, planner, table, log);

        SpeakerMacs macs = new SpeakerMacs(neighborTable);
        GratuitousSender sender = new GratuitousSender(open, context.segments(), table, settings.refresh(), log, now);
        ProbeSender probes =
                new ProbeSender(context, planner.ownerships(), foreign, new FrameSender(open), ownershipMetrics);
        ClaimListener listener =
                new ClaimListener(gossip, cluster, macs, foreign, context, planner.ownerships(), services, notices);
        return new AnnouncerComponents(
                failoverTime, context, foreign, planner, table, services, macs, sender, probes, listener);
    }
}
