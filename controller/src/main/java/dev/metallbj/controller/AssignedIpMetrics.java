package dev.metallbj.controller;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.collect.EndpointWatch;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.metrics.GaugeSource;
import dev.metallbj.runtime.metrics.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Exports each assigned IP, and whether its Service has a ready endpoint. Prometheus compares these series with the
 * speakers' announcements, which detects an outage regardless of its cause.
 *
 * <p>The first scrape starts the EndpointSlice watch, so an installation without monitoring does not pay for it.
 * Thread-safe.
 */
final class AssignedIpMetrics {

    /** If the slices are still unknown after this time, a false alert is better than a missed outage. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(60);

    private final EndpointWatch endpoints;
    private final WatchPermissions permissions;
    private final String lbClass;
    private final Supplier<List<Service>> services;
    private final Supplier<Optional<Config>> pools;
    private volatile boolean started;
    private OptionalLong syncDeadline = OptionalLong.empty();

    /**
     * Creates the source without contacting the API server.
     *
     * @param services returns all cached Services
     * @param pools returns the pool configuration in effect
     */
    AssignedIpMetrics(
            EndpointWatch endpoints,
            WatchPermissions permissions,
            String lbClass,
            Supplier<List<Service>> services,
            Supplier<Optional<Config>> pools) {
        this.endpoints = endpoints;
        this.permissions = permissions;
        this.lbClass = lbClass;
        this.services = services;
        this.pools = pools;
    }

    void register(Metrics metrics) {
        metrics.streamedGauge(
                "metallb_controller_ip_has_endpoints",
                "1 if the service of this assigned IP has a ready endpoint, so that a speaker should announce it, else 0",
                this::writeTo,
                "ip",
                "pool",
                "service");
    }

    /** Enables the series. Call this once the Service cache is synced, so that only one list is in memory at a time. */
    void start() {
        started = true;
    }

    private void writeTo(GaugeSource.SeriesWriter writer) throws IOException {
        if (!started) {
            return;
        }
        long deadline = startWatch();
        if (!endpoints.isLoaded() && System.nanoTime() - deadline < 0) {
            return;
        }
        Optional<Config> config = pools.get();
        for (Service service : services.get()) {
            if (!service.getSpec().type().equals("LoadBalancer")
                    || !service.getSpec().loadBalancerClass().equals(lbClass)) {
                continue;
            }
            long value = endpoints
                    .get(new ServiceKey(service.namespace(), service.name()))
                    .map(info -> info.serving().anyServing() ? 1 : 0)
                    .orElse(1);
            for (IpAddress ip : ips(service)) {
                // A Service keeps its IP for a while after the pool is deleted.
                Optional<String> pool = config.flatMap(known -> known.poolOf(ip))
                        .map(Pool::name)
                        .or(() -> ServiceAnnotations.of(service.annotations()).allocatedFrom());
                if (pool.isPresent()) {
                    writer.write(value, ip.toString(), pool.get(), service.key());
                }
            }
        }
    }

    private static List<IpAddress> ips(Service service) {
        return service.getStatus().loadBalancer().ingress().stream()
                .flatMap(ingress -> IpAddress.tryParse(ingress.ip()).stream())
                .distinct()
                .toList();
    }

    /** Starts the watch on the first call, and returns the monotonic time by which it should be synced. */
    private synchronized long startWatch() {
        if (syncDeadline.isEmpty()) {
            syncDeadline = OptionalLong.of(System.nanoTime() + SYNC_TIMEOUT.toNanos());
            permissions.whenGranted(
                    EndpointWatch.SLICES,
                    "the alert MetalLBIPNotAnnounced also fires for Services without endpoints",
                    () -> endpoints.retain(this));
        }
        return syncDeadline.getAsLong();
    }
}
