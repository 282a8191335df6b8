package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.ownership.GatewayTracker.Route;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.AddressConflictTracker;
import dev.metallbj.speaker.layer2.probe.AddressProbes;
import dev.metallbj.speaker.layer2.probe.FrameBudget;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.netlink.Link;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Handles hosts that use one of this node's Service IPs (behaviour 7.4). It reports the conflict and decides whether
 * the IP is still announced, which it never is if the host is a gateway. Owned by the announcer's loop thread.
 */
public final class ForeignHosts {
    /** Where an IP has been announced, as far as this speaker knows. */
    enum History {
        NOWHERE,
        ON_ANOTHER_NODE,
        /** This node replies for it now. */
        HERE
    }

    final GatewayTracker gateways;

    private final boolean refuses;
    private final Consumer<Notice> notices;
    private final AddressConflictTracker conflicts = new AddressConflictTracker();
    private final AddressProbes probes = new AddressProbes();

    /** The Services that do not announce an IP because another host uses it. */
    private final Map<IpAddress, Set<String>> refused = new HashMap<>();

    /** The Services that do not announce an IP because it is a default gateway. */
    private final Map<IpAddress, Set<String>> onDefaultGateway = new HashMap<>();

    private final Set<IpAddress> toDefend = new HashSet<>();
    private final Set<String> affected = new HashSet<>();

    /** The interfaces on which conflict probes have been scheduled for all announced IPs. */
    private OpenInterfaces scheduledInterfaces = OpenInterfaces.NONE;

    private boolean enabled;

    /** @param refuses {@code --on-conflict refuse} */
    public ForeignHosts(String node, boolean refuses, Consumer<Notice> notices) {
        this.refuses = refuses;
        this.notices = notices;
        this.gateways = new GatewayTracker(node, notices);
    }

    /** Returns whether a Service is waiting to announce the IP. */
    public boolean isWatching(IpAddress ip) {
        return refused.containsKey(ip) || !probes.waiting(ip).isEmpty();
    }

    /** Returns whether the IP may belong to a gateway, so that only {@link #admits} can allow a claim. */
    public boolean isGateway(IpAddress ip) {
        return enabled
                ? gateways.isSuspect(ip)
                : gateways.routeVia(ip).filter(Route::isDefault).isPresent();
    }

    /**
     * Records who claims an IP. A router replies to IPv6 probes with a multicast, so every speaker learns its address.
     * A proxy that repeats another proxy's reply can set the same flags, so they count only if a route hides the address.
     *
     * @param isFromNode whether the sender is a node of the cluster
     */
    public void observe(Claim claim, BooleanSupplier isFromNode) {
        boolean mayBeGateway = gateways.mayBeHidden(claim.ip()) || gateways.isSuspect(claim.ip());
        if (claim.isFromRouter() && mayBeGateway && !isFromNode.getAsBoolean()) {
            gateways.setClaimedByRouter(claim.ip(), true);
        } else if (gateways.isClaimedByRouter(claim.ip())
                && claim.form().isGratuitous()
                && !conflicts.isContested(claim.ip())
                && isFromNode.getAsBoolean()) {
            gateways.setClaimedByRouter(claim.ip(), false);
        }
    }

    /** Turns conflict detection on or off. It is off under the classic rule set. */
    public void setEnabled(boolean enable) {
        if (enable && !enabled) {
            scheduledInterfaces = OpenInterfaces.NONE;
        } else if (!enable && enabled) {
            conflicts.clear().forEach(ip -> notices.accept(new Notice.ConflictEnded(ip, false)));
            refused.values().forEach(affected::addAll);
            refused.clear();
        }
        enabled = enable;
    }

    /**
     * Returns whether the Service may announce the IP.
     *
     * @param interfaces the open interfaces on which it would be announced
     */
    boolean admits(
            IpAddress ip, String service, History history, OpenInterfaces open, Interfaces interfaces, long now) {
        if (gateways.routeVia(ip).filter(Route::isDefault).isPresent()) {
            discardProbeResults(ip);
            refuse(ip, service, onDefaultGateway);
            return false;
        }
        if (onDefaultGateway.remove(ip) != null) {
            notices.accept(new Notice.ConflictEnded(ip, true));
        }
        if (!enabled) {
            return true;
        }
        if (refuses(ip) && conflicts.isContested(ip)) {
            refuse(ip, service, refused);
            return false;
        }
        if (refused.containsKey(ip)) {
            discardProbeResults(ip);
        }
        if (history == History.HERE) {
            return true;
        }
        boolean isSuspect = gateways.isSuspect(ip);
        boolean needsProbe = isSuspect || history == History.NOWHERE && (refuses || gateways.mayBeHidden(ip));
        if (needsProbe && !probes.admits(ip, service, open.names(ip.family(), interfaces), isSuspect, now)) {
            return false;
        }
        gateways.setClaimedByRouter(ip, false);
        return true;
    }

    private boolean refuses(IpAddress ip) {
        return refuses
                || gateways.isClaimedByRouter(ip)
                || gateways.routeVia(ip).isPresent();
    }

    private void refuse(IpAddress ip, String service, Map<IpAddress, Set<String>> byIp) {
        if (byIp.computeIfAbsent(ip, _ -> new HashSet<>()).add(service)) {
            gateways.routeVia(ip)
                    .ifPresent(route ->
                            notices.accept(new Notice.GatewayRefused(service, ip, route.node(), route.isDefault())));
        }
    }

