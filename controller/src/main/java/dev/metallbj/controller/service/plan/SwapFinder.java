package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds Services that wait for each other's IPs (behaviour 4.2). Each keeps its IP until its request can be met, so one
 * must release its IP first. It does that only if all of them will then get what they request. Pure; used on the
 * reconciler thread.
 */
public final class SwapFinder {
    /** Services without a sharing key that are interchangeable, so that one search serves them all. */
    private record Peers(Waiting.ForPools awaited, boolean isInSwap) {}

    private final Allocator allocator;
    private final WaitingServices waiting;
    private final Function<ServiceKey, Optional<ServiceView>> services;

    /** The Services that have an IP, and request one that is in use or a pool that is full. */
    private final Map<ServiceKey, ServiceView> leaving = new TreeMap<>();

    /** The revisions of the Services that go first. */
    private Map<ServiceKey, Long> starters = Map.of();

    /** @param services returns the latest state of a Service */
    public SwapFinder(
            Allocator allocator, WaitingServices waiting, Function<ServiceKey, Optional<ServiceView>> services) {
        this.allocator = allocator;
        this.waiting = waiting;
        this.services = services;
    }

    /** Records what the Service waits for after this plan. */
    public void after(ServiceView service, Plan plan) {
        boolean requestsOther = plan.waiting()
                .filter(awaited -> awaited instanceof Waiting.ForAddresses
                        || awaited instanceof Waiting.ForPools pools
                                && !pools.hasOne()
                                && !service.annotations().addressPool().isEmpty())
                .isPresent();
        if (requestsOther && !service.ingress().isEmpty()) {
            leaving.put(service.key(), service);
        } else {
            leaving.remove(service.key());
        }
    }

    /** Forgets a Service that was deleted or is no longer managed. */
    public void forget(ServiceKey service) {
        leaving.remove(service);
    }

    /** Returns whether this revision of the Service must release its IPs. */
    public boolean startsSwap(ServiceView service) {
        return Long.valueOf(service.revision()).equals(starters.get(service.key()));
    }

    /** Decides again which Services go first, and returns those whose plans that changes. Call it when all are planned. */
    public List<ServiceKey> update() {
        if (leaving.size() < 2 && starters.isEmpty()) {
            return List.of();
        }
        Map<ServiceKey, List<ServiceKey>> holders = new TreeMap<>();
        Map<Peers, List<IpAddress>> ipsOfPeers = new HashMap<>();
        leaving.forEach((key, service) -> {
            List<IpAddress> wanted = uncontestedIps(service, ipsOfPeers);
            holders.put(key, allocator.conflictingServices(service.allocationRequest(), wanted));
        });
        // A Service stays only while all that it waits for is held by Services that stay.
        int size;
        do {
            size = holders.size();
            Set<ServiceKey> remaining = Set.copyOf(holders.keySet());
            holders.values().removeIf(others -> others.isEmpty() || !remaining.containsAll(others));
        } while (holders.size() < size);
        holders.keySet().forEach(waiting::enterSwap);

        Map<ServiceKey, Long> before = starters;
        starters = new HashMap<>();
        leaving.forEach((key, service) -> {
            List<ServiceKey> others = holders.get(key);
            if (others != null && others.stream().anyMatch(other -> key.compareTo(other) < 0)) {
                starters.put(key, service.revision());
            }
        });
        List<ServiceKey> changed = new ArrayList<>(before.keySet());
        changed.addAll(starters.keySet());
        changed.removeIf(key -> Objects.equals(starters.get(key), before.get(key)));
        return changed.stream().distinct().sorted().toList();
    }

    /** Returns the IPs whose release would meet the Service's request; empty if other Services could take them all. */
    private List<IpAddress> uncontestedIps(ServiceView service, Map<Peers, List<IpAddress>> ipsOfPeers) {
        return switch (waiting.waiting(service.key()).orElseThrow()) {
            case Waiting.ForAddresses(List<IpAddress> addresses) when isUncontested(service, addresses) -> addresses;
            case Waiting.ForPools awaited when awaited.shares() -> ipsInPool(service, awaited);
            case Waiting.ForPools awaited ->
                ipsOfPeers.computeIfAbsent(
                        new Peers(awaited, waiting.isInSwap(service.key())), _ -> ipsInPool(service, awaited));
            default -> List.of();
        };
    }

    /** Returns enough IPs of leaving Services for this Service and all that could take one before it, or none. */
    private List<IpAddress> ipsInPool(ServiceView service, Waiting.ForPools awaited) {
        String pool = service.annotations().addressPool();
        boolean admitsRivals = !awaited.shares() && !awaited.families().preferDual();
        Predicate<ServiceKey> needsTheSame = rival -> admitsRivals
                && leaving.containsKey(rival)
                && waiting.waiting(rival).equals(Optional.of(awaited));
        if (!rivals(service, waiting.waitingForPool(pool)).allMatch(needsTheSame)) {
            return List.of();
        }
        long needed = 1 + rivals(service, waiting.waitingForPool(pool)).count();
        List<List<IpAddress>> found = leaving.values().stream()
                // A swap that has begun keeps its members.
                .sorted(Comparator.comparing(holder -> !waiting.isInSwap(holder.key())))
                .map(ServiceView::addresses)
                .filter(addresses -> allocator
                                .allowedPoolOf(service.allocationRequest(), addresses)
                                .filter(awaited.pools()::contains)
                                .isPresent()
                        && (awaited.families().preferDual()
                                || awaited.families().sameAs(Families.of(addresses)))
                        && isUncontested(service, addresses))
                .distinct()
                .limit(needed)
                .toList();
        List<IpAddress> all = found.stream().flatMap(List::stream).toList();
        // Two dual-stack Services can share only one of their IPs.
        return found.size() == needed && Set.copyOf(all).size() == all.size() ? all : List.of();
    }

    private boolean isUncontested(ServiceView service, List<IpAddress> addresses) {
        return rivals(service, addresses.stream().flatMap(address -> waiting.waitingFor(address).stream()))
                .findAny()
                .isEmpty();
    }

    /** Returns the other Services that could get an IP before this one, and cannot share it. */
    private Stream<ServiceKey> rivals(ServiceView service, Stream<ServiceKey> waiters) {
        AllocationRequest own = service.allocationRequest();
        boolean isInSwap = waiting.isInSwap(service.key());
        return waiters.filter(other -> !other.equals(service.key()) && (!isInSwap || waiting.isInSwap(other)))
                .flatMap(other -> services.apply(other).stream())
                .map(ServiceView::allocationRequest)
                .filter(other ->
                        !other.sharing().sharesWith(own.sharing()) || !Collections.disjoint(other.ports(), own.ports()))
                .map(AllocationRequest::service);
    }
}
