package dev.metallbj.controller.service.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.SkippedRules;
import dev.metallbj.controller.VectorFile;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Simulates the API server and the reconciler for the steps of {@code controller.json}, with the real planner. */
final class VectorCluster {
    private static final String PORT_FREED =
            "a port freed on a shared address wakes no Service in MetalLB: the wake-up is skipped here";
    private static final String CONDITION = "a condition in the status: a write of its own where nothing else changes";
    private static final int MAX_PASSES = 1000;

    /** A Service as stored. */
    static final class Stored {
        private final JsonNode spec;
        private final Map<String, String> annotations;
        private List<String> ingress;
        private Optional<AssignedCondition> condition = Optional.empty();

        Stored(JsonNode spec, Map<String, String> annotations, List<String> ingress) {
            this.spec = spec;
            this.annotations = annotations;
            this.ingress = ingress;
        }

        Map<String, String> annotations() {
            return annotations;
        }

        List<String> ingress() {
            return ingress;
        }

        boolean isHeadlessWithIp() {
            return !ingress.isEmpty()
                    && VectorFile.texts(spec.path("clusterIPs")).equals(List.of("None"));
        }

        boolean prefersDualWithOneClusterIp() {
            return spec.path("ipFamilyPolicy").asText().equals("PreferDualStack")
                    && spec.path("clusterIPs").size() == 1;
        }
    }

    record Event(ServiceKey service, ServiceEvent event) {}

    record Write(ServiceKey service, List<String> ingress) {}

    private final SortedMap<ServiceKey, Stored> services = new TreeMap<>();
    private final String lbClass;
    private final SkippedRules skipped;
    private final List<Event> events = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final Map<ServiceKey, Set<String>> had = new HashMap<>();
    private List<Pool> pools = List.of();
    private Map<String, Map<String, String>> namespaces = Map.of();
    private Allocator allocator = new Allocator();
    private ServicePlanner planner;
    private WaitingServices waiting = new WaitingServices();
    private boolean started;

    VectorCluster(String lbClass, SkippedRules skipped) {
        this.skipped = skipped;
        this.lbClass = lbClass;
        this.planner = new ServicePlanner(allocator, lbClass);
    }

    SortedMap<ServiceKey, Stored> services() {
        return services;
    }

    List<Event> events() {
        return events;
    }

    List<Write> writes() {
        return writes;
    }

    List<Pool> pools() {
        return pools;
    }

    SortedMap<String, PoolCounters> counters() {
        return allocator.counters();
    }

