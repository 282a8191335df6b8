package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.runtime.report.Move.Cause;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.plan.Notice.ConflictEnded;
import dev.metallbj.speaker.layer2.plan.Origin;
import dev.metallbj.speaker.layer2.standin.StandInChange;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.SpeakerFact;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final int MAX_ITEMS_SHOWN = 20;

    /** How long an Event waits for the main link, because two ports rarely return at exactly the same moment. */
    private static final long MAIN_LINK_DELAY = Duration.ofMillis(250).toNanos();

    private final String node;
    private final ServiceLogFormatter lines;
    private final NoticeLog notices;
    private final ServiceEvents events;
    private final AnnouncedServices listener;
    private final ArrayDeque<Runnable> pending = new ArrayDeque<>();
    private final AnnouncerProblemTracker problems = new AnnouncerProblemTracker();
    private boolean hasDecidedAll;
    private boolean isMainLinkDown;
    private long iterationTime;
    private long notBefore = Long.MIN_VALUE;

    /** Creates an instance without an {@link AnnouncedServices} listener. */
    public AnnouncementLog(String node, ServiceEvents events) {
        this(node, events, AnnouncedServices.NONE);
    }

    public AnnouncementLog(String node, ServiceEvents events, AnnouncedServices listener) {
        this.node = node;
        this.lines = new ServiceLogFormatter(LOG, PROTOCOL, node);
        this.notices = new NoticeLog(LOG, node, events, listener);
        this.events = events;
        this.listener = listener;
    }

    /** Writes at most {@code limit} of the queued log lines and Events. */
    public void flush(int limit) {
        for (int i = 0; i < limit && !pending.isEmpty(); i++) {
            pending.remove().run();
        }
        if (problems.haveChanged()) {
            listener.problems(problems.take());
        }
    }

    /** As {@link #flush}, unless the output is postponed. */
    public void flushIfDue(int limit, long now) {
        if (now >= notBefore) {
            flush(limit);
        }
    }

    /** Postpones the output, unless some is already queued, so that repeated calls cannot delay it indefinitely. */
    public void postpone(long until) {
        notBefore = pending.isEmpty() ? until : notBefore;
    }

    /** Returns when {@link #flushIfDue} has work next, in monotonic nanoseconds. */
    public long nextDue() {
        return pending.isEmpty() ? Long.MAX_VALUE : notBefore;
    }

    /**
     * Logs that this node has started to reply for the Service, or that its IPs have changed.
     *
     * @param origin how the Service came to this node
     * @param isAssigned whether the Service, or all of its IPs, are new to this node. If so, an Event is emitted
     */
    public void announced(String service, String pool, List<IpAddress> ips, Origin origin, boolean isAssigned) {
        Move move = move(origin);
        boolean isResumed = origin.cause() == Origin.Cause.RESUMED;
        if (isResumed && isMainLinkDown && iterationTime > notBefore) {
            notBefore = iterationTime + MAIN_LINK_DELAY;
        }
        pending.add(() -> {
            lines.announced(service, pool, ips);
            if (isAssigned) {
                // A second port alone may not end the outage, because the replies leave through the main link.
                Move known = isResumed && isMainLinkDown ? new Move(move.from(), move.cause(), Optional.empty()) : move;
                // Tools match MetalLB's whole message, so the details are only in the annotations.
                events.normal(service, EventReason.NODE_ASSIGNED, lines.assigned(), known.annotations());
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
            case RULES, RESUMED -> Cause.RULES;
        };
        Optional<String> from =
                Optional.of(origin.from()).filter(name -> !name.isEmpty() && origin.cause() != Origin.Cause.RESUMED);
        return new Move(from, cause, origin.outage());
    }

    /** Records whether the gossip interface has no carrier. Call it in each iteration, with monotonic nanoseconds. */
    public void followMainLink(boolean isDown, long now) {
        isMainLinkDown = isDown;
        iterationTime = now;
    }

    /** Logs the rule set if it has changed. Set 0 is MetalLB's. */
    public void rules(int before, int after) {
        if (before != after) {
            pending.add(() -> LOG.atInfo()
                    .addKeyValue("event", LogEvent.ELECTION_RULES)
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
    public void metalLbSpeakers(List<String> speakers, boolean first) {
        String shown = String.join(", ", speakers.subList(0, Math.min(MAX_ITEMS_SHOWN, speakers.size())));
        String message = "MetalLB speakers are members of the gossip group: "
                + shown
                + "; until the last one leaves, all speakers use MetalLB's election rules and take over IPs"
                + " without split-brain protection. This is normal during a migration; otherwise"
                + " remove MetalLB's DaemonSet";
        pending.add(() -> {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.ORIGINAL_SPEAKERS)
                    .addKeyValue("count", speakers.size())
                    .log(message);
            if (first) {
                events.speaker(EventReason.ORIGINAL_SPEAKERS, message);
            }
        });
    }

    /** Logs that the last MetalLB speaker has left. */
    public void noMetalLbSpeakers() {
        pending.add(() -> LOG.atInfo()
                .addKeyValue("event", LogEvent.ORIGINAL_SPEAKERS)
                .addKeyValue("count", 0)
                .log("the last MetalLB speaker has left the gossip group; MetalLB's election rules"
                        + " stop applying in 10 s"));
    }

    /**
     * Adds the lost gossip address to the speaker's ConfigurationState.
     *
     * @param isReplaced whether its interface has got another address
     */
    public void beginGossipAddressProblem(IpAddress address, boolean isReplaced) {
        problems.gossipAddressGone(address, isReplaced);
    }

    /** Reports there that the address is back, while gossip reconnects. */
    public void softenGossipAddressProblem(IpAddress address) {
        problems.gossipAddressReturning(address);
    }

    /** Removes the lost gossip address from the speaker's ConfigurationState. */
    public void endGossipAddressProblem(IpAddress address) {
        problems.gossipAddressBack(address);
    }

    /** Logs that the node has lost its gossip address, and emits an Event. */
    public void gossipAddressGone(IpAddress address, boolean isReplaced) {
        String message = "node \""
                + node
                + "\" no longer has the address "
                + address
                + ", which its speaker uses for gossip (--ml-bindaddr), so the other speakers cannot reach"
                + " it. " + AnnouncerProblemTracker.gossipAddressRemedy(isReplaced);
        pending.add(() -> {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.GOSSIP_ADDRESS_GONE)
                    .addKeyValue("address", address.toString())
                    .log(message);
            events.speaker(EventReason.GOSSIP_ADDRESS_GONE, message);
        });
    }

    /** Logs that the node has regained its gossip address. */
    public void gossipAddressBack(IpAddress address) {
        pending.add(() -> LOG.atInfo()
                .addKeyValue("event", LogEvent.GOSSIP_ADDRESS_BACK)
                .addKeyValue("address", address.toString())
                .log("the node has its gossip address again"));
    }

    /** Reports that this node owns the Service; see {@link AnnouncedServices#announced}. */
    public void owned(String service, Interfaces interfaces, boolean tookOver) {
        pending.add(() -> listener.announced(service, interfaces, tookOver));
    }

    /** Reports that this node no longer owns the Service. It may still reply until the next owner does. */
    public void disowned(String service) {
        pending.add(() -> listener.withdrawn(service));
    }

    /** See {@link AnnouncedServices#awayFromHome}. */
    public void awayFromHome(String service, boolean isAway) {
        pending.add(() -> listener.awayFromHome(service, isAway));
    }

    /** See {@link AnnouncedServices#links}. */
    public void links(List<Link> links) {
        pending.add(() -> listener.links(links));
    }

    /** See {@link AnnouncedServices#allDecided}. */
    public void allDecided() {
        hasDecidedAll = true;
        pending.add(listener::allDecided);
    }

    /** Logs the start of a burst of claims. */
    public void burst(IpAddress ip, Link link) {
        pending.add(() -> LOG.atInfo()
                .addKeyValue("event", LogEvent.GRATUITOUS_BURST)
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
        pending.add(() -> lines.withdrawn(service, ips, reason));
    }

    /** Reports that this node should announce the Service, but has no usable interface. */
    public void announceFailed(String service, List<IpAddress> ips, Interfaces interfaces) {
        pending.add(() -> writeAnnounceFailed(service, ips, interfaces));
    }

    private void writeAnnounceFailed(String service, List<IpAddress> ips, Interfaces interfaces) {
        for (IpAddress ip : ips) {
            String message = switch (interfaces) {
                case Interfaces.Named _ ->
                    "the interfaces specified by LB IP \"" + ip + "\" doesn't exist in assigned node \"" + node
                            + "\" with protocol \"" + PROTOCOL + "\""
                            + (ip.isV4() ? "" : ", or have no IPv6 link-local address");
                case Interfaces.All _ ->
                    "no interface of assigned node \"" + node + "\" can announce LB IP \"" + ip + "\" with protocol \""
                            + PROTOCOL + "\": it needs one that is up, not excluded and "
                            + (ip.isV4() ? "listening for ARP" : "listening for NDP, which needs a link-local address");
            };
            notices.announceFailed(service, ip, message, Map.of());
        }
    }

    /** Reports a notice. */
    public void report(Notice notice) {
        if (notice instanceof Notice.Transition && !LOG.isDebugEnabled()) {
            return;
        }
        problems.apply(notice);
        if (notice instanceof Notice.StandIn(StandInChange change)) {
            // Not queued: a report that lists a dead peer without its stand-in would look like an outage.
            listener.standInChanged(change.node(), change.kind() == StandInChange.Kind.BEGUN);
        }
        if (!(notice instanceof ConflictEnded over) || over.isSolved()) {
            pending.add(() -> notices.write(notice));
        }
    }

    /** Replaces the subjects of a fact in the speaker's ConfigurationState. Unchanged subjects cause no write. */
    public void setFact(SpeakerFact fact, Set<String> subjects) {
        problems.setFact(fact, subjects);
    }

    /** Writes the periodic log line of an idle speaker. */
    public void idle(List<IpAddress> announced) {
        LOG.atInfo()
                .addKeyValue("count", announced.size())
                .addKeyValue(
                        "ips",
                        announced.stream()
                                .limit(MAX_ITEMS_SHOWN)
                                .map(IpAddress::toString)
                                .toList())
                .addKeyValue("node", node)
                .log("announcing");
    }
}
