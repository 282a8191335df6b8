package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.Installation;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.PoolUsage;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests.ExternalIp;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests.UnmanagedIp;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo.AllocationFailure;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServicePort;
import dev.metallbj.runtime.report.ConfigurationReport.Component;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.NodeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds snapshots from the controller's permanent caches. It makes no API request and keeps no copy. Any thread. */
public final class SnapshotCollector {
    /** An administrator or a cloud provider sets these on a Node whose machine is switched off. */
    private static final Set<String> SHUTDOWN_TAINTS =
            Set.of("node.kubernetes.io/out-of-service", "node.cloudprovider.kubernetes.io/shutdown");

    /** No controller can write this to a new Service, because none holds a valid Lease. */
    private static final Optional<AllocationFailure> AWAITS_LEASE = Optional.of(new AllocationFailure(
            PendingReason.LEADER_CHANGE.condition(),
            "the previous controller did not release its Lease. The next one takes over when the Lease expires",
            ""));

    private final ControllerCaches caches;
    private final AtomicLong serviceChanges = new AtomicLong();

    public SnapshotCollector(ControllerCaches caches) {
        this.caches = caches;
        caches.services().setServiceListener(_ -> serviceChanges.incrementAndGet());
    }

    /** Returns a number that stays the same until a cache changes. */
    public long version() {
        return serviceChanges.get()
                + unloaded().hashCode()
                + caches.services().rejectedWrites().size()
                + caches.services().ownedAddresses().hashCode()
                + caches.pools().changes()
                + caches.valuesError().get().hashCode()
                + caches.valuesObjects().get().hashCode()
                + caches.nodes().changes()
                + caches.speakers().changes()
                + caches.speakers().states().changes()
                + caches.health().readinessFailures().hashCode()
                + Boolean.hashCode(caches.awaitsLeaseExpiry().getAsBoolean())
                + caches.apiUnreachableSince().get().hashCode();
    }

    /** Returns whether the API server is unreachable, so that waiting for a request is pointless. */
    public boolean isCutOff() {
        return caches.apiUnreachableSince().get().isPresent();
    }

    /** Returns the caches that have not been listed yet. */
    public Set<Topic> unloaded() {
        Set<Topic> topics = EnumSet.noneOf(Topic.class);
        Map.of(
                        // The pools take effect once they, the Services and the Namespaces are synced.
                        Topic.SERVICES, caches.pools().effectiveConfig().isPresent(),
                        Topic.NODES, caches.nodes().isSynced(),
                        Topic.SPEAKER_PODS, caches.speakers().hasSyncedPods(),
                        Topic.ADVERTISEMENTS, caches.speakers().hasSyncedAdvertisements(),
                        Topic.SPEAKER_REPORTS, caches.speakers().states().synced())
                .forEach((topic, isLoaded) -> {
                    if (!isLoaded) {
                        topics.add(topic);
                    }
                });
        return topics;
    }

    /** Takes a snapshot. {@code onDemand} returns the watched state, given the pools in effect. */
    public ClusterSnapshot collect(Function<List<Pool>, OnDemandState> onDemand) {
        // Read this first: a list that completes in between must not make partial data look complete.
        Set<Topic> unloaded = unloaded();
        boolean hasServices = !unloaded.contains(Topic.SERVICES);
        boolean hasSpeakers = !unloaded.contains(Topic.SPEAKER_PODS);
        Optional<Announcers> announcers = hasSpeakers ? caches.speakers().announcers() : Optional.empty();
        Config config = (hasServices ? announcedPools() : Config.EMPTY)
                .withAdvertisements(announcers.map(Announcers::advertisements).orElse(List.of()));
        Map<String, NodeInfo> nodes = unloaded.contains(Topic.NODES) ? Map.of() : nodes();
        Installation installation = new Installation(
                caches.version(),
                caches.namespace(),
                caches.loadBalancerClass(),
                caches.pools().labelsOf(caches.namespace()),
                caches.architectures(),
                caches.health().readinessFailures(),
                caches.valuesError().get(),
                caches.valuesObjects().get(),
                caches.pools().error(),
                invalidPools(),
                unloaded,
                caches.apiUnreachableSince().get());
        return new ClusterSnapshot(
                Instant.now(),
                installation,
                nodes,
                hasSpeakers ? speakers() : Map.of(),
                unloaded.contains(Topic.SPEAKER_REPORTS) ? Map.of() : reports(nodes.keySet()),
                config,
                usage(),
                caches.services().ownedAddresses(),
                caches.pools().selectableNamespaces(),
                hasServices ? services(config) : List.of(),
                hasServices ? ignoredRequests(config) : IgnoredRequests.NONE,
                announcers,
                onDemand.apply(config.pools()));
    }

