package dev.metallbj.speaker.announce.decide;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Announce;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.HandOver;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Manner;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Unable;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Withdraw;
import dev.metallbj.speaker.announce.decide.Origin.Cause;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Peer;
import dev.metallbj.speaker.gossip.Group.Status;
import dev.metallbj.speaker.inquiry.Inquiries;
import dev.metallbj.speaker.link.Link;
import dev.metallbj.speaker.standin.AbsentNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides about one Service at a time. Its addresses are this node's when the election says so, one of the interfaces is open, and this speaker may
 * take over. Owned by the announcer's loop thread.
 */
public final class AnnouncementPlanner {
    private final String node;
    private final ClusterView cluster;
    private final Consumer<Notice> notices;
    private final Elections elections;
    private final HomeRules homes;
    private final NewEndpoints newEndpoints = new NewEndpoints();
    private final Standby standby;
    private final Deputies deputies;
    private final AbsentNodes absent;
    private final NodePlaces places;
    private final ForeignHosts foreign;
    private final UnannouncedServices unannounced;
    private final Map<String, ServiceState> states = new HashMap<>();
    private final SharedAddresses sharers = new SharedAddresses();
    private final ServicesFirst servicesFirst = new ServicesFirst(sharers);
    private NodeSnapshot nodes = new NodeSnapshot(List.of(), Members.EVERY_NODE, false, RuleSet.CLASSIC);
    private Group group = Group.OFF;
    private OpenInterfaces open = OpenInterfaces.NONE;
    private boolean mayTakeOver = true;
    private boolean leaving;
    private boolean replaced;
    private boolean successionsChanged;

    /**
     * Nothing is known yet.
     *
     * @param standIn how long the speaker of a node that lives is stood in for; zero = never
     * @param notices gets what is worth telling, before the plan that it belongs to
     */
    public AnnouncementPlanner(
            String node,
            ClusterView cluster,
            Inquiries inquiries,
            ForeignHosts foreign,
            Duration standIn,
            Consumer<Notice> notices) {
        this.node = node;
        this.cluster = cluster;
        this.notices = notices;
        this.elections = new Elections(cluster);
        this.homes = new HomeRules(node, cluster, inquiries, elections);
        this.standby = new Standby(node, inquiries, elections, notices);
        this.places = new NodePlaces(states, nodes);
        this.absent = new AbsentNodes(node, standIn, places);
        this.deputies = new Deputies(absent, inquiries, elections);
        this.foreign = foreign;
        this.unannounced = new UnannouncedServices(node, notices);
    }

    /** Who may be elected, from the next decision on, and the group of that moment. */
    public void follow(NodeSnapshot present, Group of) {
        servicesFirst.follow(present.addressesOfNodes(), of);
        elections.follow(present.withServicesFirst(servicesFirst.all()));
        homes.follow(of);
        homes.nodesChanged();
        nodes = present;
        group = of;
        places.follow(present, of);
        absent.nodesChanged();
        unannounced.follow(of, present.members());
    }

    /**
     * What this node can do, from the next decision on.
     *
     * @param may whether addresses may be taken over; while not, nothing moves to this node or away from it, except by a claim
     */
    public void follow(OpenInterfaces present, boolean may) {
        open = present;
        places.follow(present);
        mayTakeOver = may;
    }

    /**
     * From the next decision on this node hands over what it has.
     *
     * @param isReplaced whether another speaker follows on this node: then the others answer in its name
     */
    public void leave(boolean isReplaced) {
        leaving = true;
        replaced = isReplaced;
    }

    /** All interfaces on which addresses can be answered for, of whatever family. */
    public Set<Link> links() {
        return places.links();
    }

    /** The nodes that live without a speaker. */
    public AbsentNodes absent() {
        return absent;
    }

    public HomeRules homes() {
        return homes;
    }

    public boolean mayTakeOver() {
        return mayTakeOver;
    }

    /** The rules of the last decision. */
    public RuleSet rules() {
        return elections.rules();
    }

    /** Whether gossip holds the speaker of another node for live. */
    public boolean isLive(String other) {
        Peer peer = group.peers().get(other);
        return peer != null && peer.isLive();
    }

    /** Addresses of Nodes that Services had before, as this speaker knows it: the digests that the others are told. */
    public Set<Integer> servicesFirst() {
        return servicesFirst.known();
    }

