package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.cluster.SpeakerProcess;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Traffic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks clients that regained their path to a node while that node heard no additional speaker. The node then has no
 * reason to repeat the claims that the client missed.
 */
final class UnnoticedReconnections {
    private record Path(Node node, Client client) {}

    private final Cluster cluster;
    private final Map<Node, Set<Node>> audiblePeers = new HashMap<>();
    private final Set<Path> broken = new HashSet<>();
    private final Map<Path, Long> unnoticedAt = new HashMap<>();

    UnnoticedReconnections(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Called after a fault has begun or ended, and once a second because speakers start and stop in between. */
    void update() {
        for (Node node : cluster.nodes()) {
            Set<Node> peers = cluster.nodes().stream()
                    .filter(peer -> !peer.equals(node)
                            && peer.speaker().filter(SpeakerProcess::isActive).isPresent()
                            && connects(node, peer.servicePort()))
                    .collect(Collectors.toSet());
            boolean hearsNewPeer = !audiblePeers.getOrDefault(node, Set.of()).containsAll(peers);
            audiblePeers.put(node, peers);
            for (Client client : cluster.clients()) {
                Path path = new Path(node, client);
                if (!connects(node, client.port())) {
                    broken.add(path);
                } else if (broken.remove(path) && !hearsNewPeer) {
                    unnoticedAt.put(path, cluster.scheduler().now());
                }
            }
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
