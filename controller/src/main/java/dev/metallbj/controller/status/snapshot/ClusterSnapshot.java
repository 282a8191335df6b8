package dev.metallbj.controller.status.snapshot;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.ImageProcessors;
import dev.metallbj.controller.home.choice.Announcers;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that is known about the cluster at one time.
 *
 * @param speakers the speaker Pod of each node
 * @param reports the ConfigurationState of each node's speaker
 * @param config the pools and L2Advertisements in effect
 * @param services the LoadBalancer Services of this installation, sorted by namespace and name
 * @param announcers the inputs for choosing home nodes; empty until they are loaded
 * @param endpoints the endpoints of those Services for which they were read
 */
public record ClusterSnapshot(
        Instant time,
        Installation installation,
        Map<String, NodeInfo> nodes,
        Map<String, SpeakerInfo> speakers,
        Map<String, SpeakerReport> reports,
        Config config,
        Map<String, PoolUsage> pools,
        List<ServiceInfo> services,
        Optional<Announcers> announcers,
        OnDemandState onDemand,
        Map<ServiceKey, Endpoints> endpoints) {

    /**
     * The controller that took the snapshot.
     *
     * @param readinessProblems why the controller is not ready
     * @param poolError why the latest pools were rejected; empty if they are valid
     */
    public record Installation(
            String version,
            String namespace,
            String loadBalancerClass,
            Map<String, String> namespaceLabels,
            ImageProcessors architectures,
            List<String> readinessProblems,
            String poolError) {}

    /** A Node, with all of its addresses. */
    public record NodeInfo(NodeView view, boolean isReady, List<IpAddress> addresses) {
        public String name() {
            return view.name();
        }
    }

    /** The counters in a pool's status. {@link Long#MAX_VALUE} means that many or more. */
    public record PoolUsage(long usedIpv4, long freeIpv4, long usedIpv6, long freeIpv6) {}

    public ClusterSnapshot withEndpoints(Map<ServiceKey, Endpoints> read) {
        return new ClusterSnapshot(
                time, installation, nodes, speakers, reports, config, pools, services, announcers, onDemand, read);
    }

    /** Returns the position of a Service in {@link #services}, or a negative number if it is not there. */
    public int indexOf(ServiceKey key) {
        int low = 0;
        int high = services.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = services.get(middle).key().compareTo(key);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle;
        }
        return -1;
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

    /** Returns the interfaces that the node's speaker reports. */
    public List<SpeakerReport.Link> links(String node) {
        SpeakerReport report = reports.get(node);
        return report == null ? List.of() : report.links();
    }

    /** Returns whether every address of at least one of the pool's families is assigned. */
    public boolean isExhausted(Pool pool) {
        PoolUsage usage = pools.get(pool.name());
        return usage != null
                && ((usage.usedIpv4 > 0 && usage.freeIpv4 == 0) || (usage.usedIpv6 > 0 && usage.freeIpv6 == 0));
    }
}