    /** Every Service that was decided and is not gone. */
    public void forEachKnown(Consumer<String> reader) {
        states.keySet().forEach(reader);
    }

    /** Every Service whose owner was one of these nodes when it was decided. */
    public void forEachOwnedBy(Set<String> nodes, Consumer<String> reader) {
        if (nodes.isEmpty()) {
            return;
        }
        states.forEach((service, known) -> {
            if (nodes.contains(known.winner)) {
                reader.accept(service);
            }
        });
    }

    /** See {@link HomeRules#settles}. */
    public OptionalLong settles() {
        return homes.settles(states.size());
    }

    /** Gossip begins to miss a node: some of its addresses of which this node is the successor are asked for. */
    public void sample(String missed, long now) {
        List<String> services = new ArrayList<>();
        states.forEach((service, known) -> {
            if (known.winner.equals(missed) && known.successor.equals(node)) {
                services.add(service);
            }
        });
        standby.sample(missed, services, states, cluster, open, now);
        if (!services.isEmpty() && elections.rules().standsIn()) {
            absent.expect(missed, now);
        }
    }

    /** The nodes from which this one would take over something; empty optional when that cannot have changed since the last call. */
    public Optional<Set<String>> takeSuccessions() {
        if (!successionsChanged) {
            return Optional.empty();
        }
        successionsChanged = false;
        Set<String> nodes = new HashSet<>();
        for (ServiceState known : states.values()) {
            if (known.successor.equals(node)) {
                nodes.add(known.winner);
            }
        }
        return Optional.of(nodes);
    }

    /**
     * The Service has no address any more.
     *
     * @param again gets the names of other Services that have to be decided anew because of this one
     */
    public void forget(String service, long now, Consumer<String> again) {
        ServiceState known = states.remove(service);
        sharers.remove(service).forEach(again);
        followAddresses();
        unannounced.close(service);
        if (known != null) {
            standby.release(service, now);
            deputies.release(service);
            foreign.release(service);
            homes.forget(service);
            newEndpoints.forget(service);
            successionsChanged |= !known.successor.isEmpty();
        }
    }

    /**
     * Decides about the Service as it is now.
     *
     * @param service namespace/name
     * @param again as in {@link #forget}
     */
    public AnnouncementPlan plan(
            String service, ServiceView present, Coverage current, long now, Consumer<String> again) {
        ServiceView view =
                elections.rules().readyEndpointsFirst() ? newEndpoints.settled(service, present, now) : present;
        ServiceState known = states.computeIfAbsent(service, _ -> elections.newState(view));
        elections.prepare(known, view);
        sharers.put(service, view.ips()).forEach(again);
        servicesFirst.follow(view.ips());
        followAddresses();
        if (!current.ips().isEmpty() && current.standIn().isEmpty()) {
            known.origin = Origin.HERE; // how it came was said
        }
        Optional<HomeNode> homeBefore = known.home;
        Decision decision = homes.decide(service, known, view, now);
        if (!mayTakeOver) {
            return keep(current, decision);
        }
        Optional<Deputies.Deputy> deputy =
                deputies.find(known, view, decision, replaced ? Optional.of(node) : Optional.empty(), now);
        if (deputy.isPresent()) {
            return inAnotherName(service, view, known, current, deputy.get(), now, again);
        }
        deputies.release(service);
        Map<IpAddress, Interfaces> limits = Map.of();
        if (decision instanceof Decision.Announce ours && ours.winner().equals(node)) {
            Optional<Standby.Share> share = standby.share(service, view, known, current, ours, open, now);
            limits = share.map(Standby.Share::limits).orElse(limits);
            decision = share.filter(Standby.Share::isNothing)
                    .<Decision>map(Standby.Share::wider)
                    .orElse(decision);
        } else {
            standby.release(service, now);
            foreign.release(service);
        }
        known.isNew = decision.winnerIfAny().equals(Optional.of(node)) && (known.isNew || known.leader.isEmpty());
        long failover = noteLeader(service, view, known, homeBefore, decision, now);
        if (noteRanking(known, decision)) {
            sharers.of(service).forEach(again);
        }
        if (decision instanceof Decision.Nobody nobody
                && nobody.reason() == Decision.Reason.NO_MATCHING_ADVERTISEMENT
                && known.placement
                        .filter(one -> cluster.isAnnouncedOtherwise(one.pool()))
                        .isPresent()) {
            unannounced.close(service);
        } else if (!leaving) {
            unannounced.decided(service, view, known, decision, now);
        }
        return switch (decision) {
            case Decision.Announce ours
            when ours.winner().equals(node) -> announce(service, view, known, ours, limits, now, failover);
            case Decision.Announce other -> handOver(view, current, other.winner());
            case Decision.Nobody nobody -> new Withdraw(nobody.reason().toString());
        };
    }

