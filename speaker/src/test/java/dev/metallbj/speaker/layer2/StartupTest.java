package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta.Takeovers;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when a starting speaker joins gossip, what it asks of its peers, and when it becomes ready. */
class StartupTest {
    private static final String THROTTLED = "announcing, but startup is still throttled by the CPU limit";

    private final AnnouncerFixture bench = new AnnouncerFixture();

    private Takeovers gossiped() {
        return bench.gossip.metadata.orElseThrow().takeovers();
    }

    private void startThrottledBesideAPeer() {
        bench.cluster.node("node-2", Map.of());
        bench.gossip.speaker(2, Status.ALIVE, 0);
        bench.announcer.setThrottled(true);
        bench.iterate();
    }

    @Test
    void joinsOnlyAfterEvaluatingAllServicesAndAsksForMoreTime() {
        bench.gossip.phase(Phase.STARTING, 0);
        for (int i = 0; i < 300; i++) {
            bench.cluster.service("web-" + i, (i < 250 ? "198.51.100." : "203.0.113.") + i % 250);
        }
        bench.iterate();
        assertFalse(bench.gossip.opened, "256 Services per iteration");

        bench.iterate();

        assertEquals(
                new Takeovers(false, 4_500, true, false),
                bench.gossip.initialMetadata.orElseThrow().takeovers());
    }

    @Test
    void startupEndsWhenTheThrottlingDoes() {
        startThrottledBesideAPeer();
        assertEquals(THROTTLED, bench.announcer.unreadyReason());
        assertTrue(gossiped().isBusyStarting());

        bench.announcer.setThrottled(false);
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason());
        assertEquals(Takeovers.NONE, gossiped());

        bench.announcer.setThrottled(true);
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason(), "later throttling is not a start");
    }

    @Test
    void constantThrottlingDelaysReadinessByFifteenSeconds() {
        startThrottledBesideAPeer();
        bench.advance(Duration.ofSeconds(14));
        assertEquals(THROTTLED, bench.announcer.unreadyReason());
        bench.advance(Duration.ofSeconds(2));
        assertEquals("", bench.announcer.unreadyReason());
    }

    @Test
    void throttlingDoesNotDelayASpeakerWithoutPeers() {
        bench.announcer.setThrottled(true);
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason());
    }
}
