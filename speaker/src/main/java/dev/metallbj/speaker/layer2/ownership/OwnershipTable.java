package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.packet.Reach.Side;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.MainLinkMonitor;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.SpoofCheckFrame;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds the {@link Ownership} of every Service, carries out the effects of its transitions, and finds the Services that
 * have to be evaluated again. Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class OwnershipTable {
    private record Timer(long at, String service) {}

    final Map<String, ServiceState> services = new HashMap<>();
    final SharedAddresses sharers = new SharedAddresses();
    /** The speakers from which this one would take over. */
    final UseCounts<String> predecessors = new UseCounts<>("");
    /** The interfaces on which the Services may be announced. Other interfaces are never probed. */
    final UseCounts<Interfaces> allowed = new UseCounts<>(Interfaces.NONE);

    final ClaimRepeater claims = new ClaimRepeater();

    private final PlanningContext context;
    private final Predicate<IpAddress> isGateway;
    private final UseCounts<String> watched = new UseCounts<>("");
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::at));
    /** The Services that this node should announce, but that wait for evidence about other speakers. */
    private final Set<String> undecided = new HashSet<>();

    /** The dead speakers that were reported to run. */
    private final Set<String> splitBrains = new HashSet<>();

    /** @param isGateway tests for the IPs that an anti-spoofing check must not claim */
    OwnershipTable(PlanningContext context, Predicate<IpAddress> isGateway) {
        this.context = context;
        this.isGateway = isGateway;
    }

    /** Returns the Service that decides where an IP is announced: the first one that shares it and has a winner. */
    ServiceState decider(ServiceState service, IpAddress ip) {
        for (String name : context.elections.rules().isClassic() ? List.<String>of() : sharers.inOrder(ip)) {
            ServiceState sharer = services.get(name);
            if (sharer != null && (sharer.equals(service) || !sharer.winner.isEmpty())) {
                return sharer;
            }
        }
        return service;
    }

    /** Continues with the state of the Service that has decided about the same IPs until now, if there is one. */
    void inherit(ServiceState heir, Optional<HomeNode> home) {
        heir.decidedIps.stream()
                .flatMap(ip -> otherSharersWithWinner(ip, heir).filter(other -> other.decidedIps.contains(ip)))
                .findFirst()
                .ifPresent(previous -> heir.ownership = previous.ownership.forServiceWith(home));
    }

    /**
     * Passes the Service's state to the Services that decide about its IPs from now on. That happens at once, because a
     * gap in this speaker's holdings would let another node take over.
     *
     * @param remaining the IPs about which the Service continues to decide
     */
    void passOn(ServiceState service, List<IpAddress> remaining) {
        List<IpAddress> ips = service.decidedIps.stream()
                .filter(ip -> !remaining.contains(ip))
                .toList();
        for (IpAddress ip : ips) {
            otherSharersWithWinner(ip, service)
                    .findFirst()
                    .filter(heir -> heir.decidedIps.isEmpty())
                    .ifPresent(heir -> {
                        heir.decidedIps =
                                heir.placedIps.stream().filter(ips::contains).toList();
                        heir.ownership = service.ownership.forServiceWith(heir.home);
                        report(heir);
                    });
        }
    }

    private Stream<ServiceState> otherSharersWithWinner(IpAddress ip, ServiceState service) {
        return context.elections.rules().isClassic()
                ? Stream.empty()
                : sharersOf(ip).filter(other -> !other.equals(service) && !other.winner.isEmpty());
    }

    /** Makes the Service's next transition. */
    void step(ServiceState service, ServiceSituation situation) {
        Ownership before = service.ownership;
        Step step = OwnershipRules.step(before, situation);
        apply(service, step);
        for (Step.Effect effect : step.effects()) {
            switch (effect) {
                case Step.Effect.Defend() -> service.decidedIps.forEach(claims::repeat);
                case Step.Effect.ConfirmHoldings(long since) -> context.sync.pollAll(since);
                case Step.Effect.Watch(String speaker) -> service.watched = watched.replace(service.watched, speaker);
                case Step.Effect.AwaitCatchUp(String speaker) -> context.sync.awaitCatchUp(speaker);
                case Step.Effect.Withdraw(String reason) -> service.withdrawalReason = reason;
                case Step.Effect.RequestStandIn(String node) ->
                    context.standIns.request(
                            service.name,
                            Optional.of(service.order.ip()).filter(isGateway.negate()),
                            node,
                            situation.clientInterfaces(),
                            service.allowed,
                            situation.now());
            }
        }
        if (step.next() instanceof Ownership.Waiting
                && service.winner.equals(context.node)
                && situation.canAnnounce()) {
            undecided.add(service.name);
        }
        if (step.next() instanceof Ownership.Idle || step.next() instanceof Ownership.Covering) {
            follow(service, step.next().owner(context.node).orElseThrow().speaker(), situation);
        }
        if (before.getClass() != step.next().getClass()) {
            String interfaces =
                    String.join(",", context.open.names(service.order.ip().family(), service.allowed));
            context.notices.accept(new Notice.Transition(
                    service.name,
                    new Target(service.order.ip(), interfaces),
                    name(before),
                    name(step.next()),
                    step.reason(),
                    situation.ranking()));
        }
    }

    private static String name(Ownership state) {
        return switch (state) {
            case Ownership.Idle _ -> "IDLE";
            case Ownership.Covering _ -> "COVERING";
            case Ownership.Waiting _ -> "WAITING";
            case Ownership.Announcing _ -> "ANNOUNCING";
            case Ownership.Releasing _ -> "RELEASING";
        };
    }

    /** Forgets who announces the Service. This node stops if it does. */
    void reset(ServiceState service, long now) {
        apply(service, Step.to(ServiceState.unowned(now), ""));
    }

    /** Enters the next state, and undoes the lasting effects of the previous step. */
    private void apply(ServiceState service, Step step) {
        service.ownership = step.next();
        service.watched = watched.replace(service.watched, "");
        service.predecessor = predecessors.replace(service.predecessor, "");
        context.standIns.release(service.name);
        undecided.remove(service.name);
        setTimer(service, step.dueAt());
        report(service);
    }

    private void setTimer(ServiceState service, long dueAt) {
        if (dueAt != service.dueAt && dueAt != Step.NEVER) {
            timers.add(new Timer(dueAt, service.name));
        }
        service.dueAt = dueAt;
    }

    private void report(ServiceState service) {
        List<IpAddress> before = service.reportedIps;
        service.reportedIps = service.isHeld() ? service.decidedIps : List.of();
        for (IpAddress ip : before) {
            if (sharersOf(ip).noneMatch(sharer -> sharer.reportedIps.contains(ip))) {
                context.sync.hold(ip, Optional.empty());
            }
        }
        if (service.ownership instanceof Ownership.Held held) {
            service.reportedIps.forEach(ip -> context.sync.hold(ip, Optional.of(held.holding())));
        }
    }

    /** Gossip probes the owner's speaker more often if this one is next in line. */
    private void follow(ServiceState service, String speaker, ServiceSituation situation) {
        service.predecessor = predecessors.replace(service.predecessor, situation.isNextAfter(speaker) ? speaker : "");
        if (situation.isProven(speaker)
                && context.proofs.isBlocked(speaker)
                && !splitBrains.contains(speaker)
                && situation.winsWithoutProofs()) {
            splitBrains.add(speaker);
            Target target = new Target(
                    service.order.ip(), situation.clientInterfaces().iterator().next());
            context.notices.accept(new Notice.SplitBrainAvoided(service.name, target, speaker));
        }
    }

    private Stream<ServiceState> sharersOf(IpAddress ip) {
        return sharers.inOrder(ip).stream().flatMap(name -> Optional.ofNullable(services.get(name)).stream());
    }

    /**
     * Processes the other speakers' reports and all timeouts.
     *
     * @param urgent receives the Services for which clients or another speaker are waiting
     * @param later receives the other Services that have to be evaluated again
     */
    public void conclude(long now, Consumer<String> urgent, Consumer<String> later) {
        context.sync.drainContested(claims::repeat);
        context.sync.drainChangedIps(
                ip -> sharersOf(ip).forEach(service -> (isOwn(service) ? urgent : later).accept(service.name)));
        Set<String> reporters = context.sync.takeChangedNodes();
        forEachInvolving(reporters, later, later);
        boolean pollEnded = context.isolation.conclude(now);
        if (pollEnded || !reporters.isEmpty()) {
            undecided.forEach(urgent);
        }
        if (context.interfaces.conclude(now)) {
            forEachInvolving(Set.of(context.node), urgent, later);
        }
        context.mainLink
                .conclude(context.isolation::mayBeCutOff, context.cluster::isReady, now)
                .ifPresent(transition -> mainLinkChanged(transition, now, urgent));
        boolean wasConnected = context.proofs.side() == Side.CONNECTED;
        if (context.proofs.conclude(context.cluster::isReady, now)) {
            forEachService(later);
        }
        if (wasConnected && context.proofs.side() != Side.CONNECTED) {
            context.notices.accept(new Notice.ClusterNetworkLost());
        }
        boolean hasRecovered = context.interfaces.takeRecovered();
        if (hasRecovered) {
            context.isolation.outageEnded(now);
        }
        // Another speaker may have claimed this node's IPs during its outage, and failed before that ended.
        if (context.proofs.takeReconnected() || hasRecovered || pollEnded && !context.group.hasLive()) {
            claims.repeatAll(false, now);
        }
        splitBrains.removeIf(context.group::isLive);
        forEachInvolving(context.standIns.conclude(now), urgent, later);
        while (!timers.isEmpty() && timers.peek().at <= now) {
            Timer timer = timers.remove();
            ServiceState service = services.get(timer.service);
            if (service != null && service.dueAt == timer.at) {
                service.dueAt = Step.NEVER;
                urgent.accept(timer.service);
            }
        }
    }

    private void mainLinkChanged(MainLinkMonitor.Transition transition, long now, Consumer<String> urgent) {
        forEachService(urgent);
        if (transition == MainLinkMonitor.Transition.RECOVERY) {
            // Gossip has yet to bring the reports of the speakers that have taken over.
            context.isolation.outageEnded(now);
        }
        if (transition != MainLinkMonitor.Transition.OTHER) {
            context.notices.accept(new Notice.MainLinkChanged(
                    context.mainLink.link().name(), transition == MainLinkMonitor.Transition.FAILURE));
        }
    }

    /** Returns the IPs to claim again, because clients may have another node's MAC address for them. */
    public List<IpAddress> takeRepeatedClaims(long now) {
        if (context.sync.isPending() || context.isolation.expectsReturns()) {
            // A report may show that another speaker has a stronger holding.
            return List.of();
        }
        return claims.take(() -> services.values().stream().flatMap(service -> service.reportedIps.stream()), now);
    }

    /** Schedules claims for an IP, if this node announces it. */
    public void defend(IpAddress ip) {
        claims.repeat(ip);
    }

    /**
     * Records that another host has claimed an IP. That takes the place of a report from a speaker that gossip has lost.
     *
     * @param sender the node whose speaker sent the claim, if it is known
     */
    public void claimed(IpAddress ip, Optional<String> sender, long now) {
        sharersOf(ip).filter(ServiceState::isHeld).forEach(service -> {
            service.claimedAt = now;
            service.claimant = sender;
            Optional<String> next = service.ownership instanceof Ownership.Releasing releasing
                    ? Optional.of(releasing.successor())
                    : sender;
            if (next.filter(node -> !context.group.isLive(node)).isPresent() || context.mainLink.hasFailed()) {
                setTimer(service, now);
            }
        });
    }

    /** Returns whether this speaker is waiting for another node to take over the IP. */
    public boolean isReleasing(IpAddress ip) {
        return sharersOf(ip).anyMatch(service -> service.ownership instanceof Ownership.Releasing);
    }

    /** Returns the speakers that have to keep responding to direct messages. */
    Set<String> watched() {
        return watched.inUse();
    }

    /** Returns whether this speaker is still waiting to announce a Service for which it ranks first. */
    boolean hasUndecided() {
        return !undecided.isEmpty();
    }

    /**
     * Passes on every Service that one of the nodes announces or is expected to announce.
     *
     * @param urgent receives those that this node holds or would take over. With a CPU limit, evaluating the rest first
     *     would double the time of a failover
     */
    void forEachInvolving(Set<String> nodes, Consumer<String> urgent, Consumer<String> later) {
        if (!nodes.isEmpty()) {
            services.forEach((name, service) -> {
                if (service.involves(nodes, context.node)) {
                    (isOwn(service) || !service.predecessor.isEmpty() ? urgent : later).accept(name);
                }
            });
        }
    }

    private boolean isOwn(ServiceState service) {
        return service.isHeld() || service.winner.equals(context.node);
    }

    /** Passes on the name of every known Service. */
    void forEachService(Consumer<String> action) {
        services.keySet().forEach(action);
    }

    /** Returns a frame for the anti-spoofing check; empty if no other speaker announces an IP on the interface. */
    public Optional<SpoofCheckFrame> spoofCheck(String interfaceName) {
        return services.values().stream()
                .filter(service -> context.group.isLive(service.receiver) && !isGateway.test(service.order.ip()))
                .flatMap(service ->
                        context
                                .standIns
                                .sample(service.order.ip(), service.receiver, interfaceName, service.allowed)
                                .stream())
                .findFirst();
    }

    /** Returns when {@link #conclude} has work next. */
    long nextDue(long now) {
        long next = Math.min(context.isolation.nextDue(), claims.nextDue(now));
        return Math.min(next, timers.isEmpty() ? Step.NEVER : timers.peek().at);
    }
}
