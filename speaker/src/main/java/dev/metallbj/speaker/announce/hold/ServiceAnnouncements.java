package dev.metallbj.speaker.announce.hold;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Announce;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.HandOver;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Keep;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Manner;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Unable;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Withdraw;
import dev.metallbj.speaker.announce.decide.AnnouncementPlanner;
import dev.metallbj.speaker.announce.decide.ClusterView;
import dev.metallbj.speaker.announce.decide.ClusterView.Lookup;
import dev.metallbj.speaker.announce.decide.Coverage;
import dev.metallbj.speaker.announce.telemetry.AnnouncementLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What this node announces of each Service, brought to what is decided about it: addresses are taken, handed over and withdrawn. Owned by the
 * announcer's loop thread.
 */
public final class ServiceAnnouncements {
    /** A claim of the new owner that is older says nothing about the move that begins now. */
    private static final long RECENT_NANOS = Duration.ofMillis(1_500).toNanos();

    private static final String NO_INTERFACE = "noInterface";

    private record LastClaim(String node, long at) {}

    /** A question to the new owner of an address. */
    public record Ask(IpAddress ip, String owner, Interfaces interfaces) {}

    /** Of one Service, as long as it has an address here. */
    private static final class Current {
        static final Current NOTHING = new Current();

        Coverage coverage = Coverage.NOTHING;

        /** Since when some of the addresses have been answered for without a gap. */
        long since;

        @Nullable
        Handover handover;
    }

    private final ClusterView cluster;
    private final AnnouncementPlanner planner;
    private final AddressTable table;
    private final AnnouncementLog log;
    private final Map<String, Current> announced = new HashMap<>();
    private final Map<String, Current> handingOver = new HashMap<>();
    private final Map<IpAddress, LastClaim> lastClaims = new HashMap<>();

    /** Addresses that are this node's to announce and cannot be, by Service; said once. */
    private final Map<String, List<IpAddress>> failed = new HashMap<>();

    private final AwayFromHome away;

    public ServiceAnnouncements(
            ClusterView cluster, AnnouncementPlanner planner, AddressTable table, AnnouncementLog log) {
        this.cluster = cluster;
        this.planner = planner;
        this.table = table;
        this.log = log;
        this.away = new AwayFromHome(log::awayFromHome);
    }

    /**
     * Looks at the Service as it is now, and does what is decided.
     *
     * @param service namespace/name
     * @param again gets the names of other Services that have to be decided anew because of this one
     */
    public void reconcile(String service, long now, Consumer<String> again) {
        switch (cluster.service(service)) {
            case Lookup.Absent(String reason) -> {
                planner.forget(service, now, again);
                withdraw(service, reason);
            }
            case Lookup.Present(ServiceView view) -> {
                Coverage current = announced.getOrDefault(service, Current.NOTHING).coverage;
                carryOut(service, planner.plan(service, view, current, now, again), now);
                away.look(service, isOurs(service) && planner.homes().isAway(view), now);
            }
        }
    }

    private void carryOut(String service, AnnouncementPlan plan, long now) {
        switch (plan) {
            case Announce announce -> {
                announce(service, announce, now);
                noteFailed(service, announce.unanswerable(), announce.coverage().interfaces());
            }
            case Unable(List<IpAddress> ips, Interfaces interfaces) -> {
                withdraw(service, NO_INTERFACE);
                noteFailed(service, ips, interfaces);
            }
            case HandOver handOver -> handOver(service, handOver, now);
            case Withdraw(String reason) -> withdraw(service, reason);
            case Keep _ -> {}
        }
    }

