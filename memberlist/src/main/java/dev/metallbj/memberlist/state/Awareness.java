package dev.metallbj.memberlist.state;

/**
 * Lifeguard's local health score, where 0 is healthy. A node whose probes fail only for itself, or that has to refute
 * suspicions, is probably slow, and gives other members more time.
 */
final class Awareness {
    private final int max;
    private int score;

    /** @param max the score stays below this */
    Awareness(int max) {
        this.max = max;
    }

    void apply(int delta) {
        score = Math.clamp(score + delta, 0, max - 1);
    }

    int score() {
        return score;
    }

    long scale(long timeout) {
        return timeout * (score + 1);
    }
}
