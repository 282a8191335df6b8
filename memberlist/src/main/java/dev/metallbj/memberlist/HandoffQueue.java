package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.wire.Message;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Queues received updates until all packets have been read. Alive messages are processed first, and each kind newest
 * first, so that a stale update cannot declare a member dead that has already refuted it.
 */
final class HandoffQueue {
    private final int depth;
    private final ArrayDeque<Input.Received> aliveUpdates = new ArrayDeque<>();
    private final ArrayDeque<Input.Received> otherUpdates = new ArrayDeque<>();

    /**
     * @param depth the capacity of each of the two queues
     */
    HandoffQueue(int depth) {
        this.depth = depth;
    }

    /** Queues an update, or returns false if the queue is full. */
    boolean add(Input.Received update) {
        ArrayDeque<Input.Received> queue = update.message() instanceof Message.Alive ? aliveUpdates : otherUpdates;
        if (queue.size() >= depth) {
            return false;
        }
        queue.addLast(update);
        return true;
    }

    boolean isEmpty() {
        return aliveUpdates.isEmpty() && otherUpdates.isEmpty();
    }

    Input.@Nullable Received takeNewest() {
        Input.Received update = aliveUpdates.pollLast();
        return update == null ? otherUpdates.pollLast() : update;
    }
}
