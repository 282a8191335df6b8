package dev.metallbj.runtime.http.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Limits the number of requests that a port handles at once, because each one takes memory and CPU. One client address
 * can never occupy all handlers. Owned by the listener's thread.
 */
final class RequestQueue {

    /** An admission review can take 3 MB of heap. */
    static final int MAX_RUNNING = 4;

    private final List<HttpConnection> waiting = new ArrayList<>();
    private final List<HttpConnection> running = new ArrayList<>();

    void add(HttpConnection connection) {
        waiting.add(connection);
    }

    /** Returns the oldest request that may start now. The caller must pass it to {@link #finished} later. */
    Optional<HttpConnection> next() {
        waiting.removeIf(HttpConnection::isClosed);
        Optional<HttpConnection> next = running.size() == MAX_RUNNING
                ? Optional.empty()
                : waiting.stream().filter(this::isWithinShare).findFirst();
        next.ifPresent(waiting::remove);
        next.ifPresent(running::add);
        return next;
    }

    void finished(HttpConnection connection) {
        running.remove(connection);
    }

    private boolean isWithinShare(HttpConnection connection) {
        return running.stream()
                        .filter(other -> other.client().equals(connection.client()))
                        .count()
                < MAX_RUNNING - 1;
    }
}
