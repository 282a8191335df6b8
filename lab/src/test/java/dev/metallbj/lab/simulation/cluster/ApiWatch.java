package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.lab.simulation.time.Alarm;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Delivers the API server's states to one speaker. They arrive late, and not at all while the API server is
 * unreachable. Each watch then resumes after a backoff of its own, and skips to the current state, as with a list.
 */
public final class ApiWatch {
    /** The kinds that change during a history. The speaker Pods arrive with the Nodes. */
    public static final List<WatchedKind> KINDS =
            List.of(WatchedKind.NODES, WatchedKind.SERVICES, WatchedKind.ENDPOINT_SLICES);

    /** The longest pause between a speaker's attempts to open a watch. The pauses grow with the outage. */
    public static final long MAX_BACKOFF = 8 * Scheduler.SECOND;

    private static final long STARTUP_TIME = 200 * Scheduler.MILLISECOND;
    private static final long RECONNECT_INTERVAL = 700 * Scheduler.MILLISECOND;

    private final Cluster cluster;
    private final Node node;
    private final Consumer<ApiState> receiver;
    private final Alarm reconnect;
    private final Runnable unwatch;
    private final Map<WatchedKind, Long> requested = new EnumMap<>(WatchedKind.class);
    private final Map<WatchedKind, ApiState> received = new EnumMap<>(WatchedKind.class);
    private final Map<WatchedKind, Long> lostAt = new EnumMap<>(WatchedKind.class);
    private final Map<WatchedKind, Long> resumesAt = new EnumMap<>(WatchedKind.class);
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
        for (WatchedKind kind : KINDS) {
            if (isOpen(kind) && sent.revision() > requested.getOrDefault(kind, 0L)) {
                requested.put(kind, sent.revision());
                kinds.add(kind);
            }
        }
        if (!kinds.isEmpty()) {
            cluster.scheduler().after(node.watchLag(), () -> deliver(kinds, sent));
        }
    }

    /** Returns whether the watch delivers now. If not, it schedules the next attempt. */
    private boolean isOpen(WatchedKind kind) {
        long now = cluster.scheduler().now();
        if (!node.isWatching(kind)) {
            if (requested.containsKey(kind) && !node.reachesApi()) {
                long outage = now - lostAt.computeIfAbsent(kind, _ -> now);
                resumesAt.put(kind, now + (long) (Math.min(outage, MAX_BACKOFF) * node.backoffShare(kind)));
            }
            reconnect.ringBy(now + RECONNECT_INTERVAL);
            return false;
        }
        long due = resumesAt.getOrDefault(kind, now);
        if (now < due) {
            reconnect.ringBy(due);
            return false;
        }
        lostAt.remove(kind);
        return true;
    }

    private void deliver(List<WatchedKind> kinds, ApiState sent) {
        if (received.size() < KINDS.size()) {
            node.recordFirstList();
        }
        kinds.forEach(
                kind -> received.merge(kind, sent, (before, _) -> before.revision() > sent.revision() ? before : sent));
        ApiState nodes = received.get(WatchedKind.NODES);
        ApiState services = received.get(WatchedKind.SERVICES);
        ApiState slices = received.get(WatchedKind.ENDPOINT_SLICES);
        if (nodes != null && services != null && slices != null) {
            receiver.accept(nodes.withServicesOf(services, slices));
        }
    }
}
