package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Announce;
import dev.metallbj.speaker.layer2.plan.Coverage;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.standin.StandIn;
import dev.metallbj.speaker.layer2.standin.StandIns;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Evaluates one Service at a time: it ranks the nodes, steps the Service's {@link Ownership} state machines, and
 * returns a plan. Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class AnnouncementPlanner {

    private final String node;
    private final PlanningContext context;
    private final Elections elections;
    private final OwnershipTable table;
    private final NodeSegmentLocator segments;
    private final PlanBuilder plans;
    private final ForeignHosts foreign;
    private final UnannouncedServices unannounced;
    private final NewEndpointDelay newEndpoints = new NewEndpointDelay();
    private final NodeAddressPrecedence servicesFirst;

    private NodeSnapshot nodes = new NodeSnapshot(List.of(), Members.EVERY_NODE, false, RuleSet.CLASSIC);
    private Set<String> watched = Set.of();
    private boolean watchedChanged;
    private boolean started;

    /**
     * @param standIn how long to stand in for a speaker whose node is up; zero turns the feature off
     * @param notices receives what is worth a log line, an Event or a metric
     */
    public AnnouncementPlanner(
            String node,
            ClusterView cluster,
            Neighbors neighbors,
            Prober prober,
            ForeignHosts foreign,
            Duration standIn,
            Consumer<Notice> notices) {
        this.node = node;
        this.segments = new NodeSegmentLocator(cluster, neighbors, this::services);
        this.context = new PlanningContext(
                node, cluster, neighbors, prober, new StandIns(standIn, segments, neighbors), notices);
        this.elections = context.elections;
        this.table = new OwnershipTable(context, this::situation);
        this.plans = new PlanBuilder(context, table, foreign);
        this.foreign = foreign;
        this.unannounced = new UnannouncedServices(node, notices);
        this.servicesFirst = new NodeAddressPrecedence(table.sharers);
    }

    private Collection<ServiceState> services() {
        return table.services.values();
    }

    /** Uses these nodes and members from the next evaluation on. */
    public void follow(NodeSnapshot current, GroupSnapshot group) {
        nodes = current;
        servicesFirst.follow(current.addressesOfNodes(), group);
        elections.follow(current.withServicesFirst(servicesFirst.all()));
        segments.follow(current);
        context.follow(group);
        unannounced.follow(group, current.members());
        foreign.setEnabled(current.rules().wireCheck() && group.phase() != GroupSnapshot.Phase.OFF);
    }

    /**
     * Applies the current group and interfaces. Call it at the start of each loop iteration.
     *
     * @param mayTakeOver false while this speaker is joining the group
     */
    public void follow(GroupSnapshot group, OpenInterfaces open, boolean mayTakeOver, long now) {
        if (mayTakeOver != context.mayTakeOver) {
            context.prober.restart();
        }
        context.mayTakeOver = mayTakeOver;
        GroupSnapshot before = context.group;
        if (!group.equals(before) || !open.equals(context.open)) {
            if (started && !context.open.names().containsAll(open.names())) {
                plans.linkRecovered(now);
            }
            context.open = open;
            Set<String> behind =
                    context.group.live().stream().filter(context::hasOlderView).collect(Collectors.toSet());
            context.neighbors.follow(group);
            context.follow(group);
            behind.removeIf(context::hasOlderView);
            table.evaluateAgain(behind);
            table.newerViews.follow(before, group, context.cluster.revision(), now);
            segments.follow(group, open);
            context.standIns.follow(before, group, segments.links(), watched, now);
        }
    }

    /** Records that every Service has been evaluated once. A Service that appears later has no previous owner. */
    public void started() {
        started = true;
    }

    /** Restarts all probes, after this process was paused. */
    public void resumed(long now) {
        context.prober.restart();
        context.standIns.restart(now);
    }

    /**
     * Hands over all IPs from the next evaluation on.
     *
     * @param isReplaced whether another speaker will follow on this node, so that the others should stand in
     */
    public void leave(boolean isReplaced) {
        context.leaving = true;
        context.replaced = isReplaced;
    }

    /** Returns whether this node keeps its Services while its speaker is replaced. */
    public boolean isReplaced() {
        return context.replaced;
    }

    public OwnershipTable ownerships() {
        return table;
    }

    public StandIns standIns() {
        return context.standIns;
    }

    public RuleSet rules() {
        return elections.rules();
    }

    /** Returns what this speaker gossips about its takeovers. */
    public MemberMeta.Takeovers takeovers() {
        context.confirmReleases();
        return new MemberMeta.Takeovers(plans.hasTakenOverIps(), context.viewRevision, context.releaseRevision);
    }

    /** Returns the digests of the Node addresses that a Service had first. */
    public Set<Integer> servicesFirst() {
        return servicesFirst.known();
    }

    /** Returns the speakers from which this one would take over an IP, if they may have changed since the last call. */
    public Optional<Set<String>> takeSuccessions() {
        if (!watchedChanged) {
            return Optional.empty();
        }
        watchedChanged = false;
        watched = services().stream()
                .map(service -> service.watched)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        table.auditor.watch(watched);
        return Optional.of(watched);
    }

    /**
     * Discards a Service that no longer has an IP.
     *
     * @param again receives the other Services that have to be evaluated again as a result
     */
    public void forget(String name, Consumer<String> again) {
        ServiceState service = table.services.remove(name);
        table.sharers.remove(name).forEach(again);
        followNodeAddresses();
        unannounced.close(name);
        if (service != null) {
            table.replace(service, List.of());
            context.standIns.release(name, Ownership.NO_NODE);
            newEndpoints.forget(name);
            plans.release(name);
            watchedChanged |= !service.watched.isEmpty();
        }
    }

    /**
     * Evaluates a Service.
     *
     * @param name the Service's namespace/name
     * @param current what this node replies for now
     * @param again receives the other Services that have to be evaluated again as a result
     */
    public AnnouncementPlan plan(String name, ServiceView latest, Coverage current, long now, Consumer<String> again) {
        ServiceView view = settled(name, latest, now);
        ServiceState service = table.services.computeIfAbsent(name, _ -> elections.newState(name, view));
        List<IpAddress> previousIps = service.placedIps;
        elections.prepare(service, view);
        table.sharers.put(name, view.ips()).forEach(again);
        servicesFirst.follow(view.ips());
        followNodeAddresses();

        Situation situation = new Situation(context, service, view, now);
        String previousWinner = service.winner;
        service.winner = situation.decision().winnerIfAny().orElse(Ownership.NO_NODE);
        service.isCandidate = situation.ranking().contains(node);
        if (!view.home().equals(service.home)) {
            service.homeRequested = !previousIps.isEmpty()
                    && view.home()
                            .filter(home -> home.name().equals(service.winner))
                            .isPresent();
            service.home = view.home();
        }
        Interfaces allowed = elections.interfaces(service, view, node);
        allowed = service.isCandidate || current.ips().isEmpty() ? allowed : current.interfaces();

        boolean isElected = !(situation.decision() instanceof Decision.Unannounced);
        boolean lacksCandidate = situation.decision() instanceof Decision.Unannounced failed
                && failed.reason() == Decision.Reason.NO_CANDIDATE;
        boolean announceable = isElected || lacksCandidate && !context.mayTakeOver;
        // While this speaker finds no candidate, a node that it cannot reach may still announce the Service.
        List<IpAddress> knownIps = service.wasAnnounceable ? previousIps : List.of();
        service.wasAnnounceable = isElected || lacksCandidate;
        if (lacksCandidate && context.mayTakeOver && service.isHeld()) {
            situation.gossipRevision(); // A speaker with an older view may still be a candidate.
        }
        table.replace(
                service, announceable ? ownerships(service, situation, view, allowed, current, knownIps) : List.of());
        if (context.mayTakeOver) {
            table.step(service, situation);
            context.standIns.release(name, situation.requestedStandIn());
            reportIfUnannounced(service, view, situation.decision(), now);
        }
        AnnouncementPlan plan = plans.build(service, situation, view, allowed, current);
        service.homeRequested &= !context.mayTakeOver;
        updateWatched(service, situation);
        Coverage planned = plan instanceof Announce announce ? announce.coverage() : Coverage.NOTHING;
        if (!service.winner.equals(previousWinner) || !planned.equals(current)) {
            table.sharers.of(name).forEach(again);
        }
        return plan;
    }

    private ServiceView settled(String name, ServiceView view, long now) {
        // Called under every rule set, because it also ends the delays that began under a newer one.
        ServiceView settled = newEndpoints.settled(name, view, now);
        return elections.rules().readyEndpointsFirst() ? settled : view;
    }

    private Optional<Situation> situation(ServiceState service, long now) {
        if (context.cluster.service(service.name) instanceof ClusterView.Lookup.Present(ServiceView view)
                && view.ips().equals(service.placedIps)) {
            return Optional.of(new Situation(context, service, settled(service.name, view, now), now));
        }
        return Optional.empty();
    }

    /**
     * Returns one state machine for each IP and usable interface, and reuses the existing ones.
     *
     * @param knownIps the IPs that another node may already announce
     */
    private List<Ownership> ownerships(
            ServiceState service,
            Situation situation,
            ServiceView view,
            Interfaces allowed,
            Coverage current,
            List<IpAddress> knownIps) {
        List<Ownership> ownerships = new ArrayList<>(service.ownerships.size());
        for (IpAddress ip : new LinkedHashSet<>(view.ips())) {
            if (!table.decider(service, ip).equals(service) || elections.isOfAnotherNode(ip, node)) {
                continue;
            }
            List<Ownership> existing = service.ownerships(ip);
            for (String interfaceName : context.open.names(ip.family(), allowed)) {
                ownerships.add(existing.stream()
                        .filter(ownership -> ownership.interfaceName.equals(interfaceName))
                        .findFirst()
                        .orElseGet(() -> {
                            boolean isNew = started
                                    && !knownIps.contains(ip)
                                    && table.sharers.inOrder(ip).size() == 1;
                            Ownership created = new Ownership(
                                    ip,
                                    interfaceName,
                                    isNew ? situation.ownerOfNewIp(interfaceName) : Ownership.UNKNOWN);
                            if (existing.isEmpty() && current.of(ip).contains(interfaceName)) {
                                created.inherit(
                                        situation,
                                        current.standIn().map(StandIn::node).orElse(node));
                            }
                            return created;
                        }));
            }
        }
        return ownerships;
    }

    /** Gossip probes a speaker more often if this one is next in line for one of its IPs. */
    private void updateWatched(ServiceState service, Situation situation) {
        String replier = service.ownerships.isEmpty()
                ? Ownership.NO_NODE
                : service.ownerships.getFirst().replier();
        boolean isNext = situation.ranking().stream()
                .filter(candidate -> !candidate.equals(replier))
                .findFirst()
                .map(node::equals)
                .orElse(service.isCandidate);
        String speaker =
                isNext && !replier.equals(node) && !replier.equals(Ownership.UNKNOWN) ? replier : Ownership.NO_NODE;
        watchedChanged |= !speaker.equals(service.watched);
        service.watched = speaker;
    }

    private void reportIfUnannounced(ServiceState service, ServiceView view, Decision decision, long now) {
        if (decision instanceof Decision.Unannounced failed
                && failed.reason() == Decision.Reason.NO_MATCHING_ADVERTISEMENT
                && service.placement
                        .filter(each -> context.cluster.isAnnouncedOtherwise(each.pool()))
                        .isPresent()) {
            unannounced.close(service.name);
        } else if (!context.leaving) {
            unannounced.decided(service.name, view, service, decision, now);
        }
    }

    /** A Node's address that a Service had first becomes the Node's again once the Service gives it up. */
    private void followNodeAddresses() {
        if (servicesFirst.removeStale()) {
            elections.follow(nodes.withServicesFirst(servicesFirst.all()));
        }
    }

    /** Processes timeouts, and starts the audits that are due. */
    public void tick(long now, Consumer<String> again) {
        unannounced.tick(now, context.mayTakeOver && !context.leaving, again);
        newEndpoints.tick(now, again);
        table.audit(now);
    }

    /** Returns when this class has work next. */
    public long nextDue(long now) {
        return Math.min(table.nextDue(now), Math.min(unannounced.nextDue(), newEndpoints.nextDue()));
    }
}
