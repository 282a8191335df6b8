package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.plan.Notice.AddressConflict;
import dev.metallbj.speaker.layer2.plan.Notice.ConflictEnded;
import dev.metallbj.speaker.layer2.plan.Notice.DuplicateAnswer;
import dev.metallbj.speaker.layer2.plan.Notice.Failover;
import dev.metallbj.speaker.layer2.plan.Notice.LeaderChanged;
import dev.metallbj.speaker.layer2.plan.Notice.SplitBrainAvoided;
import dev.metallbj.speaker.layer2.plan.Notice.Unannounced;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.StandInChange;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Writes the log line and the Events for each {@link Notice}. Users rely on the log keys and their order. */
record NoticeLog(Logger log, String node, ServiceEvents events, AnnouncedServices listener) {
    private static final int MAX_NODES_SHOWN = 20;

    void write(Notice notice) {
        switch (notice) {
            case LeaderChanged changed -> write(changed);
            case Failover failover -> write(failover);
            case Notice.Transition transition -> write(transition);
            case Notice.PathChanged path -> write(path);
            case Notice.MainLinkChanged mainLink -> write(mainLink);
            case Notice.ClusterNetworkLost _ ->
                log.atWarn()
                        .addKeyValue("node", node)
                        .log(
                                "the cluster network is split: another speaker runs, but gossip does not reach it, and either ARP fails on the gossip interface too or one side cannot read the API. IPs move to a side that has their Pods; check the nodes' firewalls and their connections to that network");
            case Notice.FailoverTimeRaised raised -> write(raised);
            case Unannounced(String service, IpAddress ip, String message, String from, long silentNanos) ->
                announceFailed(service, ip, message, Move.withdrawalAnnotations(from, Duration.ofNanos(silentNanos)));
            case SplitBrainAvoided avoided -> write(avoided);
            case Notice.StandIn(StandInChange change) -> write(change);
            case DuplicateAnswer duplicate -> write(duplicate);
            case Notice.DuplicateEnded _,
                    Notice.GatewaysInPools _,
                    Notice.SpoofCheckResult _ -> {} // Not logged, because these are reported as ongoing problems.
            case AddressConflict conflict -> write(conflict);
            case Notice.GatewayRefused refused -> write(refused);
            case ConflictEnded over ->
                log.atInfo()
                        .addKeyValue("event", LogEvent.ADDRESS_CONFLICT_OVER)
                        .addKeyValue("ip", over.ip().toString())
                        .log("address conflict resolved: no other host claims the IP");
        }
    }

    private void write(Notice.Transition transition) {
        log.atDebug()
                .addKeyValue("event", LogEvent.OWNERSHIP)
                .addKeyValue("service", transition.service())
                .addKeyValue("ip", transition.target().ip().toString())
                .addKeyValue("interface", transition.target().interfaceName())
                .addKeyValue("from", transition.from())
                .addKeyValue("to", transition.to())
                .addKeyValue(
                        "ranking",
                        transition.ranking().stream().limit(MAX_NODES_SHOWN).toList())
                .log(transition.reason());
    }

    private void write(Notice.PathChanged path) {
        if (path.silentHosts().isEmpty()) {
            log.atInfo()
                    .addKeyValue("event", LogEvent.INTERFACE_REACHABLE)
                    .addKeyValue("interface", path.interfaceName())
                    .log("other hosts reply on interface " + path.interfaceName() + " again");
            return;
        }
        String message = "node \"" + node + "\": " + AnnouncerProblemTracker.describe(path) + ". "
                + AnnouncerProblemTracker.UNREACHABLE_FIX;
        log.atWarn()
                .addKeyValue("event", LogEvent.INTERFACE_UNREACHABLE)
                .addKeyValue("interface", path.interfaceName())
                .addKeyValue("node", node)
                .log(message);
        events.node(EventReason.INTERFACE_UNREACHABLE, message);
    }