    private void announce(String service, Announce plan, long now) {
        Current known = announced.getOrDefault(service, Current.NOTHING);
        Coverage coverage = plan.coverage();
        List<IpAddress> ips = coverage.ips();
        List<IpAddress> before = known.coverage.ips();
        if (coverage.equals(known.coverage) && known.handover == null) {
            return;
        }
        if (ips.isEmpty()) {
            end(service, "announcedForAnotherService");
            return;
        }
        for (IpAddress ip : before) {
            if (!ips.contains(ip)) {
                table.release(ip, service);
            }
        }
        for (IpAddress ip : ips) {
            if (plan.fromLiveNode()) {
                table.takeOver(ip, service, coverage.of(ip), coverage.standIn());
            } else {
                table.hold(ip, service, coverage.of(ip), coverage.standIn());
            }
        }
        boolean isOurs = coverage.standIn().isEmpty();
        boolean wasAnothers = known.coverage.standIn().isPresent();
        boolean isNew = before.isEmpty()
                || wasAnothers
                || known.handover != null
                || !coverage.interfaces().equals(known.coverage.interfaces());
        Current present = announced.computeIfAbsent(service, _ -> new Current());
        present.coverage = coverage;
        present.handover = null;
        handingOver.remove(service);
        boolean allNew = wasAnothers || Collections.disjoint(before, ips);
        if (allNew) {
            // Not when an address is added: the link-local address without which IPv6 waits comes a second after the
            // cable.
            present.since = now;
        }
        if (!isOurs) {
            // Who has the address has not changed, unless it was this node.
            if (!before.isEmpty() && !wasAnothers) {
                log.disowned(service);
            }
            return;
        }
        if (wasAnothers || !ips.equals(before)) {
            log.announced(service, plan.pool(), ips, plan.failoverNanos(), plan.origin(), allNew);
        }
        if (isNew) {
            log.owned(service, coverage.interfaces(), plan.tookOver());
        }
    }

    /** What can be answered of a dual-stack Service is announced, and the rest said to have failed. */
    private void noteFailed(String service, List<IpAddress> ips, Interfaces interfaces) {
        List<IpAddress> before = ips.isEmpty() ? failed.remove(service) : failed.put(service, ips);
        List<IpAddress> fresh = new ArrayList<>(ips);
        fresh.removeAll(before == null ? List.of() : before);
        if (!fresh.isEmpty()) {
            log.announceFailed(service, fresh, interfaces);
        }
    }

    /** Another node owns the Service from now on: its addresses are answered for until that one claims them. */
    private void handOver(String service, HandOver plan, long now) {
        failed.remove(service);
        Current known = announced.get(service);
        if (known == null || known.handover != null && known.handover.is(plan)) {
            return;
        }
        if (plan.manner() == Manner.AT_ONCE || plan.manner() == Manner.WITHOUT_INTERFACE) {
            withdraw(service, plan.manner() == Manner.AT_ONCE ? "notOwner" : NO_INTERFACE);
            return;
        }
        known.handover = Handover.begin(plan, now);
        handingOver.put(service, known);
        if (owns(known)) {
            log.disowned(service);
        }
        List<IpAddress> ips = known.coverage.ips();
        for (IpAddress ip : ips) {
            table.handOver(ip, service);
        }
        for (IpAddress ip : ips) {
            // The claim may have been faster than the news of the cause.
            LastClaim claim = lastClaims.get(ip);
            if (claim != null && claim.node().equals(plan.to()) && claim.at() - known.since > 0) {
                release(service, known, ip);
            }
        }
    }

    /** Whether the Service ceases to be this node's when it is not answered for here. */
    private static boolean owns(Current known) {
        return known.coverage.standIn().isEmpty() && (known.handover == null || !known.handover.keepsOwner());
    }

    /** One address of the Service is answered no more: its new owner has claimed it. */
    private void release(String service, Current known, IpAddress ip) {
        Coverage before = known.coverage;
        List<IpAddress> left = new ArrayList<>(before.ips());
        left.remove(ip);
        if (left.isEmpty()) {
            withdraw(service, "claimedByNewOwner");
        } else {
            table.release(ip, service);
            known.coverage = before.with(left);
        }
    }

    /** Nothing of the Service is answered any more, and but for want of an interface nothing of it is this node's. */
    private void withdraw(String service, String reason) {
        end(service, reason);
        if (!reason.equals(NO_INTERFACE)) {
            failed.remove(service);
        }
    }

    private void end(String service, String reason) {
        Current known = announced.remove(service);
        if (known != null) {
            for (IpAddress ip : known.coverage.ips()) {
                table.release(ip, service);
            }
            if (known.coverage.standIn().isEmpty()) {
                log.withdrawn(service, known.coverage.ips(), reason);
            }
            if (owns(known)) {
                log.disowned(service);
            }
            handingOver.remove(service);
            away.end(service);
        }
    }

