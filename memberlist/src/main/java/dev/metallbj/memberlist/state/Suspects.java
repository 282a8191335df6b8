package dev.metallbj.memberlist.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Holds the suspects, oldest first, so that a step need not scan all nodes. It is almost always empty. */
final class Suspects implements Iterable<Node> {
    private final List<Node> nodes = new ArrayList<>();

    void add(Node node) {
        if (!nodes.contains(node)) {
            nodes.add(node);
        }
    }

    void remove(Node node) {
        nodes.remove(node);
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** Returns a copy, for loops that end suspicions. */
    List<Node> copy() {
        return List.copyOf(nodes);
    }

    @Override
    public Iterator<Node> iterator() {
        return nodes.iterator();
    }
}
