package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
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
 * <p>A change wakes only the Services that it may help, oldest first. Services without a sharing key that need the same
 * families are interchangeable: a free IP wakes only the oldest, and the next one if that leaves the queue without
 * taking the IP. So 1,000 deletions with 10,000 pending Services cost 1,000 plans. Services that wait for the same
 * pools share one queue, so 10,000 Services and 1,000 full pools need 11,000 entries instead of ten million.
 */
public final class WaitingServices {
    private static final Comparator<Waiter> OLDEST_FIRST =
            Comparator.comparing(Waiter::created).thenComparing(Waiter::service);

    /** A Service that still has the IP comes before those that want it. */
    private static final Comparator<Waiter> WOKEN = Comparator.comparing(
                    (Waiter waiter) -> !(waiter.waiting() instanceof Waiting.ForReturn))
            .thenComparing(OLDEST_FIRST);

    private record Waiter(ServiceKey service, Instant created, Waiting waiting) {}

    /** Those that wait for the same. */
    private static final class Line {
        final Waiting.ForPools place;
        final NavigableSet<Waiter> waiters = new TreeSet<>(OLDEST_FIRST);

        Line(Waiting.ForPools place) {
            this.place = place;
        }
    }

    private final Map<ServiceKey, Waiter> waiters = new HashMap<>();
    private final Map<Waiting.ForPools, Line> lines = new HashMap<>();
    private final Map<String, Set<Line>> byPool = new HashMap<>();
    private final Map<IpAddress, NavigableSet<Waiter>> byAddress = new HashMap<>();

    /**
     * Records whether the Service is pending after this plan.
     *
     * @return the pending Services that may benefit from what the plan released, oldest first
     */
    public List<ServiceKey> after(ServiceView service, Plan plan) {
        Waiter before = remove(service.key());
        plan.waiting().ifPresent(waiting -> add(service.key(), service.created(), waiting));
        return woken(before, plan);
    }

    /** As {@link #after}, for a Service that is gone. */
    public List<ServiceKey> afterDeletion(Plan plan) {
        return woken(remove(plan.service()), plan);
    }

    /** Returns what the Service waits for; empty if it is not pending. */
    public Optional<Waiting> waiting(ServiceKey service) {
        return Optional.ofNullable(waiters.get(service)).map(Waiter::waiting);
    }

    /** Whether none waits. */
    public boolean isEmpty() {
        return waiters.isEmpty();
    }

    /** All that wait, oldest first; a change of pools or namespaces may help any of them. */
    public List<ServiceKey> all() {
        NavigableSet<Waiter> all = new TreeSet<>(OLDEST_FIRST);
        all.addAll(waiters.values());
        return keys(all);
    }

    /** Returns the Services whose grace period has ended, oldest first. */
    public List<ServiceKey> overdue(long now) {
        NavigableSet<Waiter> overdue = new TreeSet<>(OLDEST_FIRST);
        for (Waiter waiter : waiters.values()) {
            if (waiter.waiting() instanceof Waiting.ForReturn place && place.until() - now <= 0) {
                overdue.add(waiter);
            }
        }
        return keys(overdue);
    }

