package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A set of nodes that supports round-robin probing, random selection and a memory limit. */
final class ProbeGroup {
    /** Up to this size, scanning all nodes is cheaper than random sampling. */
    private static final int FULL_SCAN_THRESHOLD = 16;

    /** The estimated size of a node without its name and metadata. */
    static final int NODE_OVERHEAD_BYTES = 128;

    private final RandomGenerator random;
    private final int maxBytes;
    private int bytes;
    /** In insertion order. */
    private final List<Node> nodes = new ArrayList<>();

    private final ProbeRing ring;

    ProbeGroup(RandomGenerator random, int maxBytes) {
        this.random = random;
        this.maxBytes = maxBytes;
        this.ring = new ProbeRing(random);
    }

    int size() {
        return nodes.size();
    }

    /** Returns the nodes in insertion order. The caller must not modify the list. */
    List<Node> all() {
        return nodes;
    }

    /** Estimates a node's size, roughly as in a push/pull sync. */
    static int bytes(String name, Bytes meta) {
        return NODE_OVERHEAD_BYTES + name.length() + meta.length();
    }

    /** Returns whether this many more bytes fit. {@link #add} does not check it, because listed nodes are exempt. */
    boolean hasRoomFor(int extraBytes) {
        return bytes + extraBytes <= maxBytes;
    }

    /** Accounts for a change in the length of a node's metadata. */
    void grow(int extraBytes) {
        bytes += extraBytes;
    }

    void add(Node node) {
        bytes += bytes(node.name(), node.meta());
        nodes.add(node);
        ring.add(node.name());
    }

    /** Removes and returns the nodes that match the condition. */
    List<Node> remove(Predicate<Node> condition) {
        List<Node> removed = new ArrayList<>();
        nodes.removeIf(node -> {
            boolean remove = condition.test(node);
            if (remove) {
                bytes -= bytes(node.name(), node.meta());
                ring.remove(node.name());
                removed.add(node);
            }
            return remove;
        });
        return removed;
    }

    ProbeRing ring() {
        return ring;
    }

    /** Returns up to {@code count} random nodes that match the condition. */
    List<Node> choose(int count, Predicate<Node> condition) {
        List<Node> picked = new ArrayList<>(count);
        if (nodes.size() > FULL_SCAN_THRESHOLD) {
            for (int tries = 4 * count; tries > 0 && picked.size() < count; tries--) {
                Node node = nodes.get(random.nextInt(nodes.size()));
                if (!picked.contains(node) && condition.test(node)) {
                    picked.add(node);
                }
            }
        }
        return picked.size() == count ? picked : chooseByScan(count, condition);
    }

    private List<Node> chooseByScan(int count, Predicate<Node> condition) {
        List<Node> candidates = new ArrayList<>(nodes.size());
        for (Node node : nodes) {
            if (condition.test(node)) {
                candidates.add(node);
            }
        }
        int chosen = Math.min(count, candidates.size());
        for (int i = 0; i < chosen; i++) {
            Collections.swap(candidates, i, i + random.nextInt(candidates.size() - i));
        }
        return candidates.subList(0, chosen);
    }
}
