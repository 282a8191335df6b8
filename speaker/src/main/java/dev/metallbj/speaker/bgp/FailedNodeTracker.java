package dev.metallbj.speaker.bgp;

import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.membership.GroupSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the failed nodes whose lost routes this speaker has to report. Both Kubernetes and gossip must consider a node
 * down: BGP keeps working if only its kubelet has stopped, or if only gossip is blocked.
 */
final class FailedNodeTracker {
    private final String node;
    private final ClusterCaches cluster;
    private final Supplier<GroupSnapshot> group;
    private final Set<String> notReady = new HashSet<>();

    FailedNodeTracker(String node, ClusterCaches cluster, Supplier<GroupSnapshot> group) {
        this.node = node;
        this.cluster = cluster;
        this.group = group;
    }

    /** Returns the nodes that have become NotReady since the last call. One thread only. */
    List<String> takeNotReady() {
        List<String> current = cluster.nodeNames().stream()
                .filter(name -> !cluster.isNodeUp(name))
                .toList();
        notReady.retainAll(Set.copyOf(current));
        return current.stream().filter(notReady::add).toList();
    }

    /** Returns whether the node has failed, and this speaker is the first of the live ones by name. Any thread. */
    boolean mustReport(String failed) {
        GroupSnapshot members = group.get();
        return !cluster.isNodeUp(failed)
                && members.peers().containsKey(failed)
                && !members.isLive(failed)
                && members.live().stream().allMatch(peer -> peer.compareTo(node) > 0);
    }
}
