package dev.metallbj.speaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.MemberMetaCodec;
import dev.metallbj.speaker.membership.meta.SilenceReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailoverTimeTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final FailoverTime time = started(FailoverTime.DEFAULT);
    private final Map<String, SilenceReport> sent = new HashMap<>();

    private static FailoverTime started(Duration configured) {
        FailoverTime time = new FailoverTime(configured, 0);
        time.started(0);
        return time;
    }

    private static GroupSnapshot group(Status status) {
        return new GroupSnapshot(Phase.JOINED, 0, Map.of("b", new Peer(status, Optional.empty(), 0, 0)), 0, 0);
    }

    private static SilenceReport pause(long millis) {
        return new SilenceReport(Duration.ofMillis(millis), true);
    }

    @Test
    void aNodeIsToldOnceThatItHasReturnedSoon() {
        time.tookOver("b", 10 * SECOND);
        time.follow(group(Status.DEAD), false, 11 * SECOND, sent::put);
        assertEquals(Map.of(), sent);
        time.follow(group(Status.ALIVE), false, 12 * SECOND, sent::put);
        time.follow(group(Status.ALIVE), false, 13 * SECOND, sent::put);
        assertEquals(Map.of("b", pause(2_000)), sent);
    }

    @Test
    void aSpeakerThatHasLostCarrierBlamesNoOtherNode() {
        time.tookOver("b", 10 * SECOND);
        time.follow(group(Status.DEAD), true, 11 * SECOND, sent::put);
        time.follow(group(Status.ALIVE), false, 12 * SECOND, sent::put);
        assertEquals(Map.of(), sent);
    }

    @Test
    void aLongOutageIsNoSilenceReport() {
        time.tookOver("b", 10 * SECOND);
        time.follow(group(Status.ALIVE), false, 16 * SECOND, sent::put);
        assertEquals(Map.of(), sent);
    }

    /** A speaker that gossips no time gets 300 ms from every reader, so the other default has to be sent. */
    @Test
    void theDefaultOfAVirtualMachineIsGossiped() {
        assertEquals(3_000, started(FailoverTime.TOLERANT_DEFAULT).gossiped());
    }

    @Test
    void theTimeGrowsToTwiceThePauseButStaysBelowMetalLbs() {
        assertEquals(0, time.gossiped());
        assertTrue(time.learn(pause(1_000), 60 * SECOND));
        assertFalse(time.learn(pause(1_020), 60 * SECOND), "another report of the same pause");
        assertEquals(2_000, time.gossiped());
        assertTrue(time.learn(pause(65_000), 600 * SECOND));
        assertEquals(4_500, time.gossiped());
    }

    @Test
    void aSilenceThatCameCloseToAFailoverRaisesTheTime() {
        assertFalse(time.learn(new SilenceReport(Duration.ofMillis(170), false), 60 * SECOND));
        assertTrue(time.learn(new SilenceReport(Duration.ofMillis(200), false), 61 * SECOND));
        assertEquals(400, time.gossiped());
    }

    @Test
    void aLongerSettingIsKept() {
        FailoverTime slow = started(FailoverTime.MAX);
        assertFalse(slow.learn(pause(11_000), 60 * SECOND));
        assertEquals(FailoverTime.MAX, slow.current());
    }

    @Test
    void aStartingSpeakerAsksForMoreTimeAndLearnsNothing() {
        FailoverTime starting = new FailoverTime(FailoverTime.MIN, 0);
        assertEquals(4_500, starting.gossiped());
        assertFalse(starting.learn(pause(1_000), 60 * SECOND));

        starting.started(61 * SECOND);

        assertFalse(starting.learn(pause(1_000), 62 * SECOND), "a late report of a pause during the start");
        assertEquals(100, starting.gossiped());
        assertEquals(10_000, new FailoverTime(FailoverTime.MAX, 0).gossiped());
    }

    @Test
    void aRestartOrALossOfCarrierTeachesNothing() {
        assertFalse(time.learn(pause(2_000), SECOND));
        time.follow(group(Status.ALIVE), true, 59 * SECOND, sent::put);
        assertFalse(time.learn(pause(2_000), 60 * SECOND));
    }

    @Test
    void theMetadataCarriesTheTimeWithinItsLimits() {
        Map.of(0L, 300L, 1L, 100L, 4_000L, 4_000L, Long.MAX_VALUE, 10_000L, -1L, 300L)
                .forEach((written, read) -> {
                    MemberMeta meta = new MemberMeta(
                            5,
                            5,
                            false,
                            List.of(),
                            false,
                            false,
                            Set.of(),
                            false,
                            new MemberMeta.Takeovers(false, written, false, false),
                            MemberMeta.GatewayDigests.NONE);
                    assertEquals(
                            Duration.ofMillis(read),
                            FailoverTime.of(MemberMetaCodec.decode(MemberMetaCodec.encode(meta))
                                            .orElseThrow())
                                    .orElse(FailoverTime.DEFAULT));
                });
    }
}
