package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeartbeatTest {

    private final AnnouncerBench bench = new AnnouncerBench();

    @Test
    void theAnnouncerSleepsLongerAtRestUntilThereIsNews() {
        bench.cluster.service("web", "198.51.100.1");
        bench.pass(Duration.ofSeconds(20));
        assertEquals(Duration.ofSeconds(1), sleep());

        bench.pass(Duration.ofSeconds(50));
        assertEquals(Duration.ofSeconds(5), sleep());

        bench.inbox.wake();
        assertEquals(Duration.ofSeconds(1), sleep());
    }

    private Duration sleep() {
        return Duration.ofNanos(bench.turn() - bench.now);
    }
}
