package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.StandIns.Verdict;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What an {@link Ownership} needs to know about one Service at one moment: the ranking, the other speakers, and this
 * speaker's own condition. It also passes on the state machine's effects. An instance is used for one evaluation.
 */
final class Situation {
    /**
     * How long a speaker replies for an IP without seeing the new owner's claim, in the cases in which that is limited.
     */
    private static final long UNHEARD_RELEASE_LIMIT = Duration.ofSeconds(2).toNanos();

    private static final long LEAVING_RELEASE_LIMIT = Duration.ofSeconds(1).toNanos();

    /** A MetalLB speaker cannot be probed, and does not always claim an IP. */
    private static final long METALLB_RELEASE_LIMIT = Duration.ofMillis(300).toNanos();

    /**
     * Without an endpoint, traffic is lost. But a client that gets no reply retries only after a second, whereas the
     * new owner's claim moves a client at once.
     */
    private static final long NO_ENDPOINT_RELEASE_LIMIT = Duration.ofMillis(50).toNanos();

    /** A claim that is repeated after this time was sent despite this speaker's defense. */
    private static final long PERSISTENT_CLAIM = Duration.ofMillis(500).toNanos();

    /** Without gossip, the names decide once the other speaker has sent its second round of claims. */
    private static final long REPEATED_CLAIM = Duration.ofSeconds(1).toNanos();

    /** How long gossip may take to show whose view is newer. After that, the names decide. */
    private static final long DEADLOCKED_CLAIM = Duration.ofSeconds(2).toNanos();

    private final PlanningContext context;
    private final Neighbors neighbors;
    private final ServiceState service;
    private final ServiceView view;
    private final long now;

    /** The view that ranks the speakers. A stand-in needs no local endpoint, so it may ignore the traffic policy. */
    private final ServiceView rankedView;

    private final Decision decision;
    private String standInFor = Ownership.NO_NODE;
    private Verdict standIn = Verdict.NO;

    Situation(PlanningContext context, ServiceState service, ServiceView view, long now) {
        this.context = context;
        this.neighbors = context.neighbors;
        this.service = service;
        this.view = view;
        this.now = now;
        Decision elected = context.elections.decide(service, view, Ownership.NO_NODE);
        boolean needsStandIn = elected instanceof Decision.Unannounced
                && (context.replaced && service.isHeld()
                        || context.standIns.isPossible(service.leader, now) && keeps(service.leader));
        this.rankedView = needsStandIn && rules().standsIn() ? view.withClusterPolicy() : view;
        this.decision =
                rankedView.equals(view) ? elected : context.elections.decide(service, rankedView, Ownership.NO_NODE);
    }

    Decision decision() {
        return decision;
    }

    long now() {
        return now;
    }

    String self() {
        return context.node;
    }

    boolean isSelf(String node) {
        return node.equals(context.node);
    }

    Prober prober() {
        return context.prober;
    }

    /** Returns a number that changes with this speaker's view of the API, and when gossip loses or finds the node. */
    long viewOf(String node) {
        return 2 * revision() + (isLive(node) ? 1 : 0);
    }

    private long revision() {
        return context.cluster.revision();
    }

    private RuleSet rules() {
        return context.elections.rules();
    }

    List<String> ranking() {
        return decision instanceof Decision.Announce announce ? announce.ranking() : List.of();
    }

    /** Returns the ranking without the nodes that have stopped replying on the interface. */
    List<String> order(String interfaceName) {
        for (String node : ranking()) {
            if (neighbors.isSilent(node, interfaceName)) {
                return ranking().stream()
                        .filter(each -> !neighbors.isSilent(each, interfaceName))
                        .toList();
            }
        }
        return ranking();
    }

    /** Returns the node that should announce on the interface. The ranking must not be empty. */
    String first(String interfaceName) {
        List<String> order = order(interfaceName);
        return (order.isEmpty() ? ranking() : order).getFirst();
    }

    /** Returns whether the node's speaker takes part in elections. */
    boolean isLive(String node) {
        return context.elections.isLive(node);
    }

    /** Returns whether this node is the first of the ranking. */
    boolean isWinner() {
        return isSelf(service.winner);
    }

    /** Returns whether the node's speaker is live, and gossips that it announces IPs that it took over. */
    boolean holdsTakenOverIps(String node) {
        return isLive(node) && context.group.takeovers(node).holdsIps();
    }

