package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Placement;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Announce;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Unable;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Withdraw;
import dev.metallbj.speaker.layer2.plan.Coverage;
import dev.metallbj.speaker.layer2.plan.Origin;
import dev.metallbj.speaker.layer2.plan.Origin.Cause;
import dev.metallbj.speaker.layer2.standin.StandIn;
import dev.metallbj.speaker.membership.GroupSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the states of a Service's {@link Ownership} machines into a plan. Owned by the announcer's loop thread. */
final class PlanBuilder {
    /** After a switch restart, nodes regain their links one by one. What the first ones take, they give back. */
    private static final long LINK_RECOVERY_PERIOD = Duration.ofSeconds(5).toNanos();

    private final String node;
    private final PlanningContext context;
    private final OwnershipTable table;
    private final ForeignHosts foreign;
    private final MoveTracker moves;

    /** The Services that this node took over from a failed node, and whose home it is not yet. */
    private final Set<String> takenOver = new HashSet<>();

    private long linkRecoveredAt = Long.MIN_VALUE / 2;

    PlanBuilder(PlanningContext context, OwnershipTable table, ForeignHosts foreign) {
        this.node = context.node;
        this.context = context;
        this.table = table;
        this.foreign = foreign;
        this.moves = new MoveTracker(context);
    }

    void linkRecovered(long now) {
        linkRecoveredAt = now;
    }

    boolean hasTakenOverIps() {
        return !takenOver.isEmpty();
    }

    /** Records that this node does not own the Service. */
    void release(String service) {
        foreign.release(service);
        takenOver.remove(service);
    }

    AnnouncementPlan build(
            ServiceState service, Situation situation, ServiceView view, Interfaces allowed, Coverage current) {
        List<Ownership> all = new ArrayList<>();
        for (IpAddress ip : new LinkedHashSet<>(view.ips())) {
            ServiceState decider = table.decider(service, ip);
            if (decider.equals(service) || service.isCandidate && context.open.hasAny(ip.family(), allowed)) {
                all.addAll(decider.ownerships(ip));
            }
        }
        List<Ownership> held = all.stream().filter(Ownership::isHeld).toList();
        String owner = held.isEmpty() ? expectedOwner(service, all) : heldOwner(held);
        if (!current.ips().isEmpty() && current.standIn().isEmpty() && service.origin.cause() == Cause.NEW) {
            service.origin = Origin.RESUMED;
        }
        moves.setLeader(service, owner, situation.now());

        List<IpAddress> unanswerable = !service.winner.equals(node) || !context.mayTakeOver
                ? List.of()
                : view.ips().stream()
                        .distinct()
                        .filter(ip -> !context.open.hasAny(ip.family(), allowed))
                        .toList();
        if (held.isEmpty() || !owner.equals(node)) {
            release(service.name);
        }
        if (held.isEmpty()) {
            return unanswerable.containsAll(view.ips())
                    ? new Unable(unanswerable, allowed)
                    : new Withdraw(withdrawalReason(service, situation.decision(), all));
        }
        Coverage coverage = coverage(service, all, owner, allowed, situation.now());
        if (coverage.ips().isEmpty()) {
            return new Withdraw("addressConflict");
        }
        boolean away = owner.equals(node)
                && context.elections.rules().homes()
                && view.home().filter(home -> home.name().equals(node)).isEmpty();
        updateTakenOver(
                service, away, current.ips().isEmpty() || current.standIn().isPresent(), situation.now());
        return new Announce(
                coverage,
                unanswerable,
                service.placement.map(Placement::pool).orElse(""),
                service.origin,
                isFromLiveNode(owner.equals(node) ? service.origin.from() : owner, view),
                held.stream().anyMatch(ownership -> !context.prober.isCutOff(ownership.interfaceName)),
                away && !mayBeIsolatedFromHome(view, held));
    }

