package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.lab.simulation.time.Alarm;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Delivers the API server's states to one speaker. They arrive late, and not at all while the API server is
 * unreachable. A watch that reconnects skips to the current state, as with a list.
 */
final class ApiWatch {
    private static final long STARTUP_TIME = 200 * Scheduler.MILLISECOND;
    private static final long RECONNECT_INTERVAL = 700 * Scheduler.MILLISECOND;

    private final Cluster cluster;
    private final Node node;
    private final Consumer<ApiState> receiver;
    private final Alarm reconnect;
    private final Runnable unwatch;
    private final Map<WatchedKind, Long> requested = new EnumMap<>(WatchedKind.class);
    private final Map<WatchedKind, ApiState> received = new EnumMap<>(WatchedKind.class);
    private boolean closed;

    ApiWatch(Cluster cluster, Node node, Consumer<ApiState> receiver) {
        this.cluster = cluster;
        this.node = node;
        this.receiver = receiver;
        this.reconnect = new Alarm(cluster.scheduler(), this::fetch);
        this.unwatch = cluster.api().watch(this::fetch);
        reconnect.ringBy(cluster.scheduler().now() + STARTUP_TIME);
    }

    void close() {
        closed = true;
        unwatch.run();
    }

    private void fetch() {
        if (closed) {
            return;
        }
        ApiState sent = cluster.api().state();
        List<WatchedKind> kinds = new ArrayList<>();
        for (WatchedKind kind : WatchedKind.values()) {
            if (!node.isWatching(kind)) {
                reconnect.ringBy(cluster.scheduler().now() + RECONNECT_INTERVAL);
            } else if (sent.revision() > requested.getOrDefault(kind, 0L)) {
                requested.put(kind, sent.revision());
                kinds.add(kind);
            }
        }
        if (!kinds.isEmpty()) {
            cluster.scheduler().after(node.watchLag(), () -> deliver(kinds, sent));
        }
    }

    private void deliver(List<WatchedKind> kinds, ApiState sent) {
        kinds.forEach(
                kind -> received.merge(kind, sent, (before, _) -> before.revision() > sent.revision() ? before : sent));
        ApiState nodes = received.get(WatchedKind.NODES);
        ApiState services = received.get(WatchedKind.SERVICES);
        if (nodes != null && services != null) {
            receiver.accept(nodes.withServicesOf(services));
        }
    }
}
