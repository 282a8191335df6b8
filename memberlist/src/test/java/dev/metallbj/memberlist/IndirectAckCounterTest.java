package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Output.Way;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks when UDP to a member counts as blocked. */
class IndirectAckCounterTest {
    private static final Endpoint PEER = new Endpoint(InetAddress.ofLiteral("192.0.2.2"), 7946);

    private final IndirectAckCounter counter = new IndirectAckCounter();
    private long now;

    @Test
    void udpIsBlockedFromTheSecondIndirectAckUntilADirectOne() {
        ackNextProbe(Way.STREAM);
        assertFalse(counter.isUdpBlocked(PEER));
        ackNextProbe(Way.RELAYED);
        assertTrue(counter.isUdpBlocked(PEER));
        ackNextProbe(Way.DIRECT);
        assertFalse(counter.isUdpBlocked(PEER));
    }

    @Test
    void aThrottledMemberWhoseUdpAcksArriveLateIsNotBlocked() {
        for (int probe = 0; probe < 5; probe++) {
            ackNextProbe(Way.STREAM);
            assertFalse(counter.isUdpBlocked(PEER));
            counter.recordUdpAck(PEER, ++now);
        }
    }

    @Test
    void aThrottledMemberThatAcksSeveralProbesAtOnceIsNotBlocked() {
        counter.recordAck(PEER, Way.STREAM, 1, 100);
        counter.recordAck(PEER, Way.RELAYED, 2, 101);
        assertFalse(counter.isUdpBlocked(PEER));

        counter.recordAck(PEER, Way.DIRECT, 110, 200);
        counter.recordAck(PEER, Way.STREAM, 110, 201);
        counter.recordAck(PEER, Way.STREAM, 120, 202);
        assertFalse(counter.isUdpBlocked(PEER));
    }

    @Test
    void aFormerMemberIsForgotten() {
        ackNextProbe(Way.STREAM);
        ackNextProbe(Way.STREAM);
        counter.retain(List.of());
        assertFalse(counter.isUdpBlocked(PEER));
    }

    private void ackNextProbe(Way way) {
        now += 2;
        counter.recordAck(PEER, way, now - 1, now);
    }
}
