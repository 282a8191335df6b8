package dev.metallbj.speaker.layer2.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.layer2.probe.FrameBudget.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the limit on added frames (behaviour 7.7). */
final class FrameBudgetTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final FrameBudget budget = new FrameBudget();

    @Test
    void eachInterfaceHasItsOwnBudget() {
        assertEquals(7, takeAll("eth0", Purpose.FAILOVER, 0));
        assertEquals(7, takeAll("eth1", Purpose.FAILOVER, 0));
    }

    @Test
    void backgroundFramesLeaveRoomForAFailover() {
        assertEquals(4, takeAll("eth0", Purpose.BACKGROUND, 0));
        assertEquals(3, takeAll("eth0", Purpose.FAILOVER, 0));
    }

    @Test
    void theEighthFrameIsReservedForAProof() {
        takeAll("eth0", Purpose.FAILOVER, 0);

        assertTrue(budget.takeForResponse("eth0", 0));
        assertFalse(budget.takeForResponse("eth0", 0));
    }

    @Test
    void deniedFramesDoNotDelayTheNextOnes() {
        takeAll("eth0", Purpose.FAILOVER, 0);

        assertEquals(0, takeAll("eth0", Purpose.FAILOVER, SECOND));
        assertEquals(7, takeAll("eth0", Purpose.FAILOVER, SECOND + SECOND / 10));
    }

    /** The monotonic clock may be negative. */
    @Test
    void noSecondContainsMoreThanEightFramesOfAnyPurpose() {
        Random random = new Random(8);
        List<Purpose> purposes = List.of(Purpose.values());
        List<Long> sent = new ArrayList<>();
        for (long now = -100 * SECOND; now < 100 * SECOND; now += random.nextLong(SECOND / 10)) {
            Purpose purpose = purposes.get(random.nextInt(purposes.size()));
            if (random.nextInt(4) == 0 ? budget.takeForResponse("eth0", now) : budget.take("eth0", purpose, now)) {
                sent.add(now);
            }
        }

        assertTrue(sent.size() > 200 * 5, "only " + sent.size() + " frames in 200 s");
        for (int i = 8; i < sent.size(); i++) {
            assertTrue(sent.get(i) - sent.get(i - 8) > SECOND, "nine frames within a second, up to " + sent.get(i));
        }
    }

    private int takeAll(String interfaceName, Purpose purpose, long now) {
        int taken = 0;
        for (int i = 0; i < 20; i++) {
            taken += budget.take(interfaceName, purpose, now) ? 1 : 0;
        }
        return taken;
    }
}
