package dev.metallbj.controller.service;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriter.Outcome;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServicePort;
import dev.metallbj.runtime.kubernetes.model.ServiceSpec;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** An in-memory API server that counts writes. The lab's tests use a real API server. */
final class FakeServiceStore {

    private final Map<ServiceKey, Service> stored = new HashMap<>();
    private final Map<ServiceKey, Integer> writes = new HashMap<>();
    private final AtomicLong versions = new AtomicLong();
    // The model drops the ports of a Service that is not a LoadBalancer.
    private final Map<ServiceKey, Spec> specs = new HashMap<>();
    private Consumer<ServiceKey> watcher = _ -> {};

    /** The fields of a Service's spec that tests edit. */
    record Spec(String type, String familyPolicy, String trafficPolicy, List<Integer> ports, String lbClass) {
        static final Spec DEFAULT = new Spec("LoadBalancer", "SingleStack", "Cluster", List.of(80), "");

        Spec withType(String next) {
            return new Spec(next, familyPolicy, trafficPolicy, ports, next.equals("LoadBalancer") ? lbClass : "");
        }

        Spec withFamilyPolicy(String next) {
            return new Spec(type, next, trafficPolicy, ports, lbClass);
        }

        Spec withTrafficPolicy(String next) {
            return new Spec(type, familyPolicy, next, ports, lbClass);
        }

        Spec withPorts(List<Integer> next) {
            return new Spec(type, familyPolicy, trafficPolicy, next, lbClass);
        }

        Spec withClass(String next) {
            return new Spec(type, familyPolicy, trafficPolicy, ports, next);
        }
    }

    /** Sets the listener that is called after each stored revision and each deletion. */
    void watch(Consumer<ServiceKey> listener) {
        watcher = listener;
    }

    /** Creates a LoadBalancer Service with port 80 and this creation time. */
    ServiceKey create(String name, int second, Map<String, String> annotations) {
        return create(name, second, annotations, 80);
    }

    ServiceKey create(String name, int second, Map<String, String> annotations, int port) {
        return create(name, second, annotations, Spec.DEFAULT.withPorts(List.of(port)));
    }

    ServiceKey create(String name, int second, Map<String, String> annotations, Spec spec) {
        ServiceKey key = new ServiceKey("shop", name);
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withNamespace(key.namespace())
                .withName(key.name())
                .withUid("uid-" + versions.incrementAndGet())
                .withCreationTimestamp(Instant.parse("2026-01-01T00:00:00Z")
                        .plusSeconds(second)
                        .toString())
                .build();
        specs.put(key, spec);
        store(metadata, annotations, spec(spec), ServiceStatus.EMPTY);
        return key;
    }

    /** Creates or updates a Service with these IPs. Its conditions and the controller's annotations stay. */
    void apply(Service manifest, List<String> ips) {
        ServiceKey key = ServiceViews.key(manifest);
        Optional<Service> old = get(key);
        ObjectMeta metadata = manifest.getMetadata();
        metadata.setUid(old.map(Service::uid).orElse("uid-" + versions.incrementAndGet()));
        Map<String, String> annotations = old.isPresent() ? annotations(key) : new HashMap<>();
        annotations.keySet().retainAll(StoredStateSteps.STORED_ANNOTATIONS);
        annotations.putAll(manifest.annotations());
        store(
                metadata,
                annotations,
                manifest.getSpec(),
                new ServiceStatus(ingress(ips), old.isPresent() ? status(key).conditions() : List.of()));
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
        store(old.getMetadata(), annotations, old.getSpec(), with(old.getStatus(), home, history));
    }

    void setSpec(ServiceKey key, String type, String policy) {
        editSpec(key, spec -> spec.withType(type).withFamilyPolicy(policy));
    }

    /** Like the API server, it removes the IPs of a Service whose type is not LoadBalancer. */
    void editSpec(ServiceKey key, UnaryOperator<Spec> edit) {
        Service old = get(key).orElseThrow();
        Spec spec = edit.apply(specOf(key));
        specs.put(key, spec);
        ServiceStatus status = spec.type().equals("LoadBalancer")
                ? status(key)
                : new ServiceStatus(LoadBalancerStatus.EMPTY, status(key).conditions());
        store(old.getMetadata(), annotations(key), spec(spec), status);
    }