    /** Returns the pools as the speakers see them. While one is invalid, the allocator has only the valid ones. */
    private Config announcedPools() {
        return caches.pools().error().isEmpty()
                ? caches.pools().effectiveConfig().orElse(Config.EMPTY)
                : ConfigParser.parseUsable(caches.pools().cachedPools(), List.of(), List.of());
    }

    private List<String> invalidPools() {
        List<IPAddressPool> pools =
                caches.pools().error().isEmpty() ? List.of() : caches.pools().cachedPools();
        Config assignable = ConfigParser.parsePartially(pools).valid();
        return pools.stream()
                .map(pool -> pool.getMetadata().getName())
                .filter(name -> assignable.pool(name).isEmpty())
                .toList();
    }

    /** Returns the Service if it exists and this installation ignores it. */
    public Optional<UnmanagedService> unmanaged(ServiceKey key) {
        return caches.services()
                .service(key)
                .filter(service -> !isManaged(service))
                .map(SnapshotCollector::unmanaged);
    }

    private static UnmanagedService unmanaged(Service service) {
        return new UnmanagedService(
                new ServiceKey(service.namespace(), service.name()),
                service.getSpec().type(),
                service.getSpec().loadBalancerClass());
    }

    private IgnoredRequests ignoredRequests(Config config) {
        List<UnmanagedService> otherClass = new ArrayList<>();
        List<ExternalIp> externalIps = new ArrayList<>();
        List<UnmanagedIp> unmanagedIps = new ArrayList<>();
        for (Service service : caches.services().services()) {
            if (ServiceViews.isLoadBalancer(service) && !isManaged(service)) {
                List<LoadBalancerIngress> ingress =
                        service.getStatus().loadBalancer().ingress();
                if (ingress.isEmpty()) {
                    otherClass.add(unmanaged(service));
                }
                for (LoadBalancerIngress entry : ingress) {
                    IpAddress.tryParse(entry.ip())
                            .flatMap(ip ->
                                    config.poolOf(ip).map(pool -> new UnmanagedIp(unmanaged(service), ip, pool.name())))
                            .ifPresent(unmanagedIps::add);
                }
            }
            for (String text : service.getSpec().externalIPs()) {
                ServiceKey key = new ServiceKey(service.namespace(), service.name());
                IpAddress.tryParse(text)
                        .flatMap(ip -> config.poolOf(ip).map(pool -> new ExternalIp(key, ip, pool.name())))
                        .ifPresent(externalIps::add);
            }
        }
        otherClass.sort(Comparator.comparing(UnmanagedService::key));
        externalIps.sort(Comparator.comparing(ExternalIp::service));
        unmanagedIps.sort(Comparator.comparing(entry -> entry.service().key()));
        return new IgnoredRequests(otherClass, externalIps, unmanagedIps);
    }