    void play(JsonNode step) {
        events.clear();
        writes.clear();
        switch (step.get("op").asText()) {
            case "pools" -> configure(step);
            case "apply" -> apply(step.get("service"));
            case "delete" -> delete(key(step.get("key").asText()));
            case "restart" -> restart();
            case "reprocess" -> planAll();
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    /**
     * Returns whether the IPs differ from MetalLB's only because some Services kept a previous IP, which can also
     * displace other Services.
     *
     * @param theirs MetalLB's state of every Service
     */
    boolean keepsMoreThan(JsonNode theirs) {
        boolean keeps = false;
        for (Map.Entry<ServiceKey, Stored> each : services.entrySet()) {
            List<String> own = each.getValue().ingress;
            List<String> other =
                    VectorFile.texts(theirs.path(each.getKey().toString()).path("ingress"));
            if (Set.copyOf(own).equals(Set.copyOf(other))) {
                continue;
            }
            boolean kept = own.stream()
                    .anyMatch(address -> !other.contains(address)
                            && had.getOrDefault(each.getKey(), Set.of()).contains(address));
            boolean isInTheWay = other.stream().anyMatch(this::isTaken);
            if (!kept && !isInTheWay) {
                return false;
            }
            keeps |= kept;
        }
        return keeps;
    }

    private boolean isTaken(String address) {
        return services.values().stream().anyMatch(stored -> stored.ingress.contains(address));
    }

    /** Resets every Service to MetalLB's state. */
    void resetTo(JsonNode theirs) {
        services.forEach((key, stored) -> {
            JsonNode other = theirs.get(key.toString());
            stored.ingress = VectorFile.texts(other.path("ingress"));
            stored.annotations.clear();
            stored.annotations.putAll(VectorFile.labels(other.path("annotations")));
        });
        allocator = new Allocator();
        planner = new ServicePlanner(allocator, lbClass);
        waiting = new WaitingServices();
        allocator.setPools(pools, namespaces);
        planner.adopt(views());
        planAll();
    }

    private void configure(JsonNode step) {
        Optional<List<Pool>> configured = VectorFile.pools(step);
        if (configured.isEmpty()) {
            return; // the old configuration stays
        }
        pools = configured.get();
        namespaces = VectorFile.namespaces(step);
        allocator.setPools(pools, namespaces);
        planner.adopt(views());
        started = true;
        planAll();
    }

    private void apply(JsonNode spec) {
        ServiceKey key =
                new ServiceKey(spec.get("namespace").asText(), spec.get("name").asText());
        Map<String, String> annotations = new TreeMap<>(VectorFile.labels(spec.path("annotations")));
        List<String> ingress = VectorFile.texts(spec.path("ingress"));
        Stored old = services.get(key);
        if (old != null) {
            String pool = old.annotations.get(ServiceAnnotations.ALLOCATED_FROM);
            if (pool != null) {
                annotations.putIfAbsent(ServiceAnnotations.ALLOCATED_FROM, pool);
            }
            String history = old.annotations.get(Service.ADDRESS_HISTORY);
            if (history != null) {
                annotations.put(Service.ADDRESS_HISTORY, history);
            }
            if (!spec.has("ingress")) {
                ingress = old.ingress;
            }
        }
        had.computeIfAbsent(key, _ -> new HashSet<>()).addAll(ingress);
        Stored stored = new Stored(spec, annotations, ingress);
        stored.condition = old == null ? Optional.empty() : old.condition;
        services.put(key, stored);
        settle(new ArrayDeque<>(List.of(key)));
    }

    private void delete(ServiceKey key) {
        services.remove(key);
        had.remove(key);
        if (started) {
            settle(new ArrayDeque<>(waiting.afterDeletion(planner.forget(key))));
        }
    }

    private void restart() {
        allocator = new Allocator();
        planner = new ServicePlanner(allocator, lbClass);
        waiting = new WaitingServices();
        pools = List.of();
        started = false;
    }

    private void planAll() {
        List<ServiceView> all = views();
        all.sort(ServicePlanner.ASSIGNED_FIRST);
        Deque<ServiceKey> queue = new ArrayDeque<>();
        all.forEach(view -> queue.add(view.key()));
        settle(queue);
    }

    // Plans until nothing is left to do. A written Service is planned again, as after its watch event.
    private void settle(Deque<ServiceKey> queue) {
        int passes = 0;
        while (started && !queue.isEmpty()) {
            if (passes++ > MAX_PASSES) {
                throw new AssertionError("never settles");
            }
            ServiceKey key = queue.remove();
            Stored stored = services.get(key);
            if (stored == null) {
                continue;
            }
            ServiceView view = view(key, stored);
            if (planner.isManaged(view)) {
                List<ServiceKey> woken = new ArrayList<>(waiting.afterChange(planner.record(view, List.of())));
                Plan plan = planner.plan(view);
                carryOut(plan, view, stored);
                woken.addAll(waiting.after(view, plan));
                if (onlyPortsChanged(plan) && !plan.before().equals(plan.after()) && !woken.isEmpty()) {
                    skipped.count(PORT_FREED);
                } else {
                    queue.addAll(woken);
                }
                if (plan.write().isPresent()) {
                    queue.addFirst(key);
                }
            }
        }
    }

    private static boolean onlyPortsChanged(Plan plan) {
        return plan.before().isPresent()
                && plan.after().isPresent()
                && plan.before().get().addresses().equals(plan.after().get().addresses())
                && plan.before().get().sharing().equals(plan.after().get().sharing());
    }

    private void carryOut(Plan plan, ServiceView view, Stored stored) {
        plan.write().ifPresent(write -> {
            if (!write.leavesAddresses(view)) {
                PlanFixtures.remember(write.ingress(), view, allocator, stored.annotations);
            }
            stored.ingress = write.ingress();
            had.computeIfAbsent(plan.service(), _ -> new HashSet<>()).addAll(write.ingress());
            stored.annotations.remove(ServiceAnnotations.ALLOCATED_FROM);
            write.pool().ifPresent(pool -> stored.annotations.put(ServiceAnnotations.ALLOCATED_FROM, pool));
            stored.condition = write.condition();
            if (write.leavesAddresses(view)) {
                skipped.count(CONDITION);
            } else {
                writes.add(new Write(plan.service(), write.ingress()));
            }
        });
        plan.events().forEach(event -> events.add(new Event(plan.service(), event)));
    }

    private List<ServiceView> views() {
        List<ServiceView> views = new ArrayList<>();
        services.forEach((key, stored) -> views.add(view(key, stored)));
        return views;
    }

    private static ServiceView view(ServiceKey key, Stored stored) {
        JsonNode spec = stored.spec;
        List<IpFamily> families = new ArrayList<>();
        for (String family : VectorFile.texts(spec.path("ipFamilies"))) {
            families.add(family.equals("IPv4") ? IpFamily.IPV4 : IpFamily.IPV6);
        }
        List<String> selector = new ArrayList<>();
        VectorFile.labels(spec.path("selector")).forEach((label, value) -> selector.add(label + "=" + value));
        return new ServiceView(
                key,
                key.toString(),
                0,
                Instant.EPOCH,
                new HashMap<>(VectorFile.labels(spec.path("labels"))),
                ServiceAnnotations.of(stored.annotations),
                spec.path("type").asText(),
                spec.path("loadBalancerClass").asText(),
                spec.path("loadBalancerIP").asText(),
                VectorFile.texts(spec.path("clusterIPs")),
                families,
                spec.path("ipFamilyPolicy").asText(),
                spec.path("externalTrafficPolicy").asText(),
                String.join(",", selector),
                VectorFile.ports(spec.path("ports")),
                stored.ingress,
                false,
                stored.condition,
                false,
                PlanFixtures.annotatedState(stored.annotations));
    }

    Optional<Stored> stored(ServiceKey key) {
        return Optional.ofNullable(services.get(key));
    }

    static ServiceKey key(String text) {
        int slash = text.indexOf('/');
        return new ServiceKey(text.substring(0, slash), text.substring(slash + 1));
    }
}