    Spec specOf(ServiceKey key) {
        return Objects.requireNonNull(specs.get(key));
    }

    void setIps(ServiceKey key, List<String> ips) {
        setStatus(key, new ServiceStatus(ingress(ips), status(key).conditions()));
    }

    private static LoadBalancerStatus ingress(List<String> ips) {
        return new LoadBalancerStatus(ips.stream()
                .map(ip -> new LoadBalancerIngress(ip, "", "VIP", List.of()))
                .toList());
    }

    void removeConditions(ServiceKey key) {
        setStatus(key, new ServiceStatus(status(key).loadBalancer(), List.of()));
    }

    void removeStatus(ServiceKey key) {
        setStatus(key, ServiceStatus.EMPTY);
    }

    /** Drops what the cache remembers of earlier versions, as a restart does. */
    void forgetPreviousVersions() {
        stored.replaceAll((key, old) ->
                service(old.getMetadata(), old.resourceVersion(), annotations(key), old.getSpec(), status(key)));
    }

    private void setStatus(ServiceKey key, ServiceStatus status) {
        Service old = get(key).orElseThrow();
        store(old.getMetadata(), annotations(key), old.getSpec(), status);
    }

    private ServiceStatus status(ServiceKey key) {
        Service service = get(key).orElseThrow();
        return with(service.getStatus(), service.homeCondition(), service.historyCondition());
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
        versions.incrementAndGet();
        watcher.accept(key);
    }

    /** Returns the number of writes to each Service since the last call. */
    Map<ServiceKey, Integer> takeWrites() {
        Map<ServiceKey, Integer> taken = Map.copyOf(writes);
        taken.forEach(writes::remove);
        return taken;
    }

    AssignedCondition condition(ServiceKey key) {
        return ServiceViews.condition(get(key).orElseThrow()).orElseThrow();
    }

    List<String> ips(ServiceKey key) {
        return ServiceViews.ingress(get(key).orElseThrow());
    }

    Optional<Service> get(ServiceKey key) {
        return Optional.ofNullable(stored.get(key));
    }

    List<Service> all() {
        return List.copyOf(stored.values());
    }

    Outcome write(StatusChange change) {

        Service old = stored.get(change.service());
        if (old == null || !old.resourceVersion().equals(change.resourceVersion())) {
            return new Outcome.Outdated();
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
        Service now = store(
                old.getMetadata(),
                annotations,
                old.getSpec(),
                with(
                        new ServiceStatus(
                                ingress(write.ingress()),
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
        writes.merge(change.service(), 1, Integer::sum);
        return new Outcome.Written(now);
    }

    private Service store(
            ObjectMeta metadata, Map<String, String> annotations, ServiceSpec spec, ServiceStatus status) {
        Service service = service(metadata, Long.toString(versions.incrementAndGet()), annotations, spec, status);
        ServiceKey key = ServiceViews.key(service);
        get(key).ifPresent(service::adopt);
        stored.put(key, service);
        watcher.accept(key);
        return service;
    }

    private static Service service(
            ObjectMeta metadata,
            String version,
            Map<String, String> annotations,
            ServiceSpec spec,
            ServiceStatus status) {
        Service service = new Service();
        metadata.setResourceVersion(version);
        metadata.setAnnotations(annotations);
        service.setMetadata(metadata);
        service.setSpec(spec);
        service.setStatus(status);
        return service;
    }

    private static ServiceSpec spec(Spec spec) {
        int families = spec.familyPolicy().equals("SingleStack") ? 1 : 2;
        return new ServiceSpec(
                spec.type(),
                "198.18.0.1",
                List.of("198.18.0.1", "2001:db8:ffff::1").subList(0, families),
                List.of("IPv4", "IPv6").subList(0, families),
                spec.familyPolicy(),
                spec.trafficPolicy(),
                "",
                spec.lbClass(),
                spec.ports().stream()
                        .map(port -> new ServicePort("", "TCP", port))
                        .toList(),
                Map.of("app", "web"));
    }
}
