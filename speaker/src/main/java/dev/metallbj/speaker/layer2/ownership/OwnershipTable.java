package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.Auditor;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.ProbeResult;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Holds the {@link Ownership} state machines of all Services, and delivers claims, probe results and timeouts to them.
 * Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class OwnershipTable {
    /** How long a speaker gets to claim its IPs again after a reconnection. */
    private static final long RECLAIM_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private record Timer(long at, String service) {}

    final Map<String, ServiceState> services = new HashMap<>();
    final SharedAddresses sharers = new SharedAddresses();

    final Auditor auditor;
    final NewerViews newerViews = new NewerViews();

    private final PlanningContext context;
    private final BiFunction<ServiceState, Long, Optional<Situation>> situations;
    private final AuditSamples samples;
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::at));
    private final Set<String> due = new LinkedHashSet<>();

    /** The number of state machines on each interface. Other interfaces are never probed. */
    private final Map<String, Integer> interfacesInUse = new HashMap<>();

    /** The dead speakers that were reported to reply, with their time of death. */
    private final Map<String, Long> splitBrainsReported = new HashMap<>();

    /** @param situations returns a Service's situation at a given time; empty if it is no longer announced */
    OwnershipTable(PlanningContext context, BiFunction<ServiceState, Long, Optional<Situation>> situations) {
        this.context = context;
        this.situations = situations;
        this.samples = new AuditSamples(context.node, services.values());
        this.auditor = new Auditor(context.neighbors, context.prober, samples);
    }

    /** Replaces the Service's state machines. */
    void replace(ServiceState service, List<Ownership> ownerships) {
        if (ownerships.equals(service.ownerships)) {
            return;
        }
        for (Ownership ownership : service.ownerships) {
            interfacesInUse.computeIfPresent(ownership.interfaceName, (_, count) -> count == 1 ? null : count - 1);
            if (!ownerships.contains(ownership)) {
                ownership.close(context.prober);
            }
        }
        service.ownerships = List.copyOf(ownerships);
        ownerships.forEach(ownership -> interfacesInUse.merge(ownership.interfaceName, 1, Integer::sum));
        samples.invalidate();
    }

    /** Returns the Service that decides where an IP is announced: the first one that shares it and has a winner. */
    ServiceState decider(ServiceState service, IpAddress ip) {
        for (String name : context.elections.rules().firstServiceDecides() ? sharers.inOrder(ip) : List.<String>of()) {
            ServiceState sharer = services.get(name);
            if (sharer != null && (sharer.equals(service) || !sharer.winner.isEmpty())) {
                return sharer;
            }
        }
        return service;
    }

    /** Steps the Service's state machines. */
    void step(ServiceState service, Situation situation) {
        long next = Ownership.NEVER;
        for (Ownership ownership : service.ownerships) {
            next = Math.min(next, ownership.step(situation));
        }
        if (next != service.dueAt && next != Ownership.NEVER) {
            timers.add(new Timer(next, service.name));
        }
        service.dueAt = next;
        samples.invalidate();
    }

    /**
     * Delivers a claim or reply.
     *
     * @param node the speaker that sent it
     * @param named the node whose MAC address it names, which differs during a stand-in
     */
    public void heard(String node, String named, Claim claim, long now) {
        Target target = new Target(claim.ip(), claim.interfaceName());
        context.prober.heard(node, claim.source(), target, claim.form().isGratuitous(), now);
        if (context.neighbors.isSilent(node, claim.interfaceName())) {
            // Until the node replies, its claim only misleads clients.
            context.defenses.add(claim.ip());
            return;
        }
        if (claim.ip().equals(LivenessProbe.TARGET) && claim.form().isGratuitous()) {
            resynchronize(node, claim.interfaceName(), now);
        }
        for (String name : sharers.inOrder(claim.ip())) {
            ServiceState service = services.get(name);
            if (service != null) {
                heard(service, node, named, claim, now);
            }
        }
    }

    private void heard(ServiceState service, String node, String named, Claim claim, long now) {
        boolean gratuitous = claim.form().isGratuitous();
        List<Ownership> ownerships = service.ownerships(claim.ip());
        Optional<Situation> situation = service.isHeld() ? situations.apply(service, now) : Optional.empty();
        for (Ownership ownership : ownerships) {
            if (!ownership.interfaceName.equals(claim.interfaceName())) {
                continue;
            }
            if (ownership.isHeld()) {
                if (node.equals(ownership.owner())) {
                    context.standIns.returned(node);
                }
                situation.ifPresent(current -> ownership.heardWhileHeld(current, node, named, gratuitous));
                due.add(service.name);
            } else {
                if (gratuitous && (ownership.state() == Ownership.State.WAITING || !node.equals(ownership.replier()))) {
                    context.neighbors.tookIp(node, claim.interfaceName(), now);
                }
                if (gratuitous
                        && !node.equals(service.winner)
                        && ownership.replier().equals(service.winner)) {
                    auditor.expedite(service.winner, claim.interfaceName(), now);
                }
                heardWhileIdle(service, ownership, node, named, gratuitous, now);
                reportSplitBrain(service, ownership, node);
            }
            if (ownership.isHeld() || !node.equals(ownership.replier()) || !context.neighbors.isLive(node)) {
                continue;
            }
            // Interfaces on which the node has never been heard, such as a local bridge, follow this one.
            for (Ownership other : ownerships) {
                // Where other speakers are heard, an owner needs to hear its successor, unless it is releasing.
                if (context.neighbors.mac(node, other.interfaceName).isPresent()
                        || other.state() == Ownership.State.ANNOUNCING
                                && context.neighbors.hasHeardAnySpeaker(other.interfaceName)) {
                    continue;
                }
                if (other.isHeld()) {
                    situation.ifPresent(
                            current -> other.yieldTo(current, node, ownership.owner(), "see " + claim.interfaceName()));
                    due.add(service.name);
                } else {
                    heardWhileIdle(service, other, node, named, true, now);
                }
            }
        }
    }

    private void heardWhileIdle(
            ServiceState service, Ownership ownership, String node, String named, boolean gratuitous, long now) {
        if (ownership.heard(node, named, named.equals(context.node), gratuitous, now)) {
            due.add(service.name);
        }
    }

    private void reportSplitBrain(ServiceState service, Ownership ownership, String node) {
        Long diedAt = context.neighbors.statusSince(node);
        // Until this speaker has tried to join, all others count as dead.
        if (context.neighbors.status(node) == Status.DEAD
                && context.mayTakeOver
                && service.winner.equals(context.node)
                && node.equals(ownership.replier())
                && !diedAt.equals(splitBrainsReported.put(node, diedAt))) {
            context.notices.accept(new Notice.SplitBrainAvoided(service.name, ownership.target(), node));
        }
    }

    /** Records that a host that is not a speaker uses an IP that must then not be announced. */
    public void occupied(IpAddress ip) {
        forEach(ip, (service, ownership) -> {
            ownership.occupied();
            due.add(service.name);
        });
    }

    /** Delivers the probe results and timeouts. Returns the Services that have to be evaluated again. */
    public Set<String> conclude(long now) {
        for (ProbeResult result : context.prober.conclude(now)) {
            switch (result) {
                case ProbeResult.IpSilent(String node, Target target) -> silent(node, target, now);
                case ProbeResult.NodeSilent(String node, String _) -> forEachInvolving(Set.of(node), due::add);
                case ProbeResult.Reconnected(String node, String interfaceName) -> {
                    resynchronize(node, interfaceName, now);
                    context.requestClaims(node, interfaceName);
                }
                case ProbeResult.PathChanged(String interfaceName, List<String> silentNodes) -> {
                    context.notices.accept(new Notice.PathChanged(interfaceName, silentNodes));
                    forEachInvolving(Set.of(context.node), due::add);
                }
            }
        }
        forEachInvolving(context.standIns.conclude(now), due::add);
        newerViews.conclude(context.cluster.revision(), now).forEach(node -> recheck(node, _ -> true, now));
        while (!timers.isEmpty() && timers.peek().at <= now) {
            Timer timer = timers.remove();
            ServiceState service = services.get(timer.service);
            if (service != null && service.dueAt == timer.at) {
                service.dueAt = Ownership.NEVER;
                due.add(timer.service);
            }
        }
        Set<String> taken = due.isEmpty() ? Set.of() : new LinkedHashSet<>(due);
        due.clear();
        return taken;
    }

    private void silent(String node, Target target, long now) {
        forEach(target.ip(), (service, ownership) -> {
            if (ownership.interfaceName.equals(target.interfaceName())
                    && situations
                            .apply(service, now)
                            .filter(current -> ownership.silent(current, node))
                            .isPresent()) {
                due.add(service.name);
            }
        });
    }

    /** While two speakers were out of touch, both or neither may have announced an IP. */
    private void resynchronize(String node, String interfaceName, long now) {
        recheck(node, interfaceName::equals, now + RECLAIM_TIMEOUT);
        forEach((service, ownership) -> {
            if (ownership.isHeld() && ownership.interfaceName.equals(interfaceName)) {
                context.defenses.add(ownership.ip);
                due.add(service.name);
                probeBetterNodes(service, ownership, node, now);
            }
        });
    }

    /** Claims alone may not end a duplicate in time: they can be lost, and a releasing speaker sends none. */
    private void probeBetterNodes(ServiceState service, Ownership ownership, String reconnected, long now) {
        situations.apply(service, now).ifPresent(situation -> {
            for (String node : List.of(reconnected, service.winner)) {
                boolean isHeard =
                        context.neighbors.mac(node, ownership.interfaceName).isPresent();
                if (isHeard && situation.isOutrankedBy(node)) {
                    context.prober.probe(node, ownership.target(), ProbeRateLimiter.Purpose.HAND_OVER);
                }
            }
        });
    }

    /** Probes the node at the given time for the IPs that it is believed to announce on the matching interfaces. */
    private void recheck(String node, Predicate<String> interfaces, long at) {
        forEach((service, ownership) -> {
            if (ownership.replier().equals(node) && interfaces.test(ownership.interfaceName)) {
                ownership.recheck(at);
                due.add(service.name);
            }
        });
    }

    void evaluateAgain(Set<String> nodes) {
        forEachInvolving(nodes, due::add);
    }

    /** Starts the audits that are due. Call it after the Services have been evaluated. */
    public void audit(long now) {
        boolean hasUnknownSpeakers = !context.group.peers().keySet().containsAll(context.speakerNodes);
        boolean enabled = context.mayTakeOver && !context.leaving && context.group.phase() != GroupSnapshot.Phase.OFF;
        auditor.tick(
                enabled ? interfacesInUse.keySet() : Set.of(),
                context.elections.rules().keepsTakenOverIps(),
                hasUnknownSpeakers,
                now);
    }

    /** Returns the IPs to claim again because another speaker claims them. */
    public List<IpAddress> takeDefenses() {
        List<IpAddress> taken = List.copyOf(context.defenses);
        context.defenses.clear();
        return taken;
    }

    /** Returns the unicast claims with which this speaker asks others to claim their IPs again. */
    public List<ProbeRequest> takeClaimRequests() {
        List<ProbeRequest> taken = List.copyOf(context.claimRequests);
        context.claimRequests.clear();
        return taken;
    }

    /** Returns whether this speaker is still checking who announces an IP for which it ranks first. */
    public boolean isDiscovering() {
        return services.values().stream()
                .flatMap(service -> service.ownerships.stream())
                .anyMatch(ownership -> ownership.replier().equals(Ownership.UNKNOWN));
    }

    /** Passes on every Service that one of the nodes announces or is expected to announce. */
    public void forEachInvolving(Set<String> nodes, Consumer<String> action) {
        if (!nodes.isEmpty()) {
            services.forEach((name, service) -> {
                if (service.involves(nodes)) {
                    action.accept(name);
                }
            });
        }
    }

    /** Returns whether any Service has the IP. */
    public boolean isServiceIp(IpAddress ip) {
        return !sharers.inOrder(ip).isEmpty();
    }

    /** Passes on the name of every known Service. */
    public void forEachService(Consumer<String> action) {
        services.keySet().forEach(action);
    }

    private void forEach(BiConsumer<ServiceState, Ownership> action) {
        services.values().forEach(service -> service.ownerships.forEach(each -> action.accept(service, each)));
    }

    private void forEach(IpAddress ip, BiConsumer<ServiceState, Ownership> action) {
        for (String name : sharers.inOrder(ip)) {
            ServiceState service = services.get(name);
            if (service != null) {
                service.ownerships(ip).forEach(ownership -> action.accept(service, ownership));
            }
        }
    }

    /** Returns when {@link #conclude} or {@link #audit} has work next. */
    public long nextDue(long now) {
        long next = Math.min(auditor.nextDue(), Math.min(context.prober.nextDue(now), context.standIns.nextDue(now)));
        next = context.elections.rules().standsIn() ? Math.min(next, context.standIns.nextSpoofCheck()) : next;
        next = Math.min(next, newerViews.nextDue());
        return timers.isEmpty() ? next : Math.min(next, timers.peek().at);
    }
}