    private void write(Notice.MainLinkChanged mainLink) {
        String name = mainLink.interfaceName();
        (mainLink.hasFailed() ? log.atWarn() : log.atInfo())
                .addKeyValue("event", mainLink.hasFailed() ? LogEvent.MAIN_LINK_FAILED : LogEvent.MAIN_LINK_RECOVERED)
                .addKeyValue("interface", name)
                .addKeyValue("node", node)
                .log(
                        mainLink.hasFailed()
                                ? "the main link " + name
                                        + " has failed: the other speakers are heard only on a second port,"
                                        + " so this node leaves the IPs that depend on the link to them. "
                                        + AnnouncerProblemTracker.UNREACHABLE_FIX
                                : "the main link " + name + " no longer counts as failed");
    }

    private void write(Notice.FailoverTimeRaised notice) {
        boolean isFalseFailover = notice.silence().tookOver();
        long pauseMillis = notice.silence().length().toMillis();
        String message = "node \"" + node + "\" did not respond for " + pauseMillis
                + (isFalseFailover ? "ms, so other nodes took over" : "ms, and other nodes nearly took over")
                + " its IPs. Until its speaker restarts, they wait "
                + notice.failoverTime().toMillis()
                + "ms. If such pauses are normal, as during snapshots of virtual machines, raise speaker.failoverTime (--failover-time)";
        (isFalseFailover ? log.atWarn() : log.atInfo())
                .addKeyValue("event", isFalseFailover ? LogEvent.FALSE_FAILOVER : LogEvent.FAILOVER_TIME_RAISED)
                .addKeyValue("pauseMillis", pauseMillis)
                .addKeyValue("failoverMillis", notice.failoverTime().toMillis())
                .addKeyValue("node", node)
                .log(message);
        if (isFalseFailover) {
            events.node(EventReason.FALSE_FAILOVER, message);
        }
    }

    private void write(StandInChange change) {
        if (change.kind() == StandInChange.Kind.BEGUN) {
            log.atInfo()
                    .addKeyValue("event", LogEvent.STAND_IN)
                    .addKeyValue("for", change.node())
                    .addKeyValue("node", node)
                    .log("standing in for node " + change.node() + ", which keeps its IPs while its speaker is down");
        } else {
            log.atInfo()
                    .addKeyValue("event", LogEvent.STAND_IN_OVER)
                    .addKeyValue("for", change.node())
                    .addKeyValue("reason", change.kind().toString())
                    .addKeyValue("node", node)
                    .log("no longer standing in for node " + change.node());
        }
    }

    private void write(LeaderChanged changed) {
        log.atInfo()
                .addKeyValue("event", LogEvent.LEADER_CHANGED)
                .addKeyValue("service", changed.service())
                .addKeyValue("ip", changed.ip().toString())
                .addKeyValue("from", changed.from())
                .addKeyValue("to", changed.to())
                .log("the service moves from node " + changed.from() + " to " + changed.to());
    }

    private void write(Failover failover) {
        listener.deadPeerProbed(failover.from(), false);
        long millis = TimeUnit.NANOSECONDS.toMillis(failover.silentNanos());
        log.atWarn()
                .addKeyValue("event", LogEvent.FAILOVER)
                .addKeyValue("service", failover.service())
                .addKeyValue("ip", failover.ip().toString())
                .addKeyValue("from", failover.from())
                .addKeyValue("to", node)
                .addKeyValue("silentMillis", millis)
                .log(
                        failover.isDead()
                                ? "failover from dead node " + failover.from() + " to " + node + ", " + millis
                                        + " ms after it was last heard from"
                                : "failover from node " + failover.from() + ", whose interface has failed, to " + node);
    }

    private void write(Notice.GatewayRefused refused) {
        String message = Gateways.routeRefusal(refused.ip(), refused.node(), refused.isDefault());
        log.atWarn()
                .addKeyValue("event", LogEvent.ADDRESS_CONFLICT)
                .addKeyValue("ip", refused.ip().toString())
                .addKeyValue("announced", false)
                .addKeyValue("services", List.of(refused.service()))
                .addKeyValue("node", node)
                .log(message);
        events.warning(refused.service(), EventReason.ADDRESS_CONFLICT, message);
    }

