package dev.metallbj.lab.run;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {
    private static final Duration STEADY = Duration.ofMillis(20);

    @Test
    void stableWaitsUntilFlappingEnds() {
        AtomicInteger polls = new AtomicInteger();
        assertTrue(Await.stable(
                STEADY, Duration.ofMinutes(1), () -> polls.incrementAndGet() % 2 == 1 || polls.get() > 10));
        assertTrue(polls.get() > 11);
    }

    @Test
    void stableRejectsAStateThatKeepsFlapping() {
        AtomicInteger polls = new AtomicInteger();
        assertFalse(Await.stable(STEADY, Duration.ofMillis(100), () -> polls.incrementAndGet() % 2 == 1));
    }
}
