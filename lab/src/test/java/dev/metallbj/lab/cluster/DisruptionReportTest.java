package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.DisruptionReport;
import dev.metallbj.lab.probe.HttpReport;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks which failed requests are attributed to a move. The IP moves between 1,000 and 1,010 ms. */
class DisruptionReportTest {
    private static final ResolutionReport ONE_MOVE =
            new ResolutionReport(List.of(reply(0, 1), reply(1_000, 1), reply(1_010, 2), reply(2_000, 2)));

    @Test
    void onlyAResetDuringAMoveIsAccepted() {
        assertEquals(1, lostAt(1_005, true).moves());
        assertTrue(lostAt(1_005, true).lostOnlyResetsDuringMoves());
        assertFalse(lostAt(1_005, false).lostOnlyResetsDuringMoves(), "a timeout");
        assertFalse(lostAt(500, true).lostOnlyResetsDuringMoves(), "before the move");
        assertFalse(lostAt(1_500, true).lostOnlyResetsDuringMoves(), "after the move");
    }

    @Test
    void theSummaryRelatesALossToTheMove() {
        assertTrue(lostAt(500, false).toString().endsWith("; first loss 510 ms before the first move"));
        assertTrue(lostAt(1_500, false).toString().endsWith("; first loss 490 ms after the first move"));
    }

    private static DisruptionReport lostAt(long millis, boolean isReset) {
        long at = millis * 1_000_000;
        UdpReport answers = new UdpReport(List.of(new UdpReport.Probe(at, Optional.empty())));
        HttpReport http = new HttpReport(answers, List.of(), isReset ? List.of(at) : List.of(), new TreeSet<>());
        return new DisruptionReport(http, ONE_MOVE, Duration.ZERO);
    }

    private static ResolutionReport.Request reply(long millis, long mac) {
        long at = millis * 1_000_000;
        return new ResolutionReport.Request(at, List.of(new ResolutionReport.Reply(new MacAddress(mac), at)));
    }
}