    /** Discards what probes have shown, after a route has changed. */
    private void discardProbeResults(IpAddress ip) {
        refused.remove(ip);
        probes.forgetIfOver(ip);
        forget(ip);
    }

    /** Forgets a Service that this node does not announce. */
    void release(String service) {
        probes.release(service);
        release(service, refused, this::forget);
        release(service, onDefaultGateway, ip -> notices.accept(new Notice.ConflictEnded(ip, false)));
    }

    private static void release(String service, Map<IpAddress, Set<String>> byIp, Consumer<IpAddress> onLast) {
        if (!byIp.isEmpty()) {
            byIp.entrySet().removeIf(entry -> {
                boolean isLast =
                        entry.getValue().remove(service) && entry.getValue().isEmpty();
                if (isLast) {
                    onLast.accept(entry.getKey());
                }
                return isLast;
            });
        }
    }

    private void forget(IpAddress ip) {
        if (conflicts.forget(ip)) {
            notices.accept(new Notice.ConflictEnded(ip, false));
        }
    }

    /** Returns whether the frame is a reply to a probe for conflicts. If not, the IP is probed soon. */
    public boolean confirms(Claim claim, long now) {
        // With IPv6, the reply to such a probe is an unsolicited advertisement (RFC 4861 section 7.2.4).
        boolean isReply = claim.form().isReply() || claim.form() == Claim.Form.UNSOLICITED_ADVERTISEMENT;
        return enabled
                && (isReply && !probes.waiting(claim.ip()).isEmpty()
                        || conflicts.confirms(new Target(claim.ip(), claim.interfaceName()), isReply, now));
    }

    /** Returns whether the host is known to use the IP. */
    public boolean isKnown(Claim claim) {
        return conflicts.isKnown(claim.ip(), claim.mac());
    }

    /**
     * Records a confirmed claim from a host that is not a speaker.
     *
     * @param holders the Services that announce the IP
     */
    public void claimed(Claim claim, Set<String> holders, long now) {
        Set<String> services = new HashSet<>(holders);
        services.addAll(probes.waiting(claim.ip()));
        services.addAll(refused.getOrDefault(claim.ip(), Set.of()));
        if (!enabled || services.isEmpty()) {
            return;
        }
        if (conflicts.claimed(new Target(claim.ip(), claim.interfaceName()), claim.mac(), now)) {
            notices.accept(new Notice.AddressConflict(services, claim, refuses(claim.ip())));
        }
        if (refuses(claim.ip())) {
            affected.addAll(services);
        } else if (conflicts.takeDefense(claim.ip(), now)) {
            toDefend.add(claim.ip());
        }
    }

    /** Returns the IPs to defend now with a single claim. */
    public Set<IpAddress> takeDefenses() {
        Set<IpAddress> taken = Set.copyOf(toDefend);
        toDefend.clear();
        return taken;
    }

    /** Records that an IP is announced on different interfaces. */
    public void changed(IpAddress ip, Interfaces before, Interfaces after, OpenInterfaces open, long now) {
        boolean anywhere = false;
        for (Link link : open.of(ip.family())) {
            boolean is = after.contains(link.name());
            anywhere |= is;
            Target target = new Target(ip, link.name());
            if (!is) {
                conflicts.withdrawn(target);
            } else if (enabled && !before.contains(link.name())) {
                conflicts.announced(target, now);
            }
        }
        if (anywhere) {
            probes.forgetIfOver(ip);
        } else if (!refused.containsKey(ip)) {
            forget(ip);
        }
    }

    /**
     * Schedules conflict probes for the IPs that are announced on newly opened interfaces.
     *
     * @param announced returns the IPs that are announced on an interface
     */
    public void follow(OpenInterfaces open, Function<String, List<IpAddress>> announced, long now) {
        if (!enabled || open.equals(scheduledInterfaces)) {
            return;
        }
        Set<String> opened = open.names();
        opened.removeAll(scheduledInterfaces.names());
        scheduledInterfaces = open;
        for (String name : opened) {
            announced.apply(name).forEach(ip -> conflicts.announced(new Target(ip, name), now));
        }
    }

    /** Processes timeouts. */
    public void conclude(long now) {
        affected.addAll(probes.conclude(now));
        for (IpAddress ip : conflicts.conclude(now)) {
            notices.accept(new Notice.ConflictEnded(ip, true));
            Set<String> waited = refused.remove(ip);
            affected.addAll(waited == null ? Set.of() : waited);
        }
    }

    /** Returns the Services that have to be evaluated again. */
    public Set<String> takeAffected() {
        Set<String> taken = Set.copyOf(affected);
        affected.clear();
        return taken;
    }

    /** Schedules a broadcast probe for the IP. */
    public void scheduleProbe(Target target, long now) {
        if (enabled) {
            conflicts.announced(target, now);
        }
    }

    /** Passes on the broadcast probes to send now. */
    public void collect(FrameBudget budget, long now, Consumer<ProbeRequest> out) {
        probes.collect(budget, now, out);
        conflicts.collect(budget, now, out);
    }

    /** Adds the IPs that this node does not announce, but whose claims it must process. */
    public void watched(Set<IpAddress> out) {
        probes.watched(out);
        gateways.watched(out);
        out.addAll(refused.keySet());
    }

    /** Returns when this class has work next. */
    public long nextDue(long now) {
        return Math.min(probes.nextDue(now), conflicts.nextDue(now));
    }
}
