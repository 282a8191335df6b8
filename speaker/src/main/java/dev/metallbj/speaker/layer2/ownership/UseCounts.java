package dev.metallbj.speaker.layer2.ownership;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Counts how many Services use each value, so that the values in use are known without visiting all Services. */
final class UseCounts<T> {
    private final T none;
    private final Map<T, Integer> counts = new HashMap<>();

    /** @param none the value that is not counted */
    UseCounts(T none) {
        this.none = none;
    }

    /** Moves one use to another value, and returns that value. */
    T replace(T before, T after) {
        if (!before.equals(after)) {
            counts.computeIfPresent(before, (_, count) -> count == 1 ? null : count - 1);
            if (!after.equals(none)) {
                counts.merge(after, 1, Integer::sum);
            }
        }
        return after;
    }

    /** Returns a live view of the values that are in use. */
    Set<T> inUse() {
        return counts.keySet();
    }
}
