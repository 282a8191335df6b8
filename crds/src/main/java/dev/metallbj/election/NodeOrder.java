package dev.metallbj.election;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.config.IpAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The cluster's nodes sorted by {@code sha256(node + "#" + ip)} for one IP (behaviour 5.5).
 *
 * <p>Hashing is the expensive part of an election, and depends only on the names and the IP. Callers therefore keep one
 * instance per IP and update it with {@link #withNodes}, so that a changed node costs nothing and a new one a few
 * hashes. Only the first {@link #MAX_STORED_NAMES} names are stored, so that thousands of Services with a thousand
 * nodes fit in memory; usually only the first two are needed.
 */
public final class NodeOrder {
    /** The maximum number of stored names. */
    static final int MAX_STORED_NAMES = 128;

    private final IpAddress ip;
    private final Set<String> all;
    private final List<String> first;

    private NodeOrder(IpAddress ip, Set<String> all, List<String> first) {
        this.ip = ip;
        this.all = all;
        this.first = List.copyOf(first);
    }

    /** Hashes every name; the order of {@code nodes} does not matter. */
    public static NodeOrder of(IpAddress ip, Collection<String> nodes) {
        return of(ip, Set.copyOf(nodes));
    }

    private static NodeOrder of(IpAddress ip, Set<String> nodes) {
        List<String> ordered = sortByHash(ip, nodes);
        return new NodeOrder(ip, nodes, ordered.subList(0, Math.min(MAX_STORED_NAMES, ordered.size())));
    }

    /** Returns the first node in the order for the IP, without sorting the others. Empty if there are no nodes. */
    public static Optional<String> lowestHash(IpAddress ip, List<String> nodes) {
        if (nodes.size() < 2) {
            return nodes.stream().findFirst();
        }
        NodeHash hash = new NodeHash(ip);
        return nodes.stream()
                .map(node -> Map.entry(hash.of(node), node))
                .min(Map.Entry.comparingByKey(Arrays::compareUnsigned))
                .map(Map.Entry::getValue);
    }

    /** Returns the names sorted for the IP, at the cost of one hash each. */
    static List<String> sortByHash(IpAddress ip, Collection<String> nodes) {
        NodeHash hash = new NodeHash(ip);
        TreeMap<byte[], String> byHash = new TreeMap<>(Arrays::compareUnsigned);
        for (String node : nodes) {
            byHash.put(hash.of(node), node);
        }
        return List.copyOf(byHash.values());
    }

    /** Returns the order of these nodes. It is this object if they are unchanged; each new node costs a few hashes. */
    public NodeOrder withNodes(Set<String> target) {
        if (target.equals(all)) {
            return this;
        }
        Set<String> nodes = Set.copyOf(target);
        List<String> kept = new ArrayList<>(first.size());
        for (String node : first) {
            if (nodes.contains(node)) {
                kept.add(node);
            }
        }
        List<String> added = new ArrayList<>();
        for (String node : nodes) {
            if (!all.contains(node)) {
                added.add(node);
            }
        }
        boolean wasWhole = isComplete();
        if (added.size() > kept.size() / 4 || !wasWhole && kept.size() < MAX_STORED_NAMES / 2) {
            return of(ip, nodes);
        }
        insert(kept, added, wasWhole);
        return new NodeOrder(ip, nodes, kept.subList(0, Math.min(MAX_STORED_NAMES, kept.size())));
    }

    /** Returns the IP that the nodes are ordered for. */
    public IpAddress ip() {
        return ip;
    }

    /** Returns all names, lowest hash first. If not all are stored, they are hashed again. */
    public List<String> nodes() {
        return isComplete() ? first : sortByHash(ip, all);
    }

    /** Returns the same order with all names stored. */
    public NodeOrder complete() {
        return isComplete() ? this : new NodeOrder(ip, all, nodes());
    }

    /** Returns the stored start of {@link #nodes}: all names, or at least a few dozen. */
    List<String> first() {
        return first;
    }

    /** Returns whether {@link #first} contains all nodes. */
    boolean isComplete() {
        return first.size() == all.size();
    }

    /**
     * Inserts new nodes at their positions.
     *
     * @param whole whether {@code ordered} is complete, so that no unknown name follows its last entry
     */
    private void insert(List<String> ordered, List<String> added, boolean whole) {
        NodeHash hash = new NodeHash(ip);
        for (String node : added) {
            int position = position(ordered, hash.of(node), hash);
            if (whole || position < ordered.size()) {
                ordered.add(position, node);
            }
        }
    }

    private static int position(List<String> ordered, byte[] target, NodeHash hash) {
        int low = 0;
        int high = ordered.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(hash.of(ordered.get(middle)), target) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Hashes node names for one IP, reusing one digest object. */
    private static final class NodeHash {
        private final MessageDigest digest;
        private final byte[] suffix;

        NodeHash(IpAddress ip) {
            suffix = ("#" + ip).getBytes(UTF_8);
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every Java platform has SHA-256", e);
            }
        }

        byte[] of(String node) {
            digest.update(node.getBytes(UTF_8));
            return digest.digest(suffix);
        }
    }
}
