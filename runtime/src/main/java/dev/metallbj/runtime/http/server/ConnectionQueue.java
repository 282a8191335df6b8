package dev.metallbj.runtime.http.server;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Limits the connections that a port reads from, because each one then takes memory. A client that already has its
 * share waits until one of its connections closes or stalls. The API server opens a connection for each concurrent
 * webhook call, and does not repeat a call whose connection was closed. Owned by the listener's thread.
 */
final class ConnectionQueue<C extends ConnectionQueue.Connection> {

    /** A connection that can wait. */
    interface Connection extends OpenConnections.Connection {

        boolean isClosed();

        /** Returns from when it no longer counts towards its client's share, in {@link System#nanoTime}. */
        long stallsAt();
    }

    private final int limit;
    private final int clientShare;
    private final OpenConnections<C> served;
    private final List<C> waiting = new ArrayList<>();

    ConnectionQueue(int limit, int clientShare) {
        this.limit = limit;
        this.clientShare = clientShare;
        this.served = new OpenConnections<>(limit);
    }

    /** Adds a connection whose first data has arrived. */
    void add(C connection) {
        waiting.add(connection);
    }

    /**
     * Returns the oldest waiting connection that can be served now. At the limit, this closes another one.
     *
     * @param polledAt the time up to which all input has been read. A connection has not stalled just because this
     *     process was slow to read from it.
     */
    Optional<C> next(long polledAt) {
        waiting.removeIf(Connection::isClosed);
        served.all().stream().filter(Connection::isClosed).forEach(served::remove);
        Set<InetAddress> full = new HashSet<>();
        for (C connection : waiting) {
            if (!full.contains(connection.client()) && isWithinShare(connection.client(), polledAt)) {
                if (served.all().size() >= limit) {
                    closeStalled(polledAt);
                }
                waiting.remove(connection);
                served.add(connection);
                return Optional.of(connection);
            }
            full.add(connection.client());
        }
        return Optional.empty();
    }

    private boolean isWithinShare(InetAddress client, long polledAt) {
        return served.all().stream()
                        .filter(connection -> connection.client().equals(client))
                        .filter(connection -> connection.stallsAt() - polledAt > 0)
                        .count()
                < clientShare;
    }

    /** Closes the longest-stalled connection of the client with the most, so that none in use has to be evicted. */
    private void closeStalled(long polledAt) {
        served.all().stream().collect(Collectors.groupingBy(Connection::client)).values().stream()
                .max(Comparator.comparingInt(List::size))
                .flatMap(most -> most.stream().min(Comparator.comparingLong(one -> one.stallsAt() - polledAt)))
                .filter(connection -> connection.stallsAt() - polledAt <= 0)
                .ifPresent(connection -> {
                    served.remove(connection);
                    connection.close();
                });
    }

    /** Returns whether a connection is waiting, in which case {@link #next} must also be called without any input. */
    boolean hasWaiting() {
        return !waiting.isEmpty();
    }
}
