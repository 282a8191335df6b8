package dev.metallbj.speaker.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.speaker.bgp.routes.RouteDecision;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.bgp.routes.RouteTable;
import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.telemetry.ServiceLogFormatter;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.status.OtherNodesRoutes;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports routes that reach no router: with a metric for each IP that no session of this node carries, and with a
 * Warning Event on a Service if no other node has a route either. One speaker also does the latter for a node that has
 * failed. Runs on the {@code bgp-routes} thread, and reads the other nodes' routes on a thread of its own.
 */
final class RouteLossReporter {
    private static final Logger LOG = LoggerFactory.getLogger(RouteLossReporter.class);
    private static final String PROTOCOL = "bgp";

    /** The time for the other speakers to write their statuses, and the pause between two checks. */
    private static final Duration CHECK_DELAY = Duration.ofSeconds(5);

    /** Limits the load on the API server when thousands of Services lose their routes. */
    private static final int CHECK_BATCH_SIZE = 100;

    /** A Service to which a node has lost its route, with the monotonic time of the loss. */
    private record Loss(List<IpAddress> ips, String cause, long time) {}

    private final String node;
    private final ScheduledExecutorService thread;
    private final ScheduledExecutorService reader = WorkThreads.scheduledOnDemand("bgp-route-check");
    private final RouteTable table;
    private final OtherNodesRoutes others;
    private final ClusterCaches cluster;
    private final FailedNodeTracker failedNodes;
    private final GaugeFamily gauge;
    private final Map<String, List<IpAddress>> unsent = new HashMap<>();
    private final Map<String, Loss> unchecked = new LinkedHashMap<>();

    /** The Services that may have got a Warning while this node's sessions were down. */
    private final Set<String> warned = new HashSet<>();

    private List<Peer> workingPeers = List.of();
    private boolean isChecking;

    RouteLossReporter(
            String node,
            ScheduledExecutorService thread,
            RouteTable table,
            OtherNodesRoutes others,
            ClusterCaches cluster,
            Supplier<GroupSnapshot> group,
            Metrics metrics) {
        this.node = node;
        this.thread = thread;
        this.table = table;
        this.others = others;
        this.cluster = cluster;
        failedNodes = new FailedNodeTracker(node, cluster, group);
        gauge = metrics.gauge(
                "metallb_speaker_route_unsent",
                "1 for an IP that this node should advertise with BGP, but that none of its established sessions carries",
                "ip",
                "node",
                "protocol",
                "service");
    }

    /** Sets the peers whose sessions have not failed. */
    void setWorkingPeers(List<Peer> peers) {
        if (!peers.equals(workingPeers)) {
            workingPeers = peers;
            table.services().forEach(service -> table.get(service).ifPresent(announce -> update(service, announce)));
        }
    }

    /** Records a decision. {@code reportsLoss} is false if a withdrawal needs no Warning, as for a deleted Service. */
    void decided(String service, Optional<Announce> before, RouteDecision after, boolean reportsLoss) {
        switch (after) {
            case Announce announce -> update(service, announce);
            case RouteDecision.Withhold(String reason) -> {
                setUnsent(service, List.of());
                boolean wasWarned = warned.remove(service);
                if (!reportsLoss) {
                    unchecked.remove(service);
                } else if (before.isPresent() && !wasWarned) {
                    addLoss(service, before.get().ips(), "the last route was withdrawn (" + reason + ")");
                }
            }
        }
    }

    /** Checks the routes of the nodes that have failed since the last call. */
    void nodesChanged() {
        for (String failed : failedNodes.takeNotReady()) {
            readLater(() -> readRoutesOf(failed));
        }
    }