    /** A node that hears no other speaker cannot tell whether the home node has failed, until that is NotReady. */
    private boolean mayBeIsolatedFromHome(ServiceView view, List<Ownership> held) {
        boolean isAlone = context.group.phase() != GroupSnapshot.Phase.OFF && !context.group.hasLive();
        return view.home().filter(home -> context.cluster.isReady(home.name())).isPresent()
                && (isAlone || held.stream().anyMatch(each -> context.prober.hearsNoSpeaker(each.interfaceName)));
    }

    /** With the Local policy, an owner without an endpoint stops without waiting for a claim. */
    private boolean isFromLiveNode(String previous, ServiceView view) {
        boolean dead = !previous.isEmpty() && context.neighbors.status(previous) == GroupSnapshot.Status.DEAD;
        return !dead && context.group.hasLive() && view.canServeFrom(previous);
    }

    private String expectedOwner(ServiceState service, List<Ownership> ownerships) {
        String owner =
                ownerships.isEmpty() ? service.winner : ownerships.getFirst().owner();
        return owner.equals(node) || owner.equals(Ownership.UNKNOWN) || !context.mayTakeOver && ownerships.isEmpty()
                ? Ownership.NO_NODE
                : owner;
    }

    /** A stand-in applies to a whole Service. If any of its IPs has been taken over, all are. */
    private String heldOwner(List<Ownership> held) {
        String owner = held.getFirst().owner();
        return held.stream().allMatch(ownership -> ownership.owner().equals(owner)) ? owner : node;
    }

    private static String withdrawalReason(ServiceState service, Decision decision, List<Ownership> ownerships) {
        if (decision instanceof Decision.Unannounced failed) {
            return failed.reason().toString();
        }
        if (service.ownerships.isEmpty()) {
            return ownerships.isEmpty() ? "noInterface" : "announcedForAnotherService";
        }
        return service.withdrawalReason;
    }

    private Coverage coverage(ServiceState service, List<Ownership> all, String owner, Interfaces allowed, long now) {
        List<IpAddress> ips = new ArrayList<>(2);
        Map<IpAddress, Interfaces> limits = new HashMap<>();
        Set<IpAddress> releasing = new HashSet<>();
        Set<String> interfaces = new HashSet<>();
        for (IpAddress ip :
                all.stream().map(ownership -> ownership.ip).distinct().toList()) {
            Set<String> heldOn = new HashSet<>();
            boolean everywhere = true;
            boolean claimed = false;
            for (Ownership ownership : all) {
                if (ownership.ip.equals(ip)) {
                    everywhere &= ownership.isHeld();
                    claimed |= ownership.state() == Ownership.State.ANNOUNCING;
                    if (ownership.isHeld()) {
                        heldOn.add(ownership.interfaceName);
                    }
                }
            }
            if (heldOn.isEmpty()
                    || owner.equals(node)
                            && !foreign.admits(ip, service.name, service.isNew, context.open, allowed, now)) {
                continue;
            }
            ips.add(ip);
            interfaces.addAll(heldOn);
            if (!everywhere) {
                limits.put(ip, Interfaces.named(heldOn));
            }
            if (!claimed) {
                releasing.add(ip);
            }
        }
        Optional<StandIn> standIn =
                owner.equals(node) ? Optional.empty() : Optional.of(context.standIns.identity(owner, interfaces));
        return new Coverage(
                ips.equals(service.placedIps) ? service.placedIps : ips, allowed, limits, releasing, standIn);
    }

    private void updateTakenOver(ServiceState service, boolean away, boolean acquired, long now) {
        if (!away) {
            takenOver.remove(service.name);
        } else if (acquired && now - linkRecoveredAt > LINK_RECOVERY_PERIOD) {
            Origin origin = service.origin;
            boolean ownerWasGone = origin.cause() == Cause.FAILOVER
                    || origin.cause() == Cause.DRAIN && !context.elections.isLive(origin.from());
            if (ownerWasGone || !service.winner.equals(node)) {
                takenOver.add(service.name);
            }
        }
    }
}
