package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.OccupancyChange;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Indexes pending Services by what they wait for. Pure; used on the reconciler thread.
 *
 * <p>A change wakes only the Services that it may help. Services without a sharing key that need the same families are
 * interchangeable: a free IP wakes only the oldest, and the next one when that leaves the queue. So 1,000 deletions with
 * 10,000 pending Services cost 2,000 plans. Services that wait for the same
 * pools share one queue, so 10,000 Services and 1,000 full pools need 11,000 entries instead of ten million.
 */
public final class WaitingServices {
    private static final Comparator<Waiter> OLDEST_FIRST =
            Comparator.comparing(Waiter::created).thenComparing(Waiter::service);

    /** A Service that still has the IP goes first, then those that request it, and then those that can use any IP. */
    private static final Comparator<Waiter> WAKE_ORDER = Comparator.comparing(
                    (Waiter waiter) -> !(waiter.waiting() instanceof Waiting.ForGracePeriod))
            .thenComparing(waiter -> !(waiter.waiting() instanceof Waiting.ForAddresses))
            .thenComparing(OLDEST_FIRST);

    /** @param restorable the IPs from a backup, which can be in pools that the Service does not wait for */
    private record Waiter(ServiceKey service, Instant created, Waiting waiting, List<IpAddress> restorable) {}

    /** The Services that wait for the same pools and families. */
    private static final class PoolQueue {
        final Waiting.ForPools awaited;
        final NavigableSet<Waiter> waiters = new TreeSet<>(OLDEST_FIRST);

        PoolQueue(Waiting.ForPools awaited) {
            this.awaited = awaited;
        }
    }

    private final Map<ServiceKey, Waiter> waiters = new HashMap<>();
    private final Map<Waiting.ForPools, PoolQueue> queues = new HashMap<>();
    private final Map<String, Set<PoolQueue>> byPool = new HashMap<>();
    private final Map<IpAddress, NavigableSet<Waiter>> byAddress = new HashMap<>();
    private final Set<Waiter> forInvalidPools = new TreeSet<>(OLDEST_FIRST);

    /**
     * Records whether the Service is pending after this plan.
     *
     * @return the pending Services that may benefit from what the plan released, in the order in which to plan them
     */
    public List<ServiceKey> after(ServiceView service, Plan plan) {
        Waiter before = remove(service.key());
        plan.waiting().ifPresent(waiting -> add(service, waiting));
        Map<IpAddress, String> released = new HashMap<>();
        plan.before()
                .filter(_ -> plan.released())
                .ifPresent(old -> old.addresses().forEach(address -> released.put(address, old.pool())));
        return woken(service.key(), released, before, plan.waiting());
    }

    /** Returns the pending Services that may benefit from a stored change, in the order in which to plan them. */
    public List<ServiceKey> afterChange(OccupancyChange change) {
        return woken(change.service(), change.released(), null, Optional.empty());
    }

    /** Like {@link #afterChange}, but for a deleted Service. */
    public List<ServiceKey> afterDeletion(OccupancyChange change) {
        return woken(change.service(), change.released(), remove(change.service()), Optional.empty());
    }

    /** Returns what the Service waits for; empty if it is not pending. */
    public Optional<Waiting> waiting(ServiceKey service) {
        return Optional.ofNullable(waiters.get(service)).map(Waiter::waiting);
    }

    /** Returns whether the Service waits for particular IPs, which it requests or still has. */
    public boolean waitsForAddress(ServiceKey service) {
        return waiting(service)
                .filter(awaited -> awaited instanceof Waiting.ForAddresses || awaited instanceof Waiting.ForGracePeriod)
                .isPresent();
    }

    public boolean isEmpty() {
        return waiters.isEmpty();
    }

    /** Returns all pending Services, oldest first. */
    public List<ServiceKey> all() {
        NavigableSet<Waiter> all = new TreeSet<>(OLDEST_FIRST);
        all.addAll(waiters.values());
        return keys(all);
    }

    /** Returns the Services that wait for this particular IP, oldest first. */
    public List<ServiceKey> waitingFor(IpAddress address) {
        return keys(byAddress.getOrDefault(address, Collections.emptyNavigableSet()));
    }

    /** Returns the Services that wait for the correction of an invalid pool, oldest first. */
    public List<ServiceKey> waitingForInvalidPools() {
        return keys(forInvalidPools);
    }

    /** Returns the Services whose grace period has ended, oldest first. */
    public List<ServiceKey> overdue(long now) {
        NavigableSet<Waiter> overdue = new TreeSet<>(OLDEST_FIRST);
        for (Waiter waiter : waiters.values()) {
            if (waiter.waiting() instanceof Waiting.ForGracePeriod awaited && awaited.until() - now <= 0) {
                overdue.add(waiter);
            }
        }
        return keys(overdue);
    }