    private void readLater(Runnable read) {
        var _ = reader.schedule(read, CHECK_DELAY.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void readRoutesOf(String failed) {
        try {
            Set<String> services = failedNodes.mustReport(failed) ? others.findAdvertisedBy(failed) : Set.of();
            thread.execute(() -> services.forEach(service -> addLossOf(failed, service)));
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("cannot read the BGP routes of node " + failed);
            if (Failure.of(e) == Failure.SERVER) {
                readLater(() -> readRoutesOf(failed));
            }
        }
    }

    private void addLossOf(String failed, String service) {
        int unsentIps = unsent.getOrDefault(service, List.of()).size();
        boolean hasOwnRoute =
                table.get(service).filter(own -> own.ips().size() > unsentIps).isPresent();
        if (!hasOwnRoute
                && cluster.service(service) instanceof Lookup.Present found
                && !found.view().ips().isEmpty()) {
            addLoss(service, found.view().ips(), "node " + failed + ", which had the last route, is down");
        }
    }

    private void update(String service, Announce announce) {
        List<IpAddress> ips = announce.ips().stream()
                .filter(ip -> workingPeers.stream()
                        .noneMatch(peer ->
                                peer.carries(ip.family()) && announce.peers().contains(peer.name())))
                .toList();
        boolean hasChanged = setUnsent(service, ips);
        if (ips.size() < announce.ips().size()) {
            unchecked.remove(service);
            if (warned.remove(service)) {
                cluster.normal(
                        service,
                        EventReason.NODE_ASSIGNED,
                        new ServiceLogFormatter(LOG, PROTOCOL, node).assigned(),
                        Map.of());
            }
        } else if (hasChanged) {
            addLoss(service, ips, "the sessions of all nodes that advertise it are down");
        }
    }

    /** Updates the metric, and returns whether the IPs have changed. */
    private boolean setUnsent(String service, List<IpAddress> ips) {
        List<IpAddress> before = Objects.requireNonNullElse(
                ips.isEmpty() ? unsent.remove(service) : unsent.put(service, ips), List.of());
        if (before.equals(ips)) {
            return false;
        }
        before.forEach(ip -> gauge.remove(ip.toString(), node, PROTOCOL, service));
        ips.forEach(ip -> gauge.set(1, ip.toString(), node, PROTOCOL, service));
        return true;
    }

    private void addLoss(String service, List<IpAddress> ips, String cause) {
        unchecked.put(service, new Loss(ips, cause, System.nanoTime()));
        scheduleCheck();
    }

    private void scheduleCheck() {
        if (!isChecking && !unchecked.isEmpty()) {
            isChecking = true;
            var _ = thread.schedule(this::check, CHECK_DELAY.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void check() {
        long now = System.nanoTime();
        Map<String, Loss> batch = unchecked.entrySet().stream()
                .filter(entry -> now - entry.getValue().time >= CHECK_DELAY.toNanos() / 2)
                .limit(CHECK_BATCH_SIZE)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        reader.execute(() -> findUnrouted(batch));
    }

    private void findUnrouted(Map<String, Loss> batch) {
        try {
            Set<String> unrouted = batch.isEmpty() ? Set.of() : others.findUnrouted(batch.keySet());
            thread.execute(() -> finishCheck(batch, Optional.of(unrouted)));
        } catch (KubernetesClientException e) {
            // Without the other nodes' statuses, a Warning would be a guess.
            LOG.atDebug().setCause(e).log("cannot read the other nodes' BGP routes");
            // The losses stay unchecked if the API server asks for a retry.
            thread.execute(() -> finishCheck(Failure.isThrottled(e) ? Map.of() : batch, Optional.empty()));
        }
    }

    private void finishCheck(Map<String, Loss> batch, Optional<Set<String>> unrouted) {
        batch.forEach((service, loss) -> {
            if (!unchecked.remove(service, loss)
                    || unrouted.filter(all -> !all.contains(service)).isPresent()) {
                return;
            }
            if (unrouted.isPresent()) {
                cluster.warning(
                        service,
                        EventReason.ANNOUNCE_FAILED,
                        "LB IP \"" + loss.ips.getFirst() + "\" is not announced with protocol \"bgp\": " + loss.cause
                                + "; for details, run kubectl metallb why " + service);
            }
            // If this node cannot reach the API server, another speaker may emit the Warning for it.
            if (unsent.containsKey(service)) {
                warned.add(service);
            }
        });
        isChecking = false;
        scheduleCheck();
    }
}
