package dev.metallbj.lab.simulation.check;

import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks clients that regained their path to a node that could not notice the outage. The node then has no reason to
 * repeat the claims that the client missed. It notices if it had lost all witnesses for a while, and regains a node
 * together with the client.
 */
final class UnnoticedReconnections {
    private static final long TIME_TO_NOTICE = 3 * Scheduler.SECOND;

    private record Path(Node node, Client client) {}

    private final Cluster cluster;
    private final Connectivity connectivity;
    private final Map<Node, Long> witnessesLostAt = new HashMap<>();
    private final Map<Path, Boolean> connected = new HashMap<>();
    private final Map<Path, Long> unnoticedAt = new HashMap<>();

    UnnoticedReconnections(Cluster cluster, Connectivity connectivity) {
        this.cluster = cluster;
        this.connectivity = connectivity;
    }

    /** Called after a fault has begun or ended. */
    void update() {
        long now = cluster.scheduler().now();
        for (Node node : cluster.nodes()) {
            boolean notices = false;
            if (connectivity.hasLostWitnesses(node)) {
                witnessesLostAt.putIfAbsent(node, now);
            } else {
                Long lostAt = witnessesLostAt.remove(node);
                notices = lostAt != null && now - lostAt >= TIME_TO_NOTICE && connectivity.hearsNode(node);
            }
            for (Client client : cluster.clients()) {
                Path path = new Path(node, client);
                boolean reaches = Connectivity.reaches(node, client);
                if (Boolean.FALSE.equals(connected.put(path, reaches)) && reaches && !notices) {
                    unnoticedAt.put(path, now);
                }
            }
        }
    }

    /** Whether the client's cache may still date from before such a reconnection. */
    boolean isRecent(Node node, Client client) {
        Long at = unnoticedAt.get(new Path(node, client));
        return at != null && cluster.scheduler().now() - at <= Client.EXPIRY_TIME;
    }
}
