package dev.metallbj.runtime.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.http.server.OpenConnections.Phase;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which connection is evicted at the limit. */
class OpenConnectionsTest {

    private final OpenConnections<FakeConnection> open = new OpenConnections<>(4);
    private final List<String> evicted = new ArrayList<>();
    private long clock = Long.MAX_VALUE - 2; // overflows during the test

    private final class FakeConnection implements OpenConnections.Connection {
        private final String name;
        private final Phase phase;
        private final long since = clock++;

        FakeConnection(String name, Phase phase) {
            this.name = name;
            this.phase = phase;
        }

        @Override
        public InetAddress client() {
            try {
                return InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, (byte) name.charAt(0)});
            } catch (UnknownHostException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public Phase phase() {
            return phase;
        }

        @Override
        public long since() {
            return since;
        }

        @Override
        public void close() {
            evicted.add(name);
        }
    }

    private boolean add(String name, Phase phase) {
        return open.add(new FakeConnection(name, phase));
    }

    @Test
    void theBusiestClientLosesItsOldestConnectionWithoutARequest() {
        add("a1", Phase.IDLE);
        add("a2", Phase.NEW);
        add("a3", Phase.NEW);
        add("b1", Phase.NEW);
        assertTrue(add("c1", Phase.NEW));
        assertEquals(List.of("a2"), evicted);
        assertTrue(add("a4", Phase.NEW), "the client's newest connection is accepted");
        assertEquals(List.of("a2", "a3"), evicted);
        assertEquals(4, open.all().size());
    }

    @Test
    void anActiveConnectionIsEvictedOnlyForAnotherClient() {
        for (String name : List.of("a1", "a2", "a3", "a4")) {
            add(name, Phase.ACTIVE);
        }
        assertFalse(add("a5", Phase.NEW));
        assertEquals(List.of("a5"), evicted);
        assertTrue(add("b1", Phase.NEW));
        assertEquals(List.of("a5", "a1"), evicted);
    }

    @Test
    void aRemovedConnectionDoesNotCountTowardsTheLimit() {
        FakeConnection first = new FakeConnection("a1", Phase.NEW);
        open.add(first);
        for (String name : List.of("a2", "a3", "a4")) {
            add(name, Phase.NEW);
        }
        open.remove(first);
        add("a5", Phase.NEW);
        assertEquals(List.of(), evicted);
        open.all().forEach(FakeConnection::close);
        assertEquals(List.of("a2", "a3", "a4", "a5"), evicted);
    }
}
