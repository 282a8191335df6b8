package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Placement;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.ownership.ForeignHosts.History;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan;
import dev.metallbj.speaker.layer2.plan.Coverage;
import dev.metallbj.speaker.layer2.standin.StandIn;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns a Service's {@link Ownership} into a plan. Owned by the announcer's loop thread. */
final class PlanBuilder {
    private final String node;
    private final PlanningContext context;
    private final OwnershipTable table;
    private final ForeignHosts foreign;
    private final MoveTracker moves;

    PlanBuilder(PlanningContext context, OwnershipTable table, ForeignHosts foreign) {
        this.node = context.node;
        this.context = context;
        this.table = table;
        this.foreign = foreign;
        this.moves = new MoveTracker(context);
    }

    AnnouncementPlan build(ServiceState service, ServiceSituation situation, ServiceView view, Coverage current) {
        if (!current.ips().isEmpty() && current.standIn().isEmpty()) {
            moves.announced(service);
        }
        if (service.ownership instanceof Ownership.Covering(Ownership.Owner hung)) {
            Optional<StandIn> standIn =
                    Optional.of(context.standIns.identity(hung.node(), service.placedIps, service.allowed));
            List<IpAddress> ips = service.decidedIps.stream()
                    .filter(ip -> !foreign.isGateway(ip))
                    .toList();
            Coverage unclaimed = new Coverage(ips, service.allowed, Set.copyOf(ips), standIn);
            return new AnnouncementPlan.Announce(unclaimed, List.of(), "", service.origin, false);
        }
        if (view.sharedIp().isPresent() && !view.endpoints().anyServing()) {
            foreign.release(service.name);
            moves.unowned(service, situation);
            return new AnnouncementPlan.Withdraw(Decision.Reason.NO_ENDPOINTS.toString());
        }
        Map<IpAddress, Ownership> states = states(service, view);
        Map<IpAddress, Ownership.Held> held = new LinkedHashMap<>();
        states.forEach((ip, state) -> {
            if (state instanceof Ownership.Held each) {
                held.put(ip, each);
            }
        });
        Ownership state = states.values().stream().findFirst().orElse(service.ownership);
        String owner = held.isEmpty() ? expectedOwner(state) : heldOwner(held.values());
        service.hasNewIps &= !(service.ownership instanceof Ownership.Idle);
        moves.follow(service, owner, held.isEmpty() && state instanceof Ownership.Waiting, situation);
        List<IpAddress> unanswerable = !service.winner.equals(node) || !context.mayTakeOver
                ? List.of()
                : view.ips().stream()
                        .distinct()
                        .filter(ip -> !context.open.hasAny(ip.family(), service.allowed))
                        .toList();
        if (held.isEmpty() || view.isLeftOutOn(owner)) {
            foreign.release(service.name);
        }
        if (held.isEmpty()) {
            return unanswerable.containsAll(view.ips())
                    ? new AnnouncementPlan.Unable(unanswerable, service.allowed)
                    : new AnnouncementPlan.Withdraw(withdrawalReason(service, situation, states));
        }
        if (view.isLeftOutOn(owner)) {
            return new AnnouncementPlan.Withdraw("announcedForAnotherService");
        }
        Coverage coverage = coverage(service, held, owner, current, situation.now());
        if (coverage.ips().isEmpty()) {
            return new AnnouncementPlan.Withdraw("addressConflict");
        }
        boolean away = owner.equals(node)
                && held.values().stream().noneMatch(PlanBuilder::isPassingOn)
                && !context.elections.rules().isClassic()
                && view.home().filter(home -> home.name().equals(node)).isEmpty();
        return new AnnouncementPlan.Announce(
                coverage,
                unanswerable,
                service.placement.map(Placement::pool).orElse(""),
                service.origin,
                away && !mayBeIsolatedFromHome(view, situation));
    }

