package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.leader.Term;
import java.util.SortedMap;

/**
 * Work that only the leader does. All calls run on the reconciler thread and must not block. In each term the order is
 * {@code begun}, any number of {@code counted}, and {@code ended}.
 */
public interface TermListener {

    /**
     * Called when this controller becomes the leader. State from earlier terms must be discarded.
     *
     * @param term must be checked before each write
     */
    void begun(Term term);

    /**
     * Called 100 ms after the allocator may have changed, once for all changes in that time.
     *
     * @param pools the counters of every pool, by name
     */
    void poolsCounted(SortedMap<String, PoolCounters> pools);

    /** Called when this controller loses the leadership. No write may be sent afterwards. */
    void ended();

    /** Returns a listener that notifies this one and then {@code second}. */
    default TermListener and(TermListener second) {
        TermListener first = this;
        return new TermListener() {
            @Override
            public void begun(Term term) {
                first.begun(term);
                second.begun(term);
            }

            @Override
            public void poolsCounted(SortedMap<String, PoolCounters> pools) {
                first.poolsCounted(pools);
                second.poolsCounted(pools);
            }

            @Override
            public void ended() {
                first.ended();
                second.ended();
            }
        };
    }
}
