package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.runtime.report.Move.Cause;
import dev.metallbj.speaker.layer2.ownership.Notice;
import dev.metallbj.speaker.layer2.ownership.Notice.AddressConflict;
import dev.metallbj.speaker.layer2.ownership.Notice.ConflictOver;
import dev.metallbj.speaker.layer2.ownership.Notice.DuplicateAnswer;
import dev.metallbj.speaker.layer2.ownership.Notice.Failover;
import dev.metallbj.speaker.layer2.ownership.Notice.LeaderChanged;
import dev.metallbj.speaker.layer2.ownership.Notice.SplitBrainAvoided;
import dev.metallbj.speaker.layer2.ownership.Notice.Unannounced;
import dev.metallbj.speaker.layer2.ownership.Origin;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.StandInChange;
import dev.metallbj.speaker.link.Link;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the announcer's log lines (behaviour 10) and Service Events (behaviour 4.10). Users rely on the log keys and
 * their order. Called only for transitions, on the announcer's loop thread.
 *
 * <p>Output is queued until {@link #flush}, so that a node that takes over a thousand IPs with a 100m CPU limit sends
 * its claims without waiting for a thousand log lines.
 */
public final class AnnouncementLog {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncementLog.class);
    private static final String PROTOCOL = "layer2";
    private static final int SHOWN = 20;
    private static final String ANNOUNCE_FAILED = "announceFailed";

    private final String node;
    private final ServiceLines lines;
    private final ServiceEvents events;
    private final AnnouncedServices listener;
    private final ArrayDeque<Runnable> unsaid = new ArrayDeque<>();
    private final AnnouncerProblemTracker problems = new AnnouncerProblemTracker();
    private boolean hasDecidedAll;

    /** Creates an instance without an {@link AnnouncedServices} listener. */
    public AnnouncementLog(String node, ServiceEvents events) {
        this(node, events, AnnouncedServices.UNTOLD);
    }

    public AnnouncementLog(String node, ServiceEvents events, AnnouncedServices listener) {
        this.node = node;
        this.lines = new ServiceLines(LOG, PROTOCOL, node);
        this.events = events;
        this.listener = listener;
    }

    /** Writes at most {@code limit} of the queued log lines and Events. */
    public void flush(int limit) {
        for (int i = 0; i < limit && !unsaid.isEmpty(); i++) {
            unsaid.remove().run();
        }
        if (problems.haveChanged()) {
            listener.problems(problems.take());
        }
    }

    /** Returns whether the queue is empty. */
    public boolean isFlushed() {
        return unsaid.isEmpty();
    }

    /**
     * Logs that this node has started to reply for the Service, or that its IPs have changed.
     *
     * @param origin how the Service came to this node
     * @param isAssigned whether the Service, or all of its IPs, are new to this node. If so, an Event is emitted
     */
    public void announced(String service, String pool, List<IpAddress> ips, Origin origin, boolean isAssigned) {
        Move move = move(origin);
        unsaid.add(() -> {
            lines.announced(service, pool, ips);
            if (isAssigned) {
                sayAssigned(service, origin, move);
            }
        });
    }

    private Move move(Origin origin) {
        Cause cause = switch (origin.cause()) {
            case NEW -> hasDecidedAll ? Cause.NEW : Cause.START;
            case FAILOVER -> Cause.FAILOVER;
            case DRAIN -> Cause.DRAIN;
            case RETURN -> Cause.RETURN;
            case ASKED -> Cause.ASKED;
            case RULES -> Cause.RULES;
        };
        Optional<String> from = Optional.of(origin.from()).filter(name -> !name.isEmpty());
        return new Move(from, cause, Duration.ofNanos(origin.silentNanos()));
    }

    private void sayAssigned(String service, Origin origin, Move move) {
        String cause = origin.cause() != Origin.Cause.FAILOVER
                ? ""
                : ", failover " + millis(origin.silentNanos()) + " ms after its previous node was last heard from";
        events.normal(service, "nodeAssigned", lines.assigned() + cause, move.annotations());
    }

    /** Logs the rule set if it has changed. Set 0 is MetalLB's. */
    public void rules(int before, int after) {
        if (before != after) {
            unsaid.add(() -> LOG.atInfo()
                    .addKeyValue("event", "electionRules")
                    .addKeyValue("before", before)
                    .addKeyValue("after", after)
                    .log("election rule set " + after + " is now in effect (previously " + before + ")"));
        }
    }

    /**
     * Logs the MetalLB speakers in the group, with their versions. All speakers use MetalLB's rules while there is one.
     *
     * @param first whether there were none before
     */
    public void originals(List<String> speakers, boolean first) {
        String shown = String.join(", ", speakers.subList(0, Math.min(SHOWN, speakers.size())));
        String message = "MetalLB speakers are members of the gossip group: "
                + shown
                + "; until the last one leaves, all speakers use MetalLB's election rules and take over IPs"
                + " without an ARP or NDP ownership probe. This is normal during a migration; otherwise"
                + " remove MetalLB's DaemonSet";
        unsaid.add(() -> {
            LOG.atWarn()
                    .addKeyValue("event", "originalSpeakers")
                    .addKeyValue("count", speakers.size())
                    .log(message);
            if (first) {
                events.speaker("OriginalSpeakers", message);
            }
        });
    }

    /** Logs that the last MetalLB speaker has left. */
    public void noOriginals() {
        unsaid.add(() -> LOG.atInfo()
                .addKeyValue("event", "originalSpeakers")
                .addKeyValue("count", 0)
                .log("the last MetalLB speaker has left the gossip group; MetalLB's election rules"
                        + " stop applying in 10 s"));
    }

    /** Reports that the node has lost its gossip address. */
    public void gossipAddressGone(IpAddress address) {
        problems.gossipAddressGone(address);
        String message = "node \""
                + node
                + "\" no longer has the address "
                + address
                + ", which its speaker uses for gossip (--ml-bindaddr), so the other speakers cannot reach"
                + " it; delete this Pod so that its replacement uses the node's current address";
        unsaid.add(() -> {
            LOG.atWarn()
                    .addKeyValue("event", "gossipAddressGone")
                    .addKeyValue("address", address.toString())
                    .log(message);
            events.speaker("GossipAddressGone", message);
        });
    }

    /** Reports that the node has regained its gossip address. */
    public void gossipAddressBack(IpAddress address) {
        problems.gossipAddressBack(address);
        unsaid.add(() -> LOG.atInfo()
                .addKeyValue("event", "gossipAddressBack")
                .addKeyValue("address", address.toString())
                .log("the node has its gossip address again"));
    }

    /** Reports that this node owns the Service; see {@link AnnouncedServices#announced}. */
    public void owned(String service, Interfaces interfaces, boolean tookOver) {
        unsaid.add(() -> listener.announced(service, interfaces, tookOver));
    }

    /** Reports that this node no longer owns the Service. It may still reply until the next owner does. */
    public void disowned(String service) {
        unsaid.add(() -> listener.withdrawn(service));
    }

    /** See {@link AnnouncedServices#awayFromHome}. */
    public void awayFromHome(String service, boolean isAway) {
        unsaid.add(() -> listener.awayFromHome(service, isAway));
    }

    /** See {@link AnnouncedServices#links}. */
    public void links(List<Link> links) {
        unsaid.add(() -> listener.links(links));
    }

    /** See {@link AnnouncedServices#allDecided}. */
    public void allDecided() {
        hasDecidedAll = true;
        unsaid.add(listener::allDecided);
    }

    /** Logs the start of a burst of claims. */
    public void burst(IpAddress ip, Link link) {
        unsaid.add(() -> LOG.atInfo()
                .addKeyValue("event", "gratuitousBurst")
                .addKeyValue("ip", ip.toString())
                .addKeyValue("interface", link.name())
                .addKeyValue("mac", link.mac().toString())
                .log(ip.isV4() ? "sending gratuitous ARP" : "sending unsolicited neighbor advertisements"));
    }

    /**
     * Logs that this node has stopped replying for the Service.
     *
     * @param reason one word in camel case
     */
    public void withdrawn(String service, List<IpAddress> ips, String reason) {
        unsaid.add(() -> sayWithdrawn(service, ips, reason));
    }

    private void sayWithdrawn(String service, List<IpAddress> ips, String reason) {
        lines.withdrawn(service, ips, reason);
    }

    /** Reports that this node should announce the Service, but has no usable interface. */
    public void announceFailed(String service, List<IpAddress> ips, Interfaces interfaces) {
        unsaid.add(() -> sayAnnounceFailed(service, ips, interfaces));
    }

    private void sayAnnounceFailed(String service, List<IpAddress> ips, Interfaces interfaces) {
        for (IpAddress ip : ips) {
            String message = switch (interfaces) {
                case Interfaces.Named _ ->
                    "the interfaces specified by LB IP \"" + ip + "\" doesn't exist in assigned node \"" + node
                            + "\" with protocol \"" + PROTOCOL + "\"";
                case Interfaces.All _ ->
                    "no interface of assigned node \"" + node + "\" can announce LB IP \"" + ip + "\" with protocol \""
                            + PROTOCOL + "\": it needs one that is up, not excluded and "
                            + (ip.isV4() ? "listening for ARP" : "listening for NDP, which needs a link-local address");
            };
            sayFailed(service, ip, message);
        }
    }

    private void sayFailed(String service, IpAddress ip, String message) {
        LOG.atWarn()
                .addKeyValue("event", ANNOUNCE_FAILED)
                .addKeyValue("ip", ip.toString())
                .addKeyValue("service", service)
                .addKeyValue("node", node)
                .log(message);
        events.warning(service, ANNOUNCE_FAILED, message);
    }

    /** Reports a notice. */
    public void tell(Notice notice) {
        if (notice instanceof Notice.Transition && !LOG.isDebugEnabled()) {
            return;
        }
        problems.tell(notice);
        if (!(notice instanceof ConflictOver over) || over.isSolved()) {
            unsaid.add(() -> say(notice));
        }
    }

    private void say(Notice notice) {
        switch (notice) {
            case LeaderChanged changed -> say(changed);
            case Failover failover -> say(failover);
            case Notice.Transition transition -> say(transition);
            case Notice.PathChanged path -> say(path);
            case Unannounced(String service, IpAddress ip, String message) -> sayFailed(service, ip, message);
            case SplitBrainAvoided avoided -> say(avoided);
            case Notice.StandIn(StandInChange news) -> say(news);
            case DuplicateAnswer duplicate -> say(duplicate);
            case Notice.DuplicateOver _,
                    Notice.Passage _ -> {} // Not logged, because these are reported as ongoing problems.
            case AddressConflict conflict -> say(conflict);
            case ConflictOver over ->
                LOG.atInfo()
                        .addKeyValue("event", "addressConflictOver")
                        .addKeyValue("ip", over.ip().toString())
                        .log("address conflict resolved: no other host claims the IP");
        }
    }

    private void say(Notice.Transition transition) {
        LOG.atDebug()
                .addKeyValue("event", "ownership")
                .addKeyValue("service", transition.service())
                .addKeyValue("ip", transition.target().ip().toString())
                .addKeyValue("interface", transition.target().interfaceName())
                .addKeyValue("from", transition.from())
                .addKeyValue("to", transition.to())
                .addKeyValue(
                        "ranking", transition.ranking().stream().limit(SHOWN).toList())
                .log(transition.reason());
    }

    private void say(Notice.PathChanged path) {
        if (path.silentNodes().isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("event", "interfaceReachable")
                    .addKeyValue("interface", path.interfaceName())
                    .log("other speakers reply on interface " + path.interfaceName() + " again");
            return;
        }
        String message = "node \"" + node + "\": " + AnnouncerProblemTracker.describe(path) + ". "
                + AnnouncerProblemTracker.UNREACHABLE_FIX;
        LOG.atWarn()
                .addKeyValue("event", "interfaceUnreachable")
                .addKeyValue("interface", path.interfaceName())
                .addKeyValue("node", node)
                .log(message);
        events.node("InterfaceUnreachable", message);
    }

    private void say(StandInChange news) {
        if (news.kind() == StandInChange.Kind.BEGUN) {
            LOG.atInfo()
                    .addKeyValue("event", "standIn")
                    .addKeyValue("for", news.node())
                    .addKeyValue("node", node)
                    .log("standing in for node " + news.node() + ", which keeps its IPs while its speaker is down");
        } else {
            LOG.atInfo()
                    .addKeyValue("event", "standInOver")
                    .addKeyValue("for", news.node())
                    .addKeyValue("reason", news.kind().toString())
                    .addKeyValue("node", node)
                    .log("no longer standing in for node " + news.node());
        }
    }

    private void say(LeaderChanged changed) {
        LOG.atInfo()
                .addKeyValue("event", "leaderChanged")
                .addKeyValue("service", changed.service())
                .addKeyValue("ip", changed.ip().toString())
                .addKeyValue("from", changed.from())
                .addKeyValue("to", changed.to())
                .log("the service moves from node " + changed.from() + " to " + changed.to());
    }

    private void say(Failover failover) {
        listener.deadPeerProbed(failover.from(), false);
        long millis = millis(failover.silentNanos());
        LOG.atWarn()
                .addKeyValue("event", "failover")
                .addKeyValue("service", failover.service())
                .addKeyValue("ip", failover.ip().toString())
                .addKeyValue("from", failover.from())
                .addKeyValue("to", node)
                .addKeyValue("silentMillis", millis)
                .log("failover from dead node " + failover.from() + " to " + node + ", " + millis
                        + " ms after it was last heard from");
    }

    private void say(AddressConflict conflict) {
        Claim claim = conflict.claim();
        String message = "another host (MAC "
                + claim.mac()
                + " on interface "
                + claim.interfaceName()
                + ") claims "
                + claim.ip()
                + ": node \""
                + node
                + "\" "
                + (conflict.refused() ? "does not announce it until the conflict ends" : "announces it anyway")
                + " (--on-conflict); give that host a different address, or remove this IP from the pool";
        LOG.atWarn()
                .addKeyValue("event", "addressConflict")
                .addKeyValue("ip", claim.ip().toString())
                .addKeyValue("mac", claim.mac().toString())
                .addKeyValue("interface", claim.interfaceName())
                .addKeyValue("form", claim.form().name())
                .addKeyValue("announced", !conflict.refused())
                .addKeyValue("services", List.copyOf(conflict.services()))
                .addKeyValue("node", node)
                .log(message);
        for (String service : conflict.services()) {
            events.warning(service, "AddressConflict", message);
        }
    }

    private void say(DuplicateAnswer duplicate) {
        Claim claim = duplicate.claim();
        String message = "node \""
                + duplicate.other()
                + "\" (MAC "
                + claim.mac()
                + " on interface "
                + claim.interfaceName()
                + ") also replies for "
                + claim.ip()
                + ", although its speaker does not announce it: the replies come from its kernel. Common"
                + " causes: kube-proxy runs in IPVS mode without strictARP, or the IP is configured on an"
                + " interface of that node";
        LOG.atWarn()
                .addKeyValue("event", "duplicateAnswer")
                .addKeyValue("service", duplicate.service())
                .addKeyValue("ip", claim.ip().toString())
                .addKeyValue("mac", claim.mac().toString())
                .addKeyValue("other", duplicate.other())
                .addKeyValue("node", node)
                .log(message);
        events.warning(duplicate.service(), "DuplicateAnswer", message);
    }

    private void say(SplitBrainAvoided avoided) {
        listener.deadPeerProbed(avoided.other(), true);
        Target target = avoided.target();
        String message = "gossip cannot reach the speaker on node \""
                + avoided.other()
                + "\", but that node still replies for "
                + target.ip()
                + " on interface "
                + target.interfaceName()
                + ", so node \""
                + node
                + "\" does not take over its IPs; allow gossip (TCP and UDP) between the nodes";
        LOG.atWarn()
                .addKeyValue("event", "splitBrainAvoided")
                .addKeyValue("service", avoided.service())
                .addKeyValue("ip", target.ip().toString())
                .addKeyValue("interface", target.interfaceName())
                .addKeyValue("other", avoided.other())
                .addKeyValue("node", node)
                .log(message);
        events.warning(avoided.service(), "SplitBrainAvoided", message);
    }

    /** Writes the periodic log line of an idle speaker. */
    public void atRest(List<IpAddress> announced) {
        LOG.atInfo()
                .addKeyValue("count", announced.size())
                .addKeyValue("ips", texts(announced.subList(0, Math.min(SHOWN, announced.size()))))
                .addKeyValue("node", node)
                .log("announcing");
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }

    private static List<String> texts(List<IpAddress> ips) {
        List<String> texts = new ArrayList<>(ips.size());
        for (IpAddress ip : ips) {
            texts.add(ip.toString());
        }
        return texts;
    }
}