    /**
     * Nothing of any Service is.
     *
     * @param reason one word in camel case, for the log
     */
    public void withdrawAll(String reason) {
        List.copyOf(announced.keySet()).forEach(service -> withdraw(service, reason));
    }

    /**
     * Another speaker claims an address that is answered here.
     *
     * @param by its node; if gossip does not hold it for live, the inquiries know of it
     * @param unasked whether it was a gratuitous frame and not the answer to a question
     * @return whether this node goes on claiming the address, although the other does too
     */
    public boolean claimed(IpAddress ip, String by, boolean unasked, long now) {
        if (unasked) {
            lastClaims.put(ip, new LastClaim(by, now));
        }
        boolean contested = false;
        for (String service : table.holders(ip)) {
            Current known = announced.get(service);
            boolean isReturned = known != null
                    && known.coverage
                            .standIn()
                            .filter(one -> one.node().equals(by))
                            .isPresent();
            if (isReturned) {
                planner.absent().returned(by, now);
            }
            if (known != null && (isReturned || known.handover != null || !planner.mayTakeOver())) {
                release(service, known, ip);
            } else if (known != null) {
                if (!planner.isLive(by) || unasked && planner.homes().givesWay(service, by, now)) {
                    reconcile(service, now, _ -> {}); // it counts from now on, and may rank first
                }
                contested |= unasked && owns(service, ip);
            }
        }
        return contested;
    }

    private boolean owns(String service, IpAddress ip) {
        Current known = announced.getOrDefault(service, Current.NOTHING);
        return known.coverage.ips().contains(ip) && known.handover == null;
    }

    /** Whether the address is answered for here in the name of this node. */
    public boolean isAnsweredInNameOf(IpAddress ip, String node) {
        return table.announcement(ip)
                .flatMap(Announcement::standIn)
                .filter(one -> one.node().equals(node))
                .isPresent();
    }

    /** Whether this node announces the Service, or goes on as if it did; not what it answers for in the name of another. */
    private boolean isOurs(String service) {
        Current known = announced.get(service);
        return known != null
                && known.coverage.standIn().isEmpty()
                && (known.handover == null || known.handover.isEndless());
    }

    /**
     * Speakers have said something new about themselves: what they have claimed just now is looked at again, and what waits for one of them.
     *
     * @param again gets the names of Services to be decided anew
     */
    public void reconsider(long now, Consumer<String> again) {
        lastClaims.forEach((ip, claim) -> {
            for (String service : table.holders(ip)) {
                if (owns(service, ip) && planner.homes().givesWay(service, claim.node(), now)) {
                    again.accept(service);
                }
            }
        });
        handingOver.forEach((service, known) -> {
            if (known.handover != null && known.handover.isEndless()) {
                again.accept(service);
            }
        });
    }

    /** The Services that answer for the address, owners or not. */
    public Set<String> holders(IpAddress ip) {
        return table.holders(ip);
    }

    /** A Service that this node owns and has answered for at least so long. */
    public Optional<String> ownedFor(IpAddress ip, long nanos, long now) {
        for (String service : table.holders(ip)) {
            Current known = announced.get(service);
            if (known != null && known.handover == null && now - known.since >= nanos) {
                return Optional.of(service);
            }
        }
        return Optional.empty();
    }

    /** What time alone brings: ends of hand-overs, and questions. */
    public List<Ask> tick(long now) {
        List<Ask> asks = new ArrayList<>();
        Map.copyOf(handingOver).forEach((service, known) -> {
            Handover handover = known.handover;
            if (handover != null && handover.isOver(now)) {
                withdraw(service, "handedOverUnseen");
            } else if (handover != null && handover.takeAsk(now)) {
                for (IpAddress ip : known.coverage.ips()) {
                    asks.add(new Ask(ip, handover.to(), known.coverage.interfaces()));
                }
            }
        });
        lastClaims.values().removeIf(claim -> now - claim.at() > RECENT_NANOS);
        away.tick(now);
        planner.homes().questions().forEach(one -> asks.add(new Ask(one.ip(), one.owner(), one.interfaces())));
        return asks;
    }

    /** When {@link #tick} has something to do next. */
    public long nextDue() {
        long next = away.nextDue();
        for (Current known : handingOver.values()) {
            if (known.handover != null) {
                next = Math.min(next, known.handover.nextDue());
            }
        }
        return next;
    }
}