    /** How many wait, by {@link PendingReason#label()}. */
    public SortedMap<String, Integer> countByReason() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (Waiter waiter : waiters.values()) {
            counts.merge(waiter.waiting().reason().label(), 1, Integer::sum);
        }
        return counts;
    }

    private List<ServiceKey> woken(@Nullable Waiter before, Plan plan) {
        NavigableSet<Waiter> woken = new TreeSet<>(WOKEN);
        if (plan.released()) {
            plan.before().ifPresent(released -> wake(released, woken));
        }
        if (!plan.before().equals(plan.after())) {
            plan.after().ifPresent(taken -> wakeThoseOn(taken, woken));
        }
        if (before != null && before.waiting() instanceof Waiting.ForPools place && !place.shares()) {
            for (String pool : place.pools()) {
                if (!took(plan, pool) && !stillInLine(plan, place, pool)) {
                    wakeFirst(pool, EnumSet.of(place.families()), woken);
                }
            }
        }
        woken.removeIf(waiter -> waiter.service().equals(plan.service()));
        return keys(woken);
    }

    private void wake(Assignment released, Set<Waiter> woken) {
        for (IpAddress address : released.addresses()) {
            woken.addAll(byAddress.getOrDefault(address, Collections.emptyNavigableSet()));
        }
        wakeFirst(released.pool(), EnumSet.allOf(Families.class), woken);
        for (Line line : byPool.getOrDefault(released.pool(), Set.of())) {
            if (line.place.shares()) {
                woken.addAll(line.waiters);
            }
        }
    }

    /** Wakes the Services in a grace period whose IP has been assigned to another Service. */
    private void wakeThoseOn(Assignment taken, Set<Waiter> woken) {
        for (IpAddress address : taken.addresses()) {
            for (Waiter waiter : byAddress.getOrDefault(address, Collections.emptyNavigableSet())) {
                if (waiter.waiting() instanceof Waiting.ForReturn) {
                    woken.add(waiter);
                }
            }
        }
    }

    /** Of those without a sharing key, the oldest one for each of these families. */
    private void wakeFirst(String pool, EnumSet<Families> wanted, Set<Waiter> woken) {
        Map<Families, Waiter> oldest = new EnumMap<>(Families.class);
        for (Line line : byPool.getOrDefault(pool, Set.of())) {
            if (!line.place.shares() && wanted.contains(line.place.families())) {
                oldest.merge(
                        line.place.families(), line.waiters.first(), (a, b) -> OLDEST_FIRST.compare(a, b) < 0 ? a : b);
            }
        }
        woken.addAll(oldest.values());
    }

    private static boolean took(Plan plan, String pool) {
        return plan.after().isPresent() && plan.after().get().pool().equals(pool);
    }

    private static boolean stillInLine(Plan plan, Waiting.ForPools before, String pool) {
        return plan.waiting().isPresent()
                && plan.waiting().get() instanceof Waiting.ForPools now
                && now.pools().contains(pool)
                && now.families() == before.families();
    }

    private void add(ServiceKey service, Instant created, Waiting waiting) {
        if (waiting instanceof Waiting.ForPools place) {
            Line line = lines.computeIfAbsent(place, this::open);
            Waiter waiter =
                    new Waiter(service, created, line.place); // the line's own names of pools, not as many again
            waiters.put(service, waiter);
            line.waiters.add(waiter);
            return;
        }
        Waiter waiter = new Waiter(service, created, waiting);
        waiters.put(service, waiter);
        if (waiting instanceof Waiting.ForAddresses place) {
            place.addresses().forEach(address -> enter(byAddress, address, waiter));
        }
        if (waiting instanceof Waiting.ForReturn place) {
            place.shared().forEach(address -> enter(byAddress, address, waiter));
        }
    }

    private Line open(Waiting.ForPools place) {
        Line line = new Line(place);
        place.pools()
                .forEach(pool ->
                        byPool.computeIfAbsent(pool, _ -> new HashSet<>()).add(line));
        return line;
    }

    private void leave(Waiting.ForPools place, Waiter waiter) {
        Line line = lines.get(place);
        if (line != null && line.waiters.remove(waiter) && line.waiters.isEmpty()) {
            lines.remove(place);
            for (String pool : place.pools()) {
                byPool.computeIfPresent(
                        pool, (_, present) -> present.remove(line) && present.isEmpty() ? null : present);
            }
        }
    }

    private @Nullable Waiter remove(ServiceKey service) {
        Waiter waiter = waiters.remove(service);
        if (waiter != null) {
            switch (waiter.waiting()) {
                case Waiting.ForPools place -> leave(place, waiter);
                case Waiting.ForAddresses place ->
                    place.addresses().forEach(address -> leave(byAddress, address, waiter));
                case Waiting.ForReturn place -> place.shared().forEach(address -> leave(byAddress, address, waiter));
                case Waiting.ForConfiguration _, Waiting.ForCorrection _ -> {}
            }
        }
        return waiter;
    }

    private static <K> void enter(Map<K, NavigableSet<Waiter>> index, K key, Waiter waiter) {
        index.computeIfAbsent(key, _ -> new TreeSet<>(OLDEST_FIRST)).add(waiter);
    }

    private static <K> void leave(Map<K, NavigableSet<Waiter>> index, K key, Waiter waiter) {
        NavigableSet<Waiter> line = index.get(key);
        if (line != null) {
            line.remove(waiter);
            if (line.isEmpty()) {
                index.remove(key);
            }
        }
    }

    private static List<ServiceKey> keys(Set<Waiter> waiters) {
        return waiters.stream().map(Waiter::service).toList();
    }
}
