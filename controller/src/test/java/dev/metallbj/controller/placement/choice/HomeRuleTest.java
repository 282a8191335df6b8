package dev.metallbj.controller.placement.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.placement.choice.HomeRule.Facts;
import dev.metallbj.controller.placement.choice.HomeRule.Request;
import dev.metallbj.controller.placement.choice.HomeRule.Verdict;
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

    private static Verdict verdict(
            boolean isNew,
            Optional<String> written,
            Request request,
            Optional<String> known,
            Optional<String> announcer) {
        return HomeRule.of(new Facts(isNew, written, request, known, announcer));
    }
}
