package dev.metallbj.speaker.layer2.standin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.membership.FailoverTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks of a node whose speaker is down (behaviour 6.9). */
final class NodeCheckTest {
    private long now;
    private long probedAt;

    @ParameterizedTest
    @CsvSource({"1, false, PENDING", "2, false, SILENT", "2, true, RESPONDING"})
    void endsEarlyOnlyAfterAnUnansweredProbe(int probes, boolean hasResponded, NodeCheck.State expected) {
        NodeCheck check = NodeCheck.ofKernel(FailoverTime.DEFAULT, () -> false, 0);
        if (hasResponded) {
            check.responded(0);
        }
        for (int i = 0; i < probes; i++) {
            assertTrue(check.takeProbe(check.nextDue(), () -> true));
        }

        check.cutShort();
        check.conclude(check.nextDue() - 1);

        assertEquals(expected, check.state());
    }

    /** A late gossip thread reports the response together with the speaker's death. */
    @Test
    void aResponseThatHasAlreadyArrivedPreventsTheEarlyEnd() {
        NodeCheck check = NodeCheck.ofKernel(FailoverTime.DEFAULT, () -> false, 0);
        check.takeProbe(0, () -> true);
        now = check.nextDue();
        check.takeProbe(now, () -> true);

        check.cutShort();
        check.responded(now);
        check.conclude(now);

        assertEquals(NodeCheck.State.RESPONDING, check.state());
    }

    @ParameterizedTest
    @CsvSource({"100, 240", "300, 240", "5000, 4920"})
    void toleratesASilenceOfAboutTheFailoverTime(long failoverMillis, long toleratedMillis) {
        NodeCheck check = NodeCheck.ofKernel(Duration.ofMillis(failoverMillis), () -> false, 0);
        check.responded(0);
        long start = check.nextDue();

        assertTrue(runUntilSilent(check));

        assertEquals(toleratedMillis, Duration.ofNanos(now - start).toMillis());
    }

    /** The gossip thread opens no connection during the stall. The first probe of a later round is due after 100 ms. */
    @ParameterizedTest
    @CsvSource({
        "true, 0, 100, 340",
        "true, 0, 150, 380",
        "true, 0, 60000, 60220",
        "true, 290, 1000, 1020",
        "false, 0, 0, 150",
        "false, 0, 60000, 60100",
        "false, 90, 1000, 1000"
    })
    void aProbeCountsOnlyOnceItHasBeenSent(
            boolean hasResponded, long fromMillis, long untilMillis, long silentAtMillis) {
        long from = Duration.ofMillis(fromMillis).toNanos();
        long until = Duration.ofMillis(untilMillis).toNanos();
        NodeCheck check = NodeCheck.ofKernel(FailoverTime.DEFAULT, () -> probedAt >= from && now < until, 0);
        if (hasResponded) {
            check.responded(0);
        }

        assertTrue(runUntilSilent(check));

        assertEquals(silentAtMillis, Duration.ofNanos(now).toMillis());
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "false, false, false", "false, true, true"})
    void ignoredRequestsShowNoFailure(boolean expectsResponse, boolean hasResponded, boolean hasFailed) {
        NodeCheck check = NodeCheck.ofInterface(FailoverTime.DEFAULT, expectsResponse, 0);
        if (hasResponded) {
            check.responded(0);
        }

        assertEquals(hasFailed, runUntilSilent(check));
    }

    /** Returns whether the check has reported a failure. */
    private boolean runUntilSilent(NodeCheck check) {
        boolean hasFailed = false;
        while (check.state() != NodeCheck.State.SILENT) {
            now = check.nextDue();
            hasFailed = check.conclude(now);
            probedAt = check.takeProbe(now, () -> true) ? now : probedAt;
        }
        return hasFailed;
    }
}
