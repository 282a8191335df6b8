package dev.metallbj.runtime.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.http.server.OpenConnections.Phase;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when a waiting connection is served. The first letter of a connection's name identifies its client. */
class ConnectionQueueTest {

    private static final long NEVER = 1_000;

    private final ConnectionQueue<FakeConnection> queue = new ConnectionQueue<>(4, 2);
    private final List<String> closed = new ArrayList<>();

    private record FakeConnection(String name, long stallsAt, List<String> closed)
            implements ConnectionQueue.Connection {
        @Override
        public InetAddress client() {
            return InetAddress.ofLiteral("192.0.2." + (int) name.charAt(0));
        }

        @Override
        public Phase phase() {
            return Phase.NEW;
        }

        @Override
        public long since() {
            return 0;
        }

        @Override
        public boolean isClosed() {
            return closed.contains(name);
        }

        @Override
        public void close() {
            closed.add(name);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof FakeConnection that && name.equals(that.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    @Test
    void connectionsBeyondTheShareWaitInOrderAndDoNotDelayOtherClients() {
        Stream.of("a1", "a2", "a3", "a4", "a5", "b1").forEach(name -> add(name, NEVER));
        assertEquals(List.of("a1", "a2", "b1"), admitted(0));
        assertEquals(List.of(), closed);
        closed.addAll(List.of("a1", "a3"));
        assertEquals(List.of("a4"), admitted(0));
        assertTrue(queue.hasWaiting());
    }

    @Test
    void aStalledConnectionMakesRoomAndIsClosedOnlyAtTheLimit() {
        add("b1", 10);
        add("a1", 30);
        add("a2", 20);
        add("a3", NEVER);
        add("a4", NEVER);
        assertEquals(List.of("b1", "a1", "a2"), admitted(19));
        assertEquals(List.of("a3"), admitted(20));
        assertEquals(List.of(), closed);
        assertEquals(List.of("a4"), admitted(40));
        assertEquals(List.of("a2"), closed);
        assertFalse(queue.hasWaiting());
    }

    @Test
    void clientsThatUseUpTheLimitDoNotLockOutAnother() {
        Stream.of("a1", "a2", "b1", "b2", "c1").forEach(name -> add(name, NEVER));
        assertEquals(List.of("a1", "a2", "b1", "b2", "c1"), admitted(0));
        assertEquals(1, closed.size());
        assertFalse(closed.contains("c1"));
    }

    private void add(String name, long stallsAt) {
        queue.add(new FakeConnection(name, stallsAt, closed));
    }

    private List<String> admitted(long now) {
        List<String> names = new ArrayList<>();
        for (var next = queue.next(now); next.isPresent(); next = queue.next(now)) {
            names.add(next.get().name());
        }
        return names;
    }
}
