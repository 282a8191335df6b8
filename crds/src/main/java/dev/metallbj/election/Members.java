package dev.metallbj.election;

import java.util.HashSet;
import java.util.Set;

/**
 * The nodes with a live speaker: alive or suspect in gossip (behaviour 5.4), or with a healthy Pod if gossip is off.
 */
public sealed interface Members {
    /** Every node counts as live, because gossip is off and the speaker Pods are unknown. */
    Members EVERY_NODE = new EveryNode();

    /** Returns exactly these members; the set may be empty. */
    static Members of(Set<String> nodes) {
        return new Live(nodes);
    }

    boolean isLive(String node);

    /** Returns a copy with the node added, for example a speaker that is known only from its frames (behaviour 7.3). */
    Members with(String node);

    /** Returns a copy without the node, for example a speaker that is about to be declared dead. */
    Members without(String node);

    /** Returns the members that are not live in {@code other}; empty if every node counts. */
    Set<String> missingIn(Members other);

    /** See {@link Members#EVERY_NODE}. */
    record EveryNode() implements Members {
        @Override
        public boolean isLive(String node) {
            return true;
        }

        @Override
        public Members with(String node) {
            return this;
        }

        @Override
        public Members without(String node) {
            return this;
        }

        @Override
        public Set<String> missingIn(Members other) {
            return Set.of();
        }
    }

    /** See {@link Members#of}. */
    record Live(Set<String> nodes) implements Members {
        public Live {
            nodes = Set.copyOf(nodes);
        }

        @Override
        public boolean isLive(String node) {
            return nodes.contains(node);
        }

        @Override
        public Members with(String node) {
            Set<String> more = new HashSet<>(nodes);
            more.add(node);
            return new Live(more);
        }

        @Override
        public Members without(String node) {
            Set<String> fewer = new HashSet<>(nodes);
            fewer.remove(node);
            return new Live(fewer);
        }

        @Override
        public Set<String> missingIn(Members other) {
            Set<String> missing = new HashSet<>(nodes);
            missing.removeIf(other::isLive);
            return missing;
        }
    }
}