    /** Returns the state of each IP that this node could reply for. A shared IP has that of the Service that decides. */
    private Map<IpAddress, Ownership> states(ServiceState service, ServiceView view) {
        Map<IpAddress, Ownership> states = new LinkedHashMap<>();
        for (IpAddress ip : view.ips()) {
            ServiceState decider = table.decider(service, ip);
            if (decider.decidedIps.contains(ip)
                    && (decider.equals(service)
                            || service.isCandidate
                            || view.sharedIp().isPresent())
                    && context.open.hasAny(ip.family(), service.allowed)) {
                states.put(ip, decider.ownership);
            }
        }
        return states;
    }

    /** A node that offers the IPs to another one becomes their home only if the present home fails to take them. */
    private static boolean isPassingOn(Ownership.Held state) {
        return state instanceof Ownership.Releasing releasing
                && releasing
                        .home()
                        .filter(home -> home.name().equals(releasing.successor()))
                        .isEmpty();
    }

    /** A node that reaches no other cannot tell whether the home node has failed, until that is NotReady. */
    private boolean mayBeIsolatedFromHome(ServiceView view, ServiceSituation situation) {
        boolean isAlone = context.group.phase() != Phase.OFF && !context.group.hasLive();
        Set<String> failed = context.interfaces.failed();
        return view.home().filter(home -> context.cluster.isReady(home.name())).isPresent()
                && (isAlone || !failed.isEmpty() && failed.containsAll(situation.clientInterfaces()));
    }

    private String expectedOwner(Ownership state) {
        return state.owner(node)
                .map(Ownership.Owner::node)
                .filter(owner -> !owner.equals(node))
                .orElse("");
    }

    /** A stand-in applies to a whole Service. If any of its IPs has been taken over, all are. */
    private String heldOwner(Collection<Ownership.Held> held) {
        List<String> owners = held.stream()
                .map(each -> each.holding().standsInFor().orElse(node))
                .distinct()
                .toList();
        return owners.size() == 1 ? owners.getFirst() : node;
    }

    private static String withdrawalReason(
            ServiceState service, ServiceSituation situation, Map<IpAddress, Ownership> states) {
        if (situation.decision() instanceof Decision.Unannounced failed) {
            return failed.reason().toString();
        }
        if (states.isEmpty() || situation.lacksMainLink()) {
            return "noInterface";
        }
        return service.decidedIps.isEmpty() ? "announcedForAnotherService" : service.withdrawalReason;
    }

    private boolean admits(ServiceState service, IpAddress ip, Coverage current, long now) {
        History before = service.isNew || service.hasNewIps ? History.NOWHERE : History.ON_ANOTHER_NODE;
        History history = current.ips().contains(ip) ? History.HERE : before;
        return foreign.admits(ip, service.name, history, context.open, service.allowed, now);
    }

    private Coverage coverage(
            ServiceState service, Map<IpAddress, Ownership.Held> held, String owner, Coverage current, long now) {
        List<IpAddress> ips = new ArrayList<>(2);
        Set<IpAddress> releasing = new HashSet<>();
        held.forEach((ip, state) -> {
            if (!owner.equals(node) && !foreign.isGateway(ip) || admits(service, ip, current, now)) {
                ips.add(ip);
                if (state instanceof Ownership.Releasing each && now - each.since() < OwnershipRules.RECLAIM_DELAY) {
                    releasing.add(ip);
                }
            }
        });
        // The replies stay the same during a handover. The new speaker may be MetalLB's, which gossips no subnets.
        Optional<StandIn> standIn = owner.equals(node)
                ? Optional.empty()
                : current.standIn()
                        .filter(last -> last.node().equals(owner) && !releasing.isEmpty())
                        .or(() -> Optional.of(context.standIns.identity(owner, service.placedIps, service.allowed)));
        return new Coverage(
                ips.equals(service.placedIps) ? service.placedIps : ips, service.allowed, releasing, standIn);
    }
}
