package dev.metallbj.memberlist.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Orders the probes so that each node is probed once per round. Adjacent nodes may swap places between rounds, so that
 * no two members stay in lockstep and no node waits longer than one round plus one interval. With the full shuffle of
 * hashicorp/memberlist, a node can wait for two rounds. Small groups keep their order, because one extra interval is a
 * large part of their round.
 */
final class ProbeRing {
    /** The largest group that keeps its order, including this node. */
    private static final int MAX_FIXED_ORDER_SIZE = 8;

    private final List<String> names = new ArrayList<>();
    private final RandomGenerator random;
    private int next;

    ProbeRing(RandomGenerator random) {
        this.random = random;
    }

    /** Inserts the name at a random position. */
    void add(String name) {
        names.add(name);
        Collections.swap(names, names.size() - 1, random.nextInt(names.size()));
    }

    void remove(String name) {
        int index = names.indexOf(name);
        if (index < 0) {
            return;
        }
        names.remove(index);
        if (index < next) {
            next--;
        }
    }

    boolean isAtEnd() {
        return next >= names.size();
    }

    /** Starts another round, in nearly the same order. */
    void startRound() {
        next = 0;
        if (names.size() <= MAX_FIXED_ORDER_SIZE) {
            return;
        }
        for (int i = 1 + random.nextInt(2); i < names.size(); i += 2) {
            if (random.nextBoolean()) {
                Collections.swap(names, i - 1, i);
            }
        }
    }

    /** Returns the next name of this round. The round must not be at its end. */
    String next() {
        return names.get(next++);
    }
}
