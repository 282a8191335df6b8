package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Nodes that are probed in turn, and of which some are chosen at random. */
final class ProbeGroup {
    /** In groups up to this size a look at all of them is cheaper than random tries. */
    private static final int SCAN_ALL = 16;

    /** What a node takes besides its name and metadata, in the same measure. */
    static final int BYTES_EACH = 128;

    private final RandomGenerator random;
    private final int maxBytes;
    private int bytes;
    /** In the order in which they came. */
    private final List<Node> row = new ArrayList<>();

    private final ProbeRing ring;

    /** @param maxBytes see {@link #hasRoomFor} */
    ProbeGroup(RandomGenerator random, int maxBytes) {
        this.random = random;
        this.maxBytes = maxBytes;
        this.ring = new ProbeRing(random);
    }

    int size() {
        return row.size();
    }

    /** In the order in which they came; not to be changed. */
    List<Node> all() {
        return row;
    }

    /** What a node takes here, roughly as in an exchange. */
    static int bytes(String name, Bytes meta) {
        return BYTES_EACH + name.length() + meta.length();
    }

    /** Whether the bound is kept with so many bytes more. Who need not keep it is added all the same. */
    boolean hasRoomFor(int more) {
        return bytes + more <= maxBytes;
    }

    /** The metadata of a node in here has become so much longer. */
    void grow(int more) {
        bytes += more;
    }

    void add(Node node) {
        bytes += bytes(node.name(), node.meta());
        row.add(node);
        ring.add(node.name());
    }

    /** Takes out all that fulfil the condition, and returns them. */
    List<Node> remove(Predicate<Node> condition) {
        List<Node> removed = new ArrayList<>();
        row.removeIf(node -> {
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

    /** The order of the turns. */
    ProbeRing ring() {
        return ring;
    }

    /** Up to {@code count} that fulfil the condition, at random. */
    List<Node> choose(int count, Predicate<Node> condition) {
        List<Node> picked = new ArrayList<>(count);
        if (row.size() > SCAN_ALL) {
            for (int tries = 4 * count; tries > 0 && picked.size() < count; tries--) {
                Node node = row.get(random.nextInt(row.size()));
                if (!picked.contains(node) && condition.test(node)) {
                    picked.add(node);
                }
            }
        }
        return picked.size() == count ? picked : chooseOfAll(count, condition);
    }

    private List<Node> chooseOfAll(int count, Predicate<Node> condition) {
        List<Node> candidates = new ArrayList<>(row.size());
        for (Node node : row) {
            if (condition.test(node)) {
                candidates.add(node);
            }
        }
        int chosen = Math.min(count, candidates.size());
        for (int i = 0; i < chosen; i++) {
            int other = i + random.nextInt(candidates.size() - i);
            Node swapped = candidates.get(other);
            candidates.set(other, candidates.get(i));
            candidates.set(i, swapped);
        }
        return candidates.subList(0, chosen);
    }
}
