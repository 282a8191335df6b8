package dev.metallbj.controller.placement.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.HomeRule.Facts;
import dev.metallbj.controller.placement.choice.HomeRule.Request;
import dev.metallbj.controller.placement.choice.HomeRule.Verdict;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HomeRuleTest {
    private static final Optional<String> NONE = Optional.empty();
    private static final Optional<String> NO_ANNOUNCER = Optional.empty();
    private static final Optional<String> A = Optional.of("a");
    private static final Optional<String> B = Optional.of("b");
    private static final Verdict UNCHANGED = new Verdict.Unchanged();

    @Test
    void aNewIpGoesToTheLeastLoadedNodeUnlessItIsShared() {
        assertEquals(new Verdict.LeastLoaded(NO_ANNOUNCER), verdict(true, NONE, Request.NOTHING, NONE, NO_ANNOUNCER));
        assertEquals(new Verdict.LeastLoaded(Optional.of("a")), verdict(true, A, Request.NOTHING, NONE, NO_ANNOUNCER));
        assertEquals(new Verdict.Node("b"), verdict(true, A, Request.NOTHING, B, Optional.of("c")));
        assertEquals(new Verdict.Node("b"), verdict(true, NONE, Request.ANY_NODE, B, NO_ANNOUNCER));
        assertEquals(new Verdict.Node("a"), verdict(true, A, Request.THIS_NODE, B, NO_ANNOUNCER));
    }

    @Test
    void anAddressThatIsKeptStaysAtHome() {
        assertEquals(UNCHANGED, verdict(false, A, Request.NOTHING, NONE, NO_ANNOUNCER));
        assertEquals(new Verdict.Node("a"), verdict(false, A, Request.NOTHING, A, NO_ANNOUNCER));
        assertEquals(
                UNCHANGED,
                verdict(false, NONE, Request.NOTHING, NONE, NO_ANNOUNCER),
                "it waits for its announcer's report");
    }

    @Test
    void theLastDecisionCounts() {
        assertEquals(new Verdict.Node("b"), verdict(false, A, Request.NOTHING, B, NO_ANNOUNCER));
        assertEquals(new Verdict.Node("a"), verdict(false, NONE, Request.NOTHING, A, NO_ANNOUNCER));
        Facts same = new Facts(false, A, Request.NOTHING, A, NO_ANNOUNCER);
        assertTrue(same.isWritten("a"));
        assertFalse(same.isWritten("b"));
        assertFalse(
                new Facts(true, A, Request.NOTHING, A, NO_ANNOUNCER).isWritten("a"), "a new address, a new revision");
    }

    @Test
    void theAnnouncerBecomesTheHomeNode() {
        assertEquals(new Verdict.Node("c"), verdict(false, A, Request.NOTHING, B, Optional.of("c")));
        assertEquals(new Verdict.Node("c"), verdict(false, NONE, Request.NOTHING, NONE, Optional.of("c")));
    }

    @Test
    void aUserRequestTakesPrecedence() {
        assertEquals(new Verdict.Node("a"), verdict(false, A, Request.THIS_NODE, B, Optional.of("c")));
        assertEquals(
                new Verdict.LeastLoaded(Optional.of("c")), verdict(false, NONE, Request.ANY_NODE, B, Optional.of("c")));
        assertEquals(
                new Verdict.LeastLoaded(Optional.of("b")), verdict(false, NONE, Request.ANY_NODE, B, NO_ANNOUNCER));
    }

    @Test
    void theSameValueIsCorrectedThreeTimesAMinute() {
        CorrectionRateLimiter requests = new CorrectionRateLimiter();
        ServiceKey web = new ServiceKey("shop", "web");
        for (int i = 0; i < CorrectionRateLimiter.MAX_CORRECTIONS; i++) {
            assertTrue(requests.tryAcquire(web, "a", second(i)));
        }
        assertFalse(requests.tryAcquire(web, "a", second(50)));
        assertTrue(requests.tryAcquire(new ServiceKey("shop", "other"), "a", second(50)));
        assertTrue(requests.tryAcquire(web, "b", second(50)), "another text");
        assertTrue(requests.tryAcquire(web, "b", second(111)));
        for (int i = 0; i < CorrectionRateLimiter.MAX_TRACKED_SERVICES; i++) {
            assertTrue(requests.tryAcquire(new ServiceKey("many", "s" + i), "", second(112)));
        }
        for (int i = 0; i <= CorrectionRateLimiter.MAX_CORRECTIONS; i++) {
            requests.tryAcquire(new ServiceKey("many", "s5"), "", second(113));
        }
        assertFalse(requests.tryAcquire(new ServiceKey("many", "s5"), "", second(113)));
    }

    private static Verdict verdict(
            boolean isNew,
            Optional<String> written,
            Request request,
            Optional<String> known,
            Optional<String> announcer) {
        return HomeRule.of(new Facts(isNew, written, request, known, announcer));
    }

    private static long second(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
