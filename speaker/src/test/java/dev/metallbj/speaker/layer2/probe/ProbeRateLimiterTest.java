package dev.metallbj.speaker.layer2.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter.Purpose;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ProbeRateLimiterTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void allowsFewerThan200FramesInAnySecond() {
        ProbeRateLimiter rateLimiter = new ProbeRateLimiter();
        SplittableRandom random = new SplittableRandom(7);
        ArrayDeque<Long> sent = new ArrayDeque<>();
        int most = 0;
        for (long now = 0; now < 20 * SECOND; now += random.nextLong(3_000_000)) {
            int frames = 1 + random.nextInt(9);
            if (random.nextInt(3_000) == 0) {
                now += random.nextLong(2 * SECOND); // Unused capacity must not accumulate.
            }
            if (rateLimiter.take("eth0", frames, Purpose.FAILOVER, now)) {
                for (int i = 0; i < frames; i++) {
                    sent.add(now);
                }
            }
            while (!sent.isEmpty() && now - sent.peek() >= SECOND) {
                sent.remove();
            }
            most = Math.max(most, sent.size());
        }
        assertTrue(most < 200 && most > 150, "peak frames per second: " + most);
    }

    @Test
    void backgroundProbesLeaveCapacityForFailover() {
        ProbeRateLimiter rateLimiter = new ProbeRateLimiter();
        int background = 0;
        while (rateLimiter.take("eth0", 1, Purpose.BACKGROUND, 0)) {
            background++;
        }
        assertEquals(12, background);
        assertFalse(rateLimiter.take("eth0", 1, Purpose.BACKGROUND, 0));
        assertTrue(rateLimiter.take("eth0", 9, Purpose.FAILOVER, 0));
        assertTrue(rateLimiter.take("eth1", 1, Purpose.BACKGROUND, 0), "each interface has its own limit");
    }
}
