package dev.metallbj.controller.service;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.controller.service.watch.LatestServiceCache;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriter;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServicePort;
import dev.metallbj.runtime.kubernetes.model.ServiceSpec;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/** An in-memory API server and watch cache that counts writes. The lab's tests use a real API server. */
final class FakeServiceStore implements LatestServiceCache.Cache, StatusWriter {

    private final Map<ServiceKey, Service> stored = new ConcurrentHashMap<>();
    private final Map<ServiceKey, Integer> writes = new ConcurrentHashMap<>();
    private volatile CountDownLatch stalled = new CountDownLatch(0);
    private final AtomicLong versions = new AtomicLong();

    /** Creates a LoadBalancer Service with port 80 and this creation time. */
    ServiceKey create(String name, int second, Map<String, String> annotations) {
        return create(name, second, annotations, 80);
    }

    ServiceKey create(String name, int second, Map<String, String> annotations, int port) {
        ServiceKey key = new ServiceKey("shop", name);
        stored.put(
                key,
                service(
                        key,
                        Instant.parse("2026-01-01T00:00:00Z").plusSeconds(second),
                        annotations,
                        port,
                        ServiceStatus.EMPTY));
        return key;
    }

    /** Replaces all annotations, as an update by the Service's owner does. */
    void annotate(ServiceKey key, Map<String, String> annotations) {
        Service old = get(key).orElseThrow();
        StoredState state = StoredState.of(old);
        edit(key, annotations, state.home(), state.history());
    }

    /** Replaces all annotations and the two conditions with the stored state. */
    void edit(ServiceKey key, Map<String, String> annotations, Optional<String> home, Optional<String> history) {
        Service old = get(key).orElseThrow();
        stored.put(
                key,
                service(
                        key,
                        old.created(),
                        annotations,
                        old.getSpec().ports().getFirst().port(),
                        with(old.getStatus(), home, history)));
    }

    /** Returns all annotations, including those that the model keeps in fields. */
    Map<String, String> annotations(ServiceKey key) {
        Service service = get(key).orElseThrow();
        Map<String, String> all = new HashMap<>(service.annotations());
        service.historyAnnotation().ifPresent(history -> all.put(Service.ADDRESS_HISTORY, history));
        return all;
    }

    StoredState state(ServiceKey key) {
        return StoredState.of(get(key).orElseThrow());
    }

    private static ServiceStatus with(ServiceStatus status, Optional<String> home, Optional<String> history) {
        List<Condition> conditions = new ArrayList<>(status.conditions());
        home.ifPresent(text -> conditions.add(new Condition(ServiceStatus.HOME, "True", "Selected", text, "", 0)));
        history.ifPresent(
                text -> conditions.add(new Condition(ServiceStatus.ADDRESS_HISTORY, "True", "Recorded", text, "", 0)));
        return new ServiceStatus(status.loadBalancer(), conditions);
    }

    long revision() {
        return versions.get();
    }

    void delete(ServiceKey key) {
        stored.remove(key);
    }

    /** Returns the number of writes to each Service since the last call. */
    Map<ServiceKey, Integer> takeWrites() {
        Map<ServiceKey, Integer> taken = Map.copyOf(writes);
        taken.forEach(writes::remove);
        return taken;
    }

    /** Returns the Services that were written since the last call of {@link #takeWrites}. */
    Set<ServiceKey> written() {
        return Set.copyOf(writes.keySet());
    }

    int writesSoFar() {
        return writes.values().stream().mapToInt(Integer::intValue).sum();
    }

    AssignedCondition condition(ServiceKey key) {
        return ServiceViews.condition(get(key).orElseThrow()).orElseThrow();
    }

    List<String> ips(ServiceKey key) {
        return ServiceViews.ingress(get(key).orElseThrow());
    }

    @Override
    public Optional<Service> get(ServiceKey key) {
        return Optional.ofNullable(stored.get(key));
    }

    @Override
    public List<Service> all() {
        return List.copyOf(stored.values());
    }

    /** Blocks all writes until {@link #resume}. */
    void stall() {
        stalled = new CountDownLatch(1);
    }

    void resume() {
        stalled.countDown();
    }

    @Override
    public Outcome write(StatusChange change) {
        try {
            stalled.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Service old = stored.get(change.service());
        if (old == null) {
            return new Outcome.Outdated(Optional.empty());
        }
        if (!old.getMetadata().getResourceVersion().equals(change.resourceVersion())) {
            return new Outcome.Outdated(Optional.of(old));
        }
        DesiredStatus write = change.write();
        Map<String, String> annotations =
                new HashMap<>(Objects.requireNonNullElse(old.getMetadata().getAnnotations(), Map.of()));
        annotations.remove(ServiceAnnotations.ALLOCATED_FROM);
        write.pool().ifPresent(pool -> annotations.put(ServiceAnnotations.ALLOCATED_FROM, pool));
        StoredState state = change.state();
        annotations.compute(
                Service.ADDRESS_HISTORY, (_, _) -> state.historyAnnotation().orElse(null));
        annotations.compute(
                HomeNode.ANNOTATION, (_, _) -> state.homeAnnotation().orElse(null));
        Service now = service(
                change.service(),
                Instant.parse(old.getMetadata().getCreationTimestamp()),
                annotations,
                old.getSpec().ports().getFirst().port(),
                with(
                        new ServiceStatus(
                                new LoadBalancerStatus(write.ingress().stream()
                                        .map(ip -> new LoadBalancerIngress(ip, "", "VIP", List.of()))
                                        .toList()),
                                write.condition().stream()
                                        .map(condition -> new Condition(
                                                ServiceStatus.ASSIGNED,
                                                condition.assigned() ? "True" : "False",
                                                condition.reason(),
                                                condition.message(),
                                                "",
                                                0))
                                        .toList()),
                        state.home(),
                        state.history()));
        stored.put(change.service(), now);
        writes.merge(change.service(), 1, Integer::sum);
        return new Outcome.Written(now);
    }

    private Service service(
            ServiceKey key, Instant created, Map<String, String> annotations, int port, ServiceStatus status) {
        Service service = new Service();
        service.setMetadata(new ObjectMetaBuilder()
                .withNamespace(key.namespace())
                .withName(key.name())
                .withUid("uid-" + key)
                .withResourceVersion(Long.toString(versions.incrementAndGet()))
                .withCreationTimestamp(created.toString())
                .withAnnotations(annotations)
                .build());
        service.setSpec(new ServiceSpec(
                "LoadBalancer",
                "198.18.0.1",
                List.of("198.18.0.1"),
                List.of("IPv4"),
                "SingleStack",
                "Cluster",
                "",
                "",
                List.of(new ServicePort("", "TCP", port)),
                Map.of()));
        service.setStatus(status);
        return service;
    }
}
