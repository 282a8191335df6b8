package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Traffic;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks clients that regained their path to a node while no additional speaker became audible to it for long enough to
 * be probed. The node then has no reason to repeat the claims that the client missed.
 */
final class UnnoticedReconnections {
    /** A speaker that was out of reach is probed once a second, at the next full audit interval. */
    private static final long TIME_TO_NOTICE = 2 * Scheduler.SECOND;

    private record Path(Node node, Client client) {}

    private record Reconnection(long at, Set<Node> newPeers) {}

    private final Cluster cluster;
    private final Map<Node, Set<Node>> audiblePeers = new HashMap<>();
    private final Set<Path> broken = new HashSet<>();
    private final Map<Path, Reconnection> recent = new HashMap<>();
    private final Map<Path, Long> unnoticedAt = new HashMap<>();

    UnnoticedReconnections(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Called after a fault has begun or ended, and once a second because speakers start and stop in between. */
    void update() {
        for (Node node : cluster.nodes()) {
            Set<Node> peers = cluster.nodes().stream()
                    .filter(peer -> !peer.equals(node) && peer.hasActiveSpeaker() && connects(node, peer.servicePort()))
                    .collect(Collectors.toSet());
            Set<Node> newPeers = new HashSet<>(peers);
            newPeers.removeAll(audiblePeers.getOrDefault(node, Set.of()));
            audiblePeers.put(node, peers);
            for (Client client : cluster.clients()) {
                update(new Path(node, client), peers, newPeers);
            }
        }
    }

    private void update(Path path, Set<Node> peers, Set<Node> newPeers) {
        long now = cluster.scheduler().now();
        if (!connects(path.node, path.client.port())) {
            broken.add(path);
        } else if (broken.remove(path)) {
            recent.put(path, new Reconnection(now, newPeers));
        }
        Reconnection last = recent.get(path);
        if (last != null && now - last.at < TIME_TO_NOTICE && Collections.disjoint(last.newPeers, peers)) {
            unnoticedAt.put(path, last.at);
        }
    }

    /** Whether the client's cache may still date from before such a reconnection. */
    boolean isRecent(Node node, Client client) {
        Long at = unnoticedAt.get(new Path(node, client));
        return at != null && cluster.scheduler().now() - at <= Client.EXPIRY_TIME;
    }

    private boolean connects(Node node, Port other) {
        return cluster.serviceSegment().connects(node.servicePort(), other, Traffic.CLIENT);
    }
}