    /** Returns whether traffic that reaches this node finds an endpoint. */
    boolean canServe() {
        return view.canServeFrom(self());
    }

    /** Returns whether the node has stopped announcing on the interface, so that no further probe is needed. */
    boolean hasStopped(String node, String interfaceName) {
        if (neighbors.isSilent(node, interfaceName) || neighbors.isLeaving(node, now) || isSelf(node)) {
            return true;
        }
        if (isLive(node) || neighbors.heardAt(node, interfaceName) > neighbors.statusSince(node)) {
            return false;
        }
        return neighbors.status(node) == Status.LEFT || !canProbe(node, interfaceName);
    }

    /** Returns whether gossip has lost the node since the given time. */
    boolean diedAfter(String node, long time) {
        return !isLive(node) && time < neighbors.statusSince(node);
    }

    boolean canProbe(String node, String interfaceName) {
        return (rules().wireCheck()
                        || !isLive(node) && neighbors.heardAt(node, interfaceName) > neighbors.statusSince(node))
                && !neighbors.probeDestinations(node, interfaceName).isEmpty();
    }

    boolean canHearAll(List<String> nodes, String interfaceName) {
        return rules().wireCheck() && nodes.stream().allMatch(node -> neighbors.isAudible(node, interfaceName));
    }

    long tookIpAt(String node, String interfaceName) {
        return neighbors.tookIpAt(node, interfaceName);
    }