    private Map<String, NodeInfo> nodes() {
        Map<String, NodeInfo> nodes = new TreeMap<>();
        caches.nodes().forEach(node -> {
            String name = node.getMetadata().getName();
            NodeView view = new NodeView(
                    name,
                    Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of()),
                    node.isTrue("NetworkUnavailable"),
                    node.getSpec().unschedulable(),
                    node.ownAddresses());
            List<IpAddress> addresses = node.getStatus().addresses().stream()
                    .flatMap(entry -> IpAddress.tryParse(entry.address()).stream())
                    .toList();
            List<String> taints = node.getSpec().taints().stream()
                    .filter(taint ->
                            taint.effect().startsWith("No") && !taint.key().startsWith("node.kubernetes.io/"))
                    .map(taint ->
                            taint.key() + (taint.value().isEmpty() ? "" : "=" + taint.value()) + ":" + taint.effect())
                    .toList();
            boolean isShutDown =
                    node.getSpec().taints().stream().anyMatch(taint -> SHUTDOWN_TAINTS.contains(taint.key()));
            nodes.put(name, new NodeInfo(view, node.isTrue("Ready"), addresses, taints, isShutDown));
        });
        return nodes;
    }

    /** Returns the speaker Pod of each node. If a node has two during a rolling update, the ready one counts. */
    private Map<String, SpeakerInfo> speakers() {
        Map<String, SpeakerInfo> speakers = new TreeMap<>();
        caches.speakers().forEachPod(pod -> speakers.merge(pod.node(), pod, (a, b) -> a.isReady() ? a : b));
        return speakers;
    }

    private Map<String, SpeakerReport> reports(Set<String> nodes) {
        Map<String, SpeakerReport> reports = new TreeMap<>();
        for (String node : nodes) {
            caches.speakers()
                    .states()
                    .get(caches.namespace() + "/" + Component.speaker(node).name())
                    .map(ConfigurationState::getStatus)
                    .ifPresent(status -> reports.put(node, report(status)));
        }
        return reports;
    }

    private static SpeakerReport report(ConfigurationState.Status status) {
        NodeReport report = NodeReport.of(status);
        return new SpeakerReport(
                report.version(),
                status.result() == ConfigurationState.Result.INVALID ? status.errorSummary() : "",
                report.links().stream()
                        .map(link -> new SpeakerReport.Link(link.name(), link.mac(), link.up()))
                        .toList(),
                report.subnets().byInterface(),
                report.problems().stream().map(SnapshotCollector::problem).toList(),
                report.election().map(SnapshotCollector::settings),
                report.election().map(ElectionReport::deadPeers).orElse(Map.of()),
                report.election().map(ElectionReport::standInFor).orElse(Set.of()),
                report.election()
                        .flatMap(ElectionReport::heartbeat)
                        .map(time -> time.plus(ElectionReport.HEARTBEAT_TIMEOUT)));
    }

    private static NodeProblem problem(NodeReport.Problem problem) {
        var severity = SpeakerReport.Severity.valueOf(problem.severity().name());
        return new NodeProblem(severity, problem.kind(), problem.subject(), problem.text(), problem.remedy());
    }

    private static SpeakerReport.Settings settings(ElectionReport report) {
        List<NodeReachability.ReachableInterface> places = report.interfaces().stream()
                .map(link -> new NodeReachability.ReachableInterface(link.name(), link.families(), link.networks()))
                .toList();
        return new SpeakerReport.Settings(
                report.ruleSet(),
                report.ignoreExcludeLabel(),
                report.gossipPort(),
                new NodeReachability(report.starting(), report.complete(), places),
                report.failoverTime());
    }

    private Map<String, PoolUsage> usage() {
        Map<String, PoolUsage> usage = new HashMap<>();
        for (IPAddressPool pool : caches.pools().cachedPools()) {
            IPAddressPool.Status status = pool.getStatus();
            if (status != null) {
                usage.put(
                        pool.getMetadata().getName(),
                        new PoolUsage(
                                orZero(status.assignedIPv4()),
                                orZero(status.availableIPv4()),
                                orZero(status.assignedIPv6()),
                                orZero(status.availableIPv6())));
            }
        }
        return usage;
    }

    private static long orZero(@Nullable Long value) {
        return value == null ? 0 : value;
    }

    private boolean isManaged(Service service) {
        return ServiceViews.isLoadBalancer(service)
                && service.getSpec().loadBalancerClass().equals(caches.loadBalancerClass());
    }

    private List<ServiceInfo> services(Config config) {
        // Thousands of Services have the same ports, and share one list.
        Map<List<ServicePort>, List<String>> ports = new HashMap<>();
        Map<ServiceKey, String> rejections = caches.services().rejectedWrites();
        return caches.services().services().stream()
                .filter(this::isManaged)
                .map(service -> service(service, config, ports, rejections))
                .sorted(ServiceInfo.ORDER)
                .toList();
    }

    private static List<String> format(List<ServicePort> ports) {
        return ports.stream().map(port -> port.port() + "/" + port.protocol()).toList();
    }

    private ServiceInfo service(
            Service service,
            Config config,
            Map<List<ServicePort>, List<String>> ports,
            Map<ServiceKey, String> rejections) {
        ServiceKey key = new ServiceKey(service.namespace(), service.name());
        List<String> addresses = service.getStatus().loadBalancer().ingress().stream()
                .map(LoadBalancerIngress::ip)
                .filter(ip -> !ip.isEmpty())
                .toList();
        ServiceAnnotations annotations = ServiceAnnotations.of(service.annotations());
        Optional<IpAddress> ip = addresses.isEmpty() ? Optional.empty() : IpAddress.tryParse(addresses.getFirst());
        String assignedFrom = annotations.allocatedFrom().orElse("");
        String pool = ip.map(first -> config.poolOf(List.of(first), assignedFrom)
                        .map(Pool::name)
                        .orElse(assignedFrom))
                .orElse("");
        Optional<AllocationFailure> condition = AllocationReader.failure(service, annotations);
        Optional<AllocationFailure> rejection = Optional.ofNullable(rejections.get(key))
                .map(error -> new AllocationFailure(
                        AllocationFailure.WRITE_REJECTED, "the status update failed: " + error, ""));
        boolean awaitsLease = addresses.isEmpty() && caches.awaitsLeaseExpiry().getAsBoolean();
        return new ServiceInfo(
                key,
                service.created(),
                service.labels(),
                addresses,
                pool,
                ports.computeIfAbsent(service.getSpec().ports(), SnapshotCollector::format),
                service.home(),
                service.getSpec().externalTrafficPolicy().equals("Local"),
                !annotations.allowSharedIp().isEmpty(),
                annotations.unknown(),
                service.awaitedFinalizers(),
                AllocationReader.requested(service, annotations),
                rejection.or(() -> condition).or(() -> AWAITS_LEASE.filter(_ -> awaitsLease)));
    }
}
