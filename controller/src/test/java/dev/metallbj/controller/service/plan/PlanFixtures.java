package dev.metallbj.controller.service.plan;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.config.ServiceAllocation;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds Services and pools for tests. */
public final class PlanFixtures {
    /** A Service that a test changes step by step. */
    public static final class TestService {
        private final ServiceKey key;
        private Instant created = Instant.EPOCH;
        private Map<String, String> annotations = Map.of();
        private String type = "LoadBalancer";
        private String lbClass = "";
        private String lbIp = "";
        private List<String> clusterIps = List.of("10.96.0.1");
        private List<IpFamily> ipFamilies = List.of(IpFamily.IPV4);
        private String policy = "SingleStack";
        private List<ServicePort> ports = List.of(new ServicePort("TCP", 80));
        private List<String> ingress = List.of();
        private Map<String, String> labels = Map.of();
        private String traffic = "Cluster";
        private String selector = "";
        private Optional<AssignedCondition> condition = Optional.empty();

        TestService(ServiceKey key) {
            this.key = key;
        }

        public TestService created(int second) {
            created = Instant.EPOCH.plusSeconds(second);
            return this;
        }

        public TestService annotated(Map<String, String> newAnnotations) {
            annotations = newAnnotations;
            return this;
        }

        public TestService type(String newType) {
            type = newType;
            return this;
        }

        public TestService lbClass(String newClass) {
            lbClass = newClass;
            return this;
        }

        public TestService requests(String ip) {
            lbIp = ip;
            return this;
        }

        public TestService preferDual() {
            clusterIps = List.of("10.96.0.1", "fd00::1");
            ipFamilies = List.of(IpFamily.IPV4, IpFamily.IPV6);
            policy = "PreferDualStack";
            return this;
        }

        public TestService single() {
            clusterIps = List.of("10.96.0.1");
            ipFamilies = List.of(IpFamily.IPV4);
            policy = "SingleStack";
            return this;
        }

        TestService oneClusterIpButPreferDual() {
            policy = "PreferDualStack";
            return this;
        }

        public TestService port(int port) {
            ports = List.of(new ServicePort("TCP", port));
            return this;
        }

        public TestService ports(ServicePort... newPorts) {
            ports = List.of(newPorts);
            return this;
        }

        public TestService labelled(Map<String, String> newLabels) {
            labels = newLabels;
            return this;
        }

        public TestService local(String newSelector) {
            traffic = "Local";
            selector = newSelector;
            return this;
        }

        public TestService cluster() {
            traffic = "Cluster";
            return this;
        }

        public TestService requireDual() {
            preferDual();
            policy = "RequireDualStack";
            return this;
        }

        TestService preferDualIpv6First() {
            preferDual();
            clusterIps = List.of("fd00::1", "10.96.0.1");
            ipFamilies = List.of(IpFamily.IPV6, IpFamily.IPV4);
            return this;
        }

        public TestService clusterIps(String... ips) {
            clusterIps = List.of(ips);
            return this;
        }

        Optional<AssignedCondition> condition() {
            return condition;
        }

        public TestService has(String... ips) {
            ingress = List.of(ips);
            return this;
        }

        String history() {
            return annotations.getOrDefault(Service.ADDRESS_HISTORY, "");
        }

        /** Returns the object that a user applies. */
        public Service manifest() {
            Service service = new Service();
            service.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(key.namespace())
                    .withName(key.name())
                    .withCreationTimestamp(created.toString())
                    .withLabels(labels)
                    .withAnnotations(annotations)
                    .build());
            service.setSpec(new ServiceSpec(
                    type,
                    "",
                    clusterIps,
                    ipFamilies.stream().map(IpFamily::toString).toList(),
                    policy,
                    traffic,
                    lbIp,
                    lbClass,
                    ports.stream()
                            .map(port -> new dev.metallbj.runtime.kubernetes.model.ServicePort(
                                    "", port.protocol(), port.port()))
                            .toList(),
                    selector.isEmpty() ? Map.of() : Map.of("app", selector.replace("app=", ""))));
            return service;
        }

        public ServiceKey key() {
            return key;
        }

        public ServiceView view() {
            return new ServiceView(
                    key,
                    "uid-" + key,
                    0,
                    created,
                    labels,
                    ServiceAnnotations.of(annotations),
                    type,
                    lbClass,
                    lbIp,
                    clusterIps,
                    ipFamilies,
                    policy,
                    traffic,
                    selector,
                    ports,
                    ingress,
                    false,
                    condition,
                    false,
                    annotatedState(annotations));
        }

        /** Applies the plan's write to this Service. */
        TestService carryOut(Plan plan) {

            plan.write().ifPresent(write -> {
                Map<String, String> changed = new HashMap<>(annotations);
                if (!write.leavesAddresses(view())) {
                    remember(write.ingress(), view(), changed);
                }
                ingress = write.ingress();
                changed.remove(ServiceAnnotations.ALLOCATED_FROM);
                write.pool().ifPresent(pool -> changed.put(ServiceAnnotations.ALLOCATED_FROM, pool));
                annotations = changed;
                condition = write.condition();
            });
            return this;
        }
    }

    private PlanFixtures() {}

    /** Stores the address history that the controller writes together with new IPs. */
    private static void remember(List<String> now, ServiceView before, Map<String, String> annotations) {
        String history = AddressHistory.after(now, before, new Allocator());
        if (history.isEmpty()) {
            annotations.remove(Service.ADDRESS_HISTORY);
        } else {
            annotations.put(Service.ADDRESS_HISTORY, history);
        }
    }

    /** Returns the state of a Service that has only the annotations, as after a restore without the status. */
    private static StoredState annotatedState(Map<String, String> annotations) {
        return new StoredState(
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(annotations.get(HomeNode.ANNOTATION)),
                Optional.ofNullable(annotations.get(Service.ADDRESS_HISTORY)));
    }

    public static TestService svc(String name) {
        return svc("d", name);
    }

    public static TestService svc(String namespace, String name) {
        return new TestService(new ServiceKey(namespace, name));
    }

    public static Pool pool(String name, String... entries) {
        return pool(name, true, entries);
    }

    public static Pool onlyOnRequest(String name, String... entries) {
        return pool(name, false, entries);
    }

    static Pool pinned(String name, ServiceAllocation allocation, String... entries) {
        return pool(name, true, Optional.of(allocation), entries);
    }

    private static Pool pool(String name, boolean autoAssign, String... entries) {
        return pool(name, autoAssign, Optional.empty(), entries);
    }

    private static Pool pool(
            String name, boolean autoAssign, Optional<ServiceAllocation> allocation, String... entries) {
        try {
            List<IpRange> ranges = new ArrayList<>();
            for (String entry : entries) {
                ranges.add(AddressEntry.parse(entry));
            }
            return new Pool(name, Map.of(), ranges, autoAssign, false, allocation);
        } catch (InvalidTextException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