    /** Returns whether the owner of the IP may yet reply on another interface. */
    boolean isProbingElsewhere(Ownership ownership) {
        for (Ownership other : service.ownerships) {
            if (other.state() == Ownership.State.PROBING && other.ip.equals(ownership.ip) && !other.equals(ownership)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the node that is expected to announce a new IP although gossip cannot reach it, if there is one. */
    String ownerOfNewIp(String interfaceName) {
        return neighbors.replyingWithoutGossip(interfaceName).stream()
                .filter(node -> wins(node, view))
                .findFirst()
                .orElse(Ownership.NO_NODE);
    }

    /** Returns whether a speaker that starts has to probe before it announces an IP for which it ranks first. */
    boolean mayBeAnnouncedElsewhere() {
        return rules().keepsTakenOverIps() && context.mayHaveTakenOverIps();
    }

    /**
     * Returns whether the owner should keep the IP, which is the case if no node ranks higher for a reason in the API.
     *
     * @param established whether it is already known that the owner is entitled to stay although it is not the home
     *     node. Otherwise its speaker must gossip that it has taken over IPs: one that was only the first to start
     *     after a power failure returns them
     */
    boolean keeps(String owner, String replier, boolean established) {
        if (!ranking().isEmpty() && owner.equals(ranking().getFirst())) {
            return true;
        }
        boolean mayStay = rules().keepsTakenOverIps()
                && !service.homeRequested
                && isAudible(replier)
                && (established || !isLive(owner) || context.hasTakenOverIps(owner));
        return mayStay ? wins(owner, asHome(owner)) : !isLive(owner) && wins(owner, view);
    }

    private boolean isAudible(String node) {
        return service.ownerships.stream().anyMatch(ownership -> neighbors.isAudible(node, ownership.interfaceName));
    }

    /** Returns whether claims are heard on any of the Service's interfaces, which is not so on isolated ports. */
    private boolean hearsSpeakers() {
        return service.ownerships.stream().anyMatch(each -> neighbors.hasHeardAnySpeaker(each.interfaceName));
    }

    /** Probes the node on the other interfaces if it has never been heard on the target's, as on isolated ports. */
    void probeWhereAudible(String node, Target target) {
        if (neighbors.mac(node, target.interfaceName()).isPresent()) {
            return;
        }
        for (Ownership other : service.ownerships(target.ip())) {
            if (neighbors.mac(node, other.interfaceName).isPresent() && canProbe(node, other.interfaceName)) {
                context.prober.probe(node, other.target(), ProbeRateLimiter.Purpose.HAND_OVER);
            }
        }
    }

    /** Returns whether this speaker claims the IP on any interface. */
    boolean announces(IpAddress ip) {
        return service.ownerships(ip).stream().anyMatch(ownership -> ownership.state() == Ownership.State.ANNOUNCING);
    }

    private boolean keeps(String owner) {
        return wins(owner, rules().keepsTakenOverIps() && !service.homeRequested ? asHome(owner) : view);
    }

    private ServiceView asHome(String node) {
        return view.withHome(Optional.of(new HomeNode(node, 0)));
    }

    private boolean wins(String node, ServiceView counted) {
        return context.elections
                .decide(service, counted, node)
                .winnerIfAny()
                .filter(node::equals)
                .isPresent();
    }

    /** Compares another speaker with this one. Both reach the same result if they have the same view of the API. */
    boolean isOutrankedBy(String node) {
        if (node.isEmpty() || neighbors.isLeaving(node, now)) {
            return false;
        }
        Decision both = isLive(node) ? decision : context.elections.decide(service, rankedView, node);
        List<String> ranking = both instanceof Decision.Announce announce ? announce.ranking() : List.of();
        int own = ranking.indexOf(self());
        int other = ranking.indexOf(node);
        return own < 0 || other >= 0 && other < own;
    }

    /**
     * Decides between two speakers that each rank themselves higher. The one with the newer view of the API wins.
     *
     * @param duration from the other speaker's first claim to its latest
     */
    boolean losesDisagreement(String node, long duration) {
        Optional<MemberMeta> meta = neighbors.isLive(node) ? neighbors.meta(node) : Optional.empty();
        long homes = context.cluster.homeRevision();
        long otherHomes = meta.map(other -> other.homes().seen()).orElse(0L);
        long otherRevision = meta.map(other -> other.takeovers().viewRevision()).orElse(0L);
        return rules().homes() && otherHomes > homes
                || duration >= PERSISTENT_CLAIM && otherRevision > revision()
                || duration >= (meta.isPresent() ? DEADLOCKED_CLAIM : REPEATED_CLAIM)
                        && rules().keepsTakenOverIps()
                        && node.compareTo(self()) < 0;
    }

    /**
     * Returns how long to reply without a claim from the next owner. Where its claim would be heard, there is no limit.
     */
    long releaseLimit(String next, boolean standsIn) {
        if (!neighbors.isLive(next)) {
            return 0; // Without gossip, a claim cannot be attributed to a speaker.
        }
        if (!standsIn && !canServe()) {
            return NO_ENDPOINT_RELEASE_LIMIT;
        }
        if (neighbors.meta(next).isEmpty()) {
            return METALLB_RELEASE_LIMIT;
        }
        if (context.leaving) {
            return context.replaced ? UNHEARD_RELEASE_LIMIT : LEAVING_RELEASE_LIMIT;
        }
        // Without the audit of rule set 4, two owners would go unnoticed.
        boolean waits = rules().keepsTakenOverIps() && (standsIn || hearsSpeakers() || context.hasOlderView(next));
        return waits ? Ownership.NEVER : UNHEARD_RELEASE_LIMIT;
    }

    /** Returns whether the speaker may be about to reply on behalf of the owner. */
    boolean mayStandIn(String speaker, String owner, String interfaceName) {
        return context.standIns.isPossible(owner, now) && neighbors.isAudible(speaker, interfaceName);
    }

    /** Returns whether this speaker should reply on behalf of the owner instead of taking the IP for its own node. */
    Verdict standIn(String owner) {
        if (!rules().standsIn() || !context.standIns.isPossible(owner, now)) {
            return Verdict.NO;
        }
        if (!owner.equals(standInFor)) {
            standInFor = owner;
            standIn = keeps(owner)
                    ? context.standIns.request(service.name, view.rankingIp(), owner, service.interfaceNames(), now)
                    : Verdict.NO;
        }
        return standIn;
    }

    /** Returns the node for which this evaluation has requested a stand-in. */
    String requestedStandIn() {
        return standIn == Verdict.NO ? Ownership.NO_NODE : standInFor;
    }

    void withdrawn(String reason) {
        service.withdrawalReason = reason;
    }

    void defend(IpAddress ip) {
        context.defenses.add(ip);
    }

    /** Lets the other speakers compare their view of the API with this one. */
    void gossipRevision() {
        context.viewRevision = revision();
    }

    /** Where no claim would be heard, the next owner has to confirm through gossip that its view is as new. */
    void released() {
        if (!hearsSpeakers()) {
            context.releaseRevision = revision();
        }
    }

    void requestClaims(String node, String interfaceName) {
        context.requestClaims(node, interfaceName);
    }

    void transition(Target target, Ownership.State from, Ownership.State to, String reason) {
        context.notices.accept(new Notice.Transition(service.name, target, from.name(), to.name(), reason, ranking()));
    }
}
