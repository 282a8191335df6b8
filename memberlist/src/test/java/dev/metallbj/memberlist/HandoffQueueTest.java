package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** Checks the order in which received updates are processed. */
class HandoffQueueTest {
    private static final InetAddress ADDRESS = InetAddress.ofLiteral("192.0.2.1");

    private final HandoffQueue handoff = new HandoffQueue(2);

    @Test
    void returnsAliveUpdatesFirstAndEachKindNewestFirst() {
        Input.Received suspect = received(new Message.Suspect(1, "a", "b"));
        Input.Received dead = received(new Message.Dead(1, "a", "b"));
        Input.Received older = received(alive(2));
        Input.Received newer = received(alive(3));
        for (Input.Received one : new Input.Received[] {suspect, older, dead, newer}) {
            assertTrue(handoff.add(one));
        }
        assertFalse(handoff.add(received(alive(4))), "no more than two");
        assertEquals(newer, handoff.takeNewest());
        assertEquals(older, handoff.takeNewest());
        assertEquals(dead, handoff.takeNewest());
        assertEquals(suspect, handoff.takeNewest());
        assertNull(handoff.takeNewest());
    }

    private static Message alive(long incarnation) {
        return new Message.Alive(incarnation, "a", Bytes.of(ADDRESS), 7946, Bytes.EMPTY, Versions.MEMBERLIST);
    }

    private static Input.Received received(Message message) {
        return new Input.Received(new Endpoint(ADDRESS, 7946), message);
    }
}
