package dev.metallbj.speaker.bgp.bfd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.bgp.BfdProfile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Connects two sessions in virtual time. The lab tests BFD with real routers. */
class BfdSessionTest {
    private static final BfdProfile FAST = new BfdProfile("fast", 100, 100, 3, false, false, 254);

    private final Random random = new Random(3784);
    private long now;
    private final BfdSession router = session(FAST, 2, false);
    private BfdSession ours = session(FAST, 1, false);

    @Test
    void aSessionComesUpAndSendsAtTheNegotiatedInterval() {
        run(10, true);
        assertTrue(ours.isUp() && router.isUp() && ours.hasConfirmedIntervals());
        assertEquals(116, run(10_000, true), 17);
    }

    @Test
    void aFailureIsDetectedAfterTheDetectionTimeAndNoSooner() {
        run(1000, true);
        run(199, false);
        assertTrue(ours.isUp());
        run(102, false);
        assertEquals(List.of(1, 1), List.of(ours.failures(), router.failures()));
        assertEquals(11.5, run(10_000, false), 2);
        run(1100, true);
        assertTrue(ours.isUp());
    }

    @Test
    void aPassiveSessionWaitsForTheRouter() {
        ours = session(new BfdProfile("passive", 100, 100, 3, false, true, 254), 1, false);
        assertEquals(0, run(5000, false));
        run(1100, true);
        assertTrue(ours.isUp());
    }

    @Test
    void adminDownFromTheRouterIsNotAFailure() {
        run(1000, true);
        router.shutDown();
        run(5000, true);
        assertFalse(ours.isUp());
        assertEquals(0, ours.failures());
    }

    @Test
    void anotherProfileTakesEffectWithoutAFailure() {
        run(1000, true);
        ours.configure(new BfdProfile("slow", 2000, 2000, 2, false, false, 254));
        assertEquals(7, run(10_000, true), 2);
        ours.configure(FAST);
        run(10_000, true);
        assertEquals(0, ours.failures() + router.failures());
    }

    @Test
    void theRouterToleratesAnExpectedPauseAndThenDetectsFailuresAsBefore() {
        run(1000, true);
        ours.slowDown(Duration.ofSeconds(3));
        run(5, true);
        for (int i = 0; i < 2_000; i++) {
            now += 1_000_000;
            send(router, ours, true); // the socket buffers the packets
        }
        ours.slowDown(Duration.ZERO);
        run(5, true);
        assertEquals(0, ours.failures() + router.failures());
        run(301, false);
        assertEquals(1, router.failures());
    }

    @Test
    void theNextProcessResumesTheSession() {
        run(1000, true);
        ours.slowDown(Duration.ofSeconds(90));
        assertFalse(ours.hasConfirmedIntervals());
        run(5, true);
        assertTrue(ours.hasConfirmedIntervals());
        run(80_000, false);
        ours = session(FAST, 1, true);
        run(200, true);
        assertTrue(ours.isUp());
        assertEquals(0, router.failures());
        run(301, false);
        assertEquals(1, router.failures());
    }

    private BfdSession session(BfdProfile profile, int discriminator, boolean mayResume) {
        return new BfdSession(profile, discriminator, mayResume, random::nextDouble, now);
    }

    /** Advances the time and returns the number of packets that the local session sent. */
    private int run(int millis, boolean passes) {
        int sent = 0;
        for (int i = 0; i < millis; i++) {
            now += 1_000_000;
            sent += send(ours, router, passes);
            send(router, ours, passes);
        }
        return sent;
    }

    private int send(BfdSession from, BfdSession to, boolean passes) {
        int count = 0;
        for (Optional<ControlPacket> next = from.tick(now); next.isPresent(); next = from.tick(now)) {
            count++;
            if (passes) {
                to.received(ControlPacket.read(next.get().bytes()).orElseThrow(), now);
            }
        }
        return count;
    }
}