    private String describe(AddressConflict conflict) {
        Claim claim = conflict.claim();
        if (claim.isFromRouter() && conflict.refused()) {
            return Gateways.refusal(
                    claim.ip(),
                    "an IPv6 router with MAC " + claim.mac() + " replies on interface " + claim.interfaceName());
        }
        return "another host (MAC "
                + claim.mac()
                + " on interface "
                + claim.interfaceName()
                + ") claims "
                + claim.ip()
                + ": node \""
                + node
                + "\" "
                + (conflict.refused()
                        ? "does not announce it until the conflict ends"
                        : "announces it anyway (--on-conflict)")
                + ". " + AnnouncerProblemTracker.CONFLICT_FIX;
    }

    private void write(AddressConflict conflict) {
        Claim claim = conflict.claim();
        String message = describe(conflict);
        log.atWarn()
                .addKeyValue("event", LogEvent.ADDRESS_CONFLICT)
                .addKeyValue("ip", claim.ip().toString())
                .addKeyValue("mac", claim.mac().toString())
                .addKeyValue("interface", claim.interfaceName())
                .addKeyValue("form", claim.form().name())
                .addKeyValue("announced", !conflict.refused())
                .addKeyValue("services", List.copyOf(conflict.services()))
                .addKeyValue("node", node)
                .log(message);
        for (String service : conflict.services()) {
            events.warning(service, EventReason.ADDRESS_CONFLICT, message);
        }
    }

    private void write(DuplicateAnswer duplicate) {
        Claim claim = duplicate.claim();
        String message = "node \""
                + duplicate.other()
                + "\" (MAC "
                + claim.mac()
                + " on interface "
                + claim.interfaceName()
                + ") also replies for "
                + claim.ip()
                + ", although its speaker does not announce it: the replies come from its kernel"
                + (claim.ip().isV4()
                        ? ""
                        : ". The IP is on one of its interfaces, or is the first address of the nodes' subnet, which"
                                + " every router and forwarding node has")
                + ". " + AnnouncerProblemTracker.duplicateFix(claim.ip());
        log.atWarn()
                .addKeyValue("event", LogEvent.DUPLICATE_ANSWER)
                .addKeyValue("service", duplicate.service())
                .addKeyValue("ip", claim.ip().toString())
                .addKeyValue("mac", claim.mac().toString())
                .addKeyValue("other", duplicate.other())
                .addKeyValue("node", node)
                .log(message);
        events.warning(duplicate.service(), EventReason.DUPLICATE_ANSWER, message);
    }

    private void write(SplitBrainAvoided avoided) {
        listener.deadPeerProbed(avoided.other(), true);
        Target target = avoided.target();
        String message = "gossip cannot reach the speaker on node \""
                + avoided.other()
                + "\", but that speaker still runs and can announce "
                + target.ip()
                + " on interface "
                + target.interfaceName()
                + ", so node \""
                + node
                + "\" does not take over its IPs; allow gossip (TCP and UDP) between the nodes, and check their"
                + " cable or VPN";
        log.atWarn()
                .addKeyValue("event", LogEvent.SPLIT_BRAIN_AVOIDED)
                .addKeyValue("service", avoided.service())
                .addKeyValue("ip", target.ip().toString())
                .addKeyValue("interface", target.interfaceName())
                .addKeyValue("other", avoided.other())
                .addKeyValue("node", node)
                .log(message);
        events.warning(avoided.service(), EventReason.SPLIT_BRAIN_AVOIDED, message);
    }

    void announceFailed(String service, IpAddress ip, String message, Map<String, String> annotations) {
        log.atWarn()
                .addKeyValue("event", LogEvent.ANNOUNCE_FAILED)
                .addKeyValue("ip", ip.toString())
                .addKeyValue("service", service)
                .addKeyValue("node", node)
                .log(message);
        events.warning(service, EventReason.ANNOUNCE_FAILED, message, annotations);
    }
}