    /** Returns the number of pending Services for each {@link PendingReason#label()}. */
    public SortedMap<String, Integer> countByReason() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (Waiter waiter : waiters.values()) {
            counts.merge(waiter.waiting().reason().label(), 1, Integer::sum);
        }
        return counts;
    }

    private List<ServiceKey> woken(
            ServiceKey service, Map<IpAddress, String> released, @Nullable Waiter before, Optional<Waiting> now) {
        NavigableSet<Waiter> woken = new TreeSet<>(WAKE_ORDER);
        released.forEach((address, pool) -> wake(address, pool, woken));
        if (before != null && before.waiting() instanceof Waiting.ForPools awaited && !awaited.shares()) {
            for (String pool : awaited.pools()) {
                if (!isStillQueued(now, awaited, pool)) {
                    wakeFirst(pool, EnumSet.of(awaited.families()), woken);
                }
            }
        }
        woken.removeIf(waiter -> waiter.service().equals(service));
        return keys(woken);
    }

    private void wake(IpAddress address, String pool, Set<Waiter> woken) {
        woken.addAll(byAddress.getOrDefault(address, Collections.emptyNavigableSet()));
        woken.addAll(forInvalidPools);
        wakeFirst(pool, EnumSet.allOf(Families.class), woken);
        for (PoolQueue queue : byPool.getOrDefault(pool, Set.of())) {
            if (queue.awaited.shares()) {
                woken.addAll(queue.waiters);
            }
        }
    }

    /** Wakes the oldest Service without a sharing key for each of these families. */
    private void wakeFirst(String pool, EnumSet<Families> wanted, Set<Waiter> woken) {
        Map<Families, Waiter> oldest = new EnumMap<>(Families.class);
        for (PoolQueue queue : byPool.getOrDefault(pool, Set.of())) {
            if (!queue.awaited.shares() && wanted.contains(queue.awaited.families())) {
                oldest.merge(
                        queue.awaited.families(),
                        queue.waiters.first(),
                        (a, b) -> OLDEST_FIRST.compare(a, b) < 0 ? a : b);
            }
        }
        woken.addAll(oldest.values());
    }

    private static boolean isStillQueued(Optional<Waiting> waiting, Waiting.ForPools before, String pool) {
        return waiting.isPresent()
                && waiting.get() instanceof Waiting.ForPools now
                && !now.shares()
                && now.pools().contains(pool)
                && now.families() == before.families();
    }

    private void add(ServiceView service, Waiting waiting) {
        PoolQueue queue =
                waiting instanceof Waiting.ForPools awaited ? queues.computeIfAbsent(awaited, this::createQueue) : null;
        // Share the queue's set of pool names to save memory.
        Waiter waiter = new Waiter(
                service.key(),
                service.created(),
                queue == null ? waiting : queue.awaited,
                AddressHistory.restorable(service));
        waiters.put(service.key(), waiter);
        waiter.restorable().forEach(address -> addToIndex(byAddress, address, waiter));
        if (queue != null) {
            queue.waiters.add(waiter);
        }
        if (waiting instanceof Waiting.ForInvalidPool) {
            forInvalidPools.add(waiter);
        }
        if (waiting instanceof Waiting.ForAddresses awaited) {
            awaited.addresses().forEach(address -> addToIndex(byAddress, address, waiter));
        }
        if (waiting instanceof Waiting.ForGracePeriod awaited) {
            awaited.shared().forEach(address -> addToIndex(byAddress, address, waiter));
        }
    }

    private PoolQueue createQueue(Waiting.ForPools awaited) {
        PoolQueue queue = new PoolQueue(awaited);
        awaited.pools()
                .forEach(pool ->
                        byPool.computeIfAbsent(pool, _ -> new HashSet<>()).add(queue));
        return queue;
    }

    private void removeWaiter(Waiting.ForPools awaited, Waiter waiter) {
        PoolQueue queue = queues.get(awaited);
        if (queue != null && queue.waiters.remove(waiter) && queue.waiters.isEmpty()) {
            queues.remove(awaited);
            for (String pool : awaited.pools()) {
                byPool.computeIfPresent(
                        pool, (_, present) -> present.remove(queue) && present.isEmpty() ? null : present);
            }
        }
    }

    private @Nullable Waiter remove(ServiceKey service) {
        Waiter waiter = waiters.remove(service);
        if (waiter != null) {
            waiter.restorable().forEach(address -> removeWaiter(byAddress, address, waiter));
            switch (waiter.waiting()) {
                case Waiting.ForPools awaited -> removeWaiter(awaited, waiter);
                case Waiting.ForAddresses awaited ->
                    awaited.addresses().forEach(address -> removeWaiter(byAddress, address, waiter));
                case Waiting.ForGracePeriod awaited ->
                    awaited.shared().forEach(address -> removeWaiter(byAddress, address, waiter));
                case Waiting.ForInvalidPool _ -> forInvalidPools.remove(waiter);
                case Waiting.ForConfiguration _, Waiting.ForCorrection _ -> {}
            }
        }
        return waiter;
    }

    private static <K> void addToIndex(Map<K, NavigableSet<Waiter>> index, K key, Waiter waiter) {
        index.computeIfAbsent(key, _ -> new TreeSet<>(OLDEST_FIRST)).add(waiter);
    }

    private static <K> void removeWaiter(Map<K, NavigableSet<Waiter>> index, K key, Waiter waiter) {
        NavigableSet<Waiter> queue = index.get(key);
        if (queue != null) {
            queue.remove(waiter);
            if (queue.isEmpty()) {
                index.remove(key);
            }
        }
    }

    private static List<ServiceKey> keys(Set<Waiter> waiters) {
        return waiters.stream().map(Waiter::service).toList();
    }
}
