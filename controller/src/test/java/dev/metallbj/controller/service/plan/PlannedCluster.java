package dev.metallbj.controller.service.plan;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plans Services as the assignment loop does, with a manual clock and simulated controller restarts. */
final class PlannedCluster {
    private static final int MAX_PASSES = 2_000;

    private final Map<ServiceKey, PlanFixtures.TestService> services = new TreeMap<>();
    private final List<ServiceEvent> events = new ArrayList<>();
    private List<Pool> pools = List.of();
    private Allocator allocator = new Allocator();
    private ServicePlanner planner = new ServicePlanner(allocator, "");
    private WaitingServices waiting = new WaitingServices();
    private long now;
    private int writes;

    /** Replaces all pools. */
    void pools(Pool... next) {
        pools = List.of(next);
        allocator.setPools(pools, Map.of());
        Collection<ServiceView> all =
                services.values().stream().map(PlanFixtures.TestService::view).toList();
        planner.poolsChanged(pools, Optional.empty(), now);
        planner.adopt(all);
        settle(all.stream()
                .sorted(ServicePlanner.ASSIGNED_FIRST)
                .map(ServiceView::key)
                .toList());
    }

    /** Creates or updates a Service, and returns its IPs. */
    List<String> apply(PlanFixtures.TestService service) {
        services.put(service.key(), service);
        settle(List.of(service.key()));
        return service.view().ingress();
    }

    void delete(PlanFixtures.TestService service) {
        services.remove(service.key());
        settle(waiting.afterDeletion(planner.forget(service.key())));
    }

    /** Simulates a new controller, which knows only the stored state. */
    void restart() {
        allocator = new Allocator();
        planner = new ServicePlanner(allocator, "");
        waiting = new WaitingServices();
        pools(pools.toArray(Pool[]::new));
    }

    void pass(Duration time) {
        now += time.toNanos();
        settle(waiting.overdue(now));
    }

    /** Returns the number of writes since the last call. */
    int takeWrites() {
        int taken = writes;
        writes = 0;
        return taken;
    }

    /** Returns the reason and message of each Event since the last call. */
    List<String> takeEvents() {
        List<String> taken = events.stream()
                .map(event -> event.reason() + ": " + event.message())
                .toList();
        events.clear();
        return taken;
    }

    private void settle(List<ServiceKey> first) {
        Deque<ServiceKey> queue = new ArrayDeque<>(first);
        for (int passes = 0; !queue.isEmpty(); passes++) {
            if (passes > MAX_PASSES) {
                throw new AssertionError("never settles: " + queue);
            }
            Optional<PlanFixtures.TestService> service = Optional.ofNullable(services.get(queue.remove()));
            service.ifPresent(present -> queue.addAll(plan(present)));
        }
    }

    private List<ServiceKey> plan(PlanFixtures.TestService service) {
        ServiceView view = service.view();
        List<ServiceKey> next = new ArrayList<>(waiting.afterChange(planner.record(view, List.of())));
        Plan plan = planner.plan(view, now);
        next.addAll(waiting.after(view, plan));
        if (plan.write().isPresent()) {
            writes++;
            events.addAll(plan.events());
            service.carryOut(plan, allocator);
            next.add(view.key());
        }
        return next;
    }
}
