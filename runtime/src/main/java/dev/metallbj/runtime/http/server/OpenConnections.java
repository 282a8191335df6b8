package dev.metallbj.runtime.http.server;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the open connections of one port. At the limit, the client with the most connections loses one, so that no
 * client can lock others out. Owned by the listener's thread.
 */
final class OpenConnections<C extends OpenConnections.Connection> {

    /** The phases of a connection, in the order in which connections are evicted. */
    enum Phase {
        /** The client has completed neither a TLS handshake nor a request. */
        NEW,
        /** The connection is ready for the next request. */
        IDLE,
        /** A request is being handled. */
        ACTIVE
    }

    /** A connection that can be evicted. */
    interface Connection {

        InetAddress client();

        Phase phase();

        /** Returns when the current phase began, in {@link System#nanoTime}. */
        long since();

        /** Closes the connection immediately. */
        void close();
    }

    private final int limit;
    private final Set<C> open = new LinkedHashSet<>();

    OpenConnections(int limit) {
        this.limit = limit;
    }

    /**
     * Adds a connection, and evicts another one if necessary.
     *
     * @return false if the new connection itself was closed, because its client has the most connections and all of
     *     them are active
     */
    boolean add(C connection) {
        Optional<C> victim = open.size() < limit ? Optional.empty() : victim(connection);
        open.add(connection);
        victim.ifPresent(open::remove);
        victim.ifPresent(Connection::close);
        return open.contains(connection);
    }

    private Optional<C> victim(C newcomer) {
        Map<InetAddress, Integer> counts = new HashMap<>();
        open.forEach(existing -> counts.merge(existing.client(), 1, Integer::sum));
        int own = counts.getOrDefault(newcomer.client(), 0);
        Map.Entry<InetAddress, Integer> greatest =
                counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        if (own < greatest.getValue()) {
            return cheapest(greatest.getKey(), Phase.ACTIVE);
        }
        return cheapest(newcomer.client(), Phase.IDLE).or(() -> Optional.of(newcomer));
    }

    /** Returns the client's connection that is cheapest to lose. */
    private Optional<C> cheapest(InetAddress client, Phase atMost) {
        long now = System.nanoTime();
        return open.stream()
                .filter(existing ->
                        existing.client().equals(client) && existing.phase().compareTo(atMost) <= 0)
                .min(Comparator.<C, Phase>comparing(Connection::phase)
                        .thenComparingLong(existing -> existing.since() - now));
    }

    void remove(C connection) {
        open.remove(connection);
    }

    /** Returns a copy of the open connections. */
    List<C> all() {
        return List.copyOf(open);
    }
}
