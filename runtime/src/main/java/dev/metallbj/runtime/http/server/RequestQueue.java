package dev.metallbj.runtime.http.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Limits the number of requests that a port handles at once, because each one takes memory and CPU. One client address
 * can never occupy all handlers with slow requests, nor with other requests. Owned by the listener's thread.
 */
final class RequestQueue {

    /** An admission review can take 3 MB of heap. */
    static final int MAX_RUNNING = 4;

    private final List<HttpConnection> waiting = new ArrayList<>();
    private final List<HttpConnection> running = new ArrayList<>();

    private final Predicate<String> isSlow;

    /** @param isSlow as in {@link Routes} */
    RequestQueue(Predicate<String> isSlow) {
        this.isSlow = isSlow;
    }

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
                        .filter(other -> isSlow.test(other.path()) == isSlow.test(connection.path()))
                        .count()
                < MAX_RUNNING - 1;
    }
}
