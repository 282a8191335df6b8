package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.OwnedAddresses;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.SkippedAddresses;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.placement.ImageArchitectures;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is known about the cluster at one time.
 *
 * @param speakers the speaker Pod of each node
 * @param reports the ConfigurationState of each node's speaker
 * @param config the pools and L2Advertisements in effect
 * @param owned the IPs of the nodes, gateways and API servers
 * @param namespaces every namespace with its labels; empty if no pool selects namespaces
 * @param services the LoadBalancer Services of this installation, sorted by namespace and name
 * @param ignored the Services whose apparent request for an IP has no effect
 * @param announcers the inputs for choosing home nodes; empty until they are loaded
 */
public record ClusterSnapshot(
        Instant time,
        Installation installation,
        Map<String, NodeInfo> nodes,
        Map<String, SpeakerInfo> speakers,
        Map<String, SpeakerReport> reports,
        Config config,
        Map<String, PoolUsage> pools,
        OwnedAddresses owned,
        Map<String, Map<String, String>> namespaces,
        List<ServiceInfo> services,
        IgnoredRequests ignored,
        Optional<Announcers> announcers,
        OnDemandState onDemand) {

    /**
     * The controller that took the snapshot.
     *
     * @param readinessProblems why the controller is not ready
     * @param valuesError the objects in the chart values that were rejected, and why; empty if there are none
     * @param valuesObjects the objects that are kept in sync with the chart values, such as {@code IPAddressPool lan}
     * @param poolError why the latest pools were rejected; empty if they are valid
     * @param invalidPools the names of the pools that assign no IPs, because they are malformed or overlap another
     * @param unloaded the permanent caches that have not been listed yet; the snapshot has none of their objects
     * @param apiUnreachableSince present while the controller cannot reach the API server
     */
    public record Installation(
            String version,
            String namespace,
            String loadBalancerClass,
            Map<String, String> namespaceLabels,
            ImageArchitectures architectures,
            List<String> readinessProblems,
            String valuesError,
            List<String> valuesObjects,
            String poolError,
            List<String> invalidPools,
            Set<Topic> unloaded,
            Optional<Instant> apiUnreachableSince) {}

    /**
     * A Node, with all of its addresses.
     *
     * @param taints those that keep Pods away, such as {@code gpu=true:NoSchedule}, except for node conditions
     * @param isShutDown whether a taint declares that the machine is switched off
     */
    public record NodeInfo(
            NodeView view, boolean isReady, List<IpAddress> addresses, List<String> taints, boolean isShutDown) {
        public String name() {
            return view.name();
        }

        public Map<String, String> labels() {
            return view.labels();
        }

        /** Returns whether the {@code nodeSelectors} of at least one advertisement select this node. */
        public boolean matchesAny(List<List<LabelSelector>> nodeSelectors) {
            return nodeSelectors.stream().anyMatch(selectors -> LabelSelector.matchesAnyOrEmpty(selectors, labels()));
        }
    }

    /** The counters in a pool's status. {@link Long#MAX_VALUE} means that many or more. */
    public record PoolUsage(long usedIpv4, long freeIpv4, long usedIpv6, long freeIpv6) {}

    /**
     * Returns whether nothing in this snapshot is evidence, because the controller cannot reach the API server or has
     * not loaded the Services and pools yet.
     */
    public boolean isOutdated() {
        return installation.apiUnreachableSince.isPresent() || !hasLoaded(Topic.SERVICES);
    }

    /** Returns false if the topic has a permanent cache that has not been listed yet. */
    public boolean hasLoaded(Topic topic) {
        return !installation.unloaded.contains(topic);
    }

    /** Returns whether this data was read completely, from a permanent cache or on demand. */
    public boolean knows(Topic topic) {
        return hasLoaded(topic) && onDemand.knows(topic);
    }

    /** Returns a copy with another source of endpoints, and no other on-demand data. */
    public ClusterSnapshot withOnlyEndpoints(Function<ServiceKey, Optional<EndpointInfo>> endpoints) {
        OnDemandState state = new OnDemandState(
                false, Map.of(), endpoints, BgpState.NONE, List.of(), OnDemandState.Polled.NOTHING, List.of());
        return new ClusterSnapshot(
                time,
                installation,
                nodes,
                speakers,
                reports,
                config,
                pools,
                owned,
                namespaces,
                services,
                ignored,
                announcers,
                state);
    }

    /** Returns the endpoints of a Service, or null if they are unknown. */
    public @Nullable EndpointInfo endpointInfo(ServiceKey key) {
        return key.equals(ServiceInfo.HYPOTHETICAL)
                ? null
                : onDemand.endpoints().apply(key).orElse(null);
    }

    /** Returns the serving endpoints of a Service, or null if they are unknown. */
    public @Nullable Endpoints endpointsOf(ServiceKey key) {
        EndpointInfo info = endpointInfo(key);
        return info == null ? null : info.serving();
    }

    /** Returns the position of a Service in {@link #services}, or a negative number if it is not there. */
    public int indexOf(ServiceKey key) {
        return Collections.binarySearch(services, ServiceInfo.of(key, List.of(), ""), ServiceInfo.ORDER);
    }

    public Optional<ServiceInfo> service(ServiceKey key) {
        return Optional.of(indexOf(key)).filter(index -> index >= 0).map(services::get);
    }

    /** Returns whether the Nodes, speaker Pods and L2Advertisements are loaded, which the election needs. */
    public boolean knowsElectionInputs() {
        return announcers.isPresent() && !nodes.isEmpty();
    }

    /** Returns whether at least {@code duration} has passed since the given time. */
    public boolean hasElapsed(Instant since, Duration duration) {
        return !since.plus(duration).isAfter(time);
    }

    public BgpState bgp() {
        return onDemand.bgp();
    }

    /** Returns the version that a speaker reports, or else that of its Pod. May be empty. */
    public String version(SpeakerInfo speaker) {
        String reported = report(speaker.node()).version();
        return reported.isEmpty() ? speaker.version() : reported;
    }

    /** Returns the report of a node's speaker, which is empty if there is none. */
    public SpeakerReport report(String node) {
        return reports.getOrDefault(node, SpeakerReport.NONE);
    }

    /**
     * Returns the nodes whose speaker is MetalLB's. A Pod that reports its version runs this project's image, even if it
     * has the spec of MetalLB's.
     */
    public Set<String> metalLbNodes() {
        Set<String> pods = onDemand().polled().migration().pods().stream()
                .map(MigrationState.RemainingPod::name)
                .collect(Collectors.toSet());
        return speakers().values().stream()
                .filter(speaker -> pods.contains(speaker.pod()))
                .map(SpeakerInfo::node)
                .filter(node -> report(node).version().isEmpty())
                .collect(Collectors.toSet());
    }

    /** Returns the node that reports an interface with this MAC address. */
    public Optional<String> nodeWithMac(String mac) {
        return reports.keySet().stream()
                .filter(node -> report(node).links().stream()
                        .anyMatch(link -> link.mac().equals(mac)))
                .findFirst();
    }

    /** Returns the IPs that the controller skips, apart from those of other classes. Parses the IPs of all Services. */
    public SkippedAddresses skipped() {
        Set<IpAddress> assigned =
                services.stream().flatMap(service -> service.ips().stream()).collect(Collectors.toSet());
        return SkippedAddresses.of(owned, assigned, ip -> config.poolOf(ip).isPresent());
    }

    /** Returns whether every address of at least one of the pool's families is assigned. */
    public boolean isExhausted(Pool pool) {
        PoolUsage usage = pools.get(pool.name());
        return usage != null
                && ((usage.usedIpv4 > 0 && usage.freeIpv4 == 0) || (usage.usedIpv6 > 0 && usage.freeIpv6 == 0));
    }
}
