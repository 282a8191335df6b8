package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    @Test
    void finishesWithinTenSeconds() throws InterruptedException {
        long begin = System.nanoTime();
        WarmUp.run(() -> {});
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        assertTrue(took.compareTo(Duration.ofSeconds(10)) < 0, took + " for some tens of milliseconds of CPU");
    }
}
