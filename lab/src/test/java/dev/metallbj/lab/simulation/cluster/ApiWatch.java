package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.lab.simulation.time.Alarm;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.function.Consumer;

/**
 * Delivers the API server's states to one speaker. They arrive late, possibly out of order, and not at all while the API
 * server is unreachable.
 */
final class ApiWatch {
    private static final long STARTUP_TIME = 200 * Scheduler.MILLISECOND;
    private static final long RECONNECT_INTERVAL = 700 * Scheduler.MILLISECOND;

    private final Cluster cluster;
    private final Node node;
    private final Consumer<ApiState> receiver;
    private final Alarm reconnect;
    private final Runnable unwatch;
    private long requestedRevision;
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
        if (!node.reachesApi()) {
            reconnect.ringBy(cluster.scheduler().now() + RECONNECT_INTERVAL);
        } else if (sent.revision() > requestedRevision) {
            requestedRevision = sent.revision();
            cluster.scheduler().after(node.watchLag(), () -> receiver.accept(sent));
        }
    }
}