    private AnnouncementPlan inAnotherName(
            String service,
            ServiceView view,
            ServiceState known,
            Coverage current,
            Deputies.Deputy deputy,
            long now,
            Consumer<String> again) {
        standby.release(service, now);
        foreign.release(service);
        unannounced.close(service);
        String answering = deputy.answering().winner();
        boolean isOurs = answering.equals(node);
        known.isNew = false;
        known.leader = deputy.owner();
        // Whoever answers watches the owner, and the next one watches him.
        String watched = isOurs ? deputy.owner() : answering;
        String successor = isOurs ? node : deputy.answering().successor().orElse("");
        if (noteRanking(known, watched, successor)) {
            sharers.of(service).forEach(again);
        }
        if (!isOurs) {
            deputies.release(service);
            return handOver(view, current, answering);
        }
        List<IpAddress> ips = new ArrayList<>(new LinkedHashSet<>(view.ips()));
        ips.removeIf(ip -> !isOwnedBy(deputy.owner(), service, ip)
                || !open.hasAny(ip.family(), deputy.answering().interfaces()));
        return deputies.plan(service, deputy, List.copyOf(ips), current, open, group, now);
    }

    /** An address that was a Service's before it was a Node's, and is given to another Service later, is the Node's then. */
    private void followAddresses() {
        if (servicesFirst.dropOld()) {
            elections.follow(nodes.withServicesFirst(servicesFirst.all()));
        }
    }

    /** What time alone brings. */
    public void tick(long now, Consumer<String> again) {
        unannounced.tick(now, mayTakeOver && !leaving, again);
        homes.tick(now, again);
        newEndpoints.tick(now, again);
    }

    /** When {@link #tick} has something to do next. */
    public long nextDue() {
        return Math.min(unannounced.nextDue(), Math.min(homes.nextDue(), newEndpoints.nextDue()));
    }

    // It goes on with what it has, unless there is nothing to serve.
    private AnnouncementPlan keep(Coverage current, Decision decision) {
        if (decision instanceof Decision.Nobody nobody && nobody.reason() != Decision.Reason.NO_CANDIDATE) {
            return new Withdraw(nobody.reason().toString());
        }
        return current.ips().isEmpty() || canAnswer(current) ? AnnouncementPlan.KEEP : new Withdraw("noInterface");
    }

    /** Returns how many nanoseconds ago the last owner gave its last sign of life, if it is dead and this node takes over. */
    private long noteLeader(
            String service,
            ServiceView view,
            ServiceState known,
            Optional<HomeNode> homeBefore,
            Decision decision,
            long now) {
        String winner = decision.winnerIfAny().orElse("");
        if (winner.isEmpty() || winner.equals(known.leader)) {
            return Announce.NO_FAILOVER;
        }
        String before = known.leader;
        known.leader = winner;
        known.previous = before;
        boolean isOurs = winner.equals(node);
        known.tookOver = isOurs && !before.isEmpty();
        if (before.isEmpty() || !isOurs && !before.equals(node)) {
            return Announce.NO_FAILOVER;
        }
        notices.accept(new Notice.LeaderChanged(service, view.rankingIp(), before, winner));
        Peer peer = group.peers().get(before);
        if (!isOurs || peer == null || peer.status() != Status.DEAD) {
            known.origin = new Origin(before, cause(before, known, homeBefore), 0);
            return Announce.NO_FAILOVER;
        }
        long silent = Math.max(0, now - absent.heardAt(before, peer.heardAt()));
        known.origin = new Origin(before, Cause.FAILOVER, silent);
        notices.accept(new Notice.Failover(service, view.rankingIp(), before, silent));
        return silent;
    }

