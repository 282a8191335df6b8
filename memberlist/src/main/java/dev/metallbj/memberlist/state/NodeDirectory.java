package dev.metallbj.memberlist.state;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the node names and peer addresses that the application has supplied. */
final class NodeDirectory {
    private Set<String> nodes = Set.of();
    private Map<String, InetAddress> peers = Map.of();

    void setNodes(Set<String> names) {
        nodes = names;
    }

    void setPeers(Map<String, InetAddress> addresses) {
        peers = addresses;
    }

    /** Returns whether the name is listed as a node or peer. */
    boolean includes(String name) {
        return nodes.contains(name) || peers.containsKey(name);
    }

    /** Returns whether the application has supplied the node names. */
    boolean knowsNodes() {
        return !nodes.isEmpty();
    }

    /** Returns whether there is certainly no such node. No name is excluded before the node names are known. */
    boolean excludes(String name) {
        return knowsNodes() && !includes(name);
    }

    /** Returns the peer's listed address, or null. */
    @Nullable
    InetAddress address(String name) {
        return peers.get(name);
    }
}