    /** Why a Service comes to this node from one that is not dead. */
    private Cause cause(String before, ServiceState known, Optional<HomeNode> homeBefore) {
        Peer peer = group.peers().get(before);
        boolean isGone = peer == null || !peer.isLive();
        if (isGone || nodes.node(before).filter(one -> !one.unschedulable()).isEmpty()) {
            return Cause.DRAIN;
        }
        if (known.home.filter(home -> home.name().equals(node)).isEmpty()) {
            return Cause.RULES;
        }
        return known.home.equals(homeBefore) ? Cause.RETURN : Cause.ASKED;
    }

    /** Returns whether the winner changed. */
    private boolean noteRanking(ServiceState known, Decision decision) {
        String winner = decision.winnerIfAny().orElse("");
        String successor = decision instanceof Decision.Announce announce
                ? announce.successor().orElse("")
                : "";
        return noteRanking(known, winner, successor);
    }

    private boolean noteRanking(ServiceState known, String winner, String successor) {
        boolean newWinner = !winner.equals(known.winner);
        successionsChanged |= newWinner || !successor.equals(known.successor);
        known.winner = winner;
        known.successor = successor;
        return newWinner;
    }

    private AnnouncementPlan announce(
            String service,
            ServiceView view,
            ServiceState known,
            Decision.Announce decision,
            Map<IpAddress, Interfaces> limits,
            long now,
            long failoverNanos) {
        Interfaces interfaces = decision.interfaces();
        List<IpAddress> ips = new ArrayList<>(view.ips().size());
        List<IpAddress> unanswerable = new ArrayList<>();
        for (IpAddress ip : view.ips()) {
            List<IpAddress> some = open.hasAny(ip.family(), interfaces) ? ips : unanswerable;
            if (!some.contains(ip)) {
                some.add(ip);
            }
        }
        if (ips.isEmpty()) {
            return new Unable(List.copyOf(unanswerable), interfaces);
        }
        // Only what can be answered is announced: the series and log lines say what is true.
        ips.removeIf(ip -> !isOwnedBy(node, service, ip)
                || elections.isOfAnotherNode(ip, node)
                || Interfaces.NONE.equals(limits.get(ip)));
        boolean refused = ips.removeIf(ip -> !foreign.admits(ip, service, known.isNew, open, interfaces, now));
        if (refused && ips.isEmpty()) {
            return new Withdraw("addressConflict");
        }
        // Under Local an owner without an endpoint stops without waiting for a claim.
        boolean fromLiveNode =
                failoverNanos == Announce.NO_FAILOVER && group.hasLive() && view.canServeFrom(known.previous);
        return new Announce(
                new Coverage(List.copyOf(ips), interfaces, limits),
                List.copyOf(unanswerable),
                decision.pool(),
                known.tookOver,
                fromLiveNode,
                known.origin,
                failoverNanos);
    }

    private AnnouncementPlan handOver(ServiceView view, Coverage current, String winner) {
        if (current.ips().isEmpty()) {
            return AnnouncementPlan.NOTHING;
        }
        Manner manner = replaced ? Manner.REPLACED : leaving ? Manner.LEAVING : Manner.ORDINARY;
        if (!canAnswer(current)) {
            manner = Manner.WITHOUT_INTERFACE;
        } else if (!isLive(winner)) {
            // Without gossip no claim is known to be a speaker's; or the winner counts only because it was met on the
            // wire, where it has claimed the address.
            manner = Manner.AT_ONCE;
        } else if (!view.canServeFrom(node)) {
            manner = Manner.WITHOUT_ENDPOINT;
        } else if (!leaving && homes.mayDisagreeWith(winner)) {
            manner = Manner.UNTIL_SEEN;
        }
        Peer peer = group.peers().get(winner);
        return new HandOver(winner, peer == null || peer.isOriginal(), manner);
    }

    // An address of several Services is announced only by the winner of the first of them that has one (behaviour 5,
    // rule set 1).
    private boolean isOwnedBy(String owner, String service, IpAddress ip) {
        if (!elections.rules().firstServiceDecides()) {
            return true;
        }
        for (String sharer : sharers.inOrder(ip)) {
            if (sharer.equals(service)) {
                return true;
            }
            ServiceState known = states.get(sharer);
            if (known != null && !known.winner.isEmpty()) {
                return known.winner.equals(owner);
            }
        }
        return true;
    }

    private boolean canAnswer(Coverage current) {
        for (IpAddress ip : current.ips()) {
            if (open.hasAny(ip.family(), current.interfaces())) {
                return true;
            }
        }
        return false;
    }
}
