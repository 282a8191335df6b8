package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.diagnosis.render.Overview;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The history has only the causes, durations and IPs that the Events prove. */
class HistoryTest {
    private final TestCluster cluster = new TestCluster();

    HistoryTest() {
        cluster.service("web").on("a");
    }

    private void waitSeconds(int seconds) {
        cluster.now = cluster.now.plusSeconds(seconds);
    }

    /** Asserts the columns IP, FROM, TO, CAUSE and OUTAGE, newest first. */
    private void assertHistory(String... rows) {
        assertEquals(
                List.of(rows),
                cluster.run("/history?headers=false")
                        .text()
                        .lines()
                        .map(line -> line.replaceAll(" +", " ").split(" ", 3)[2])
                        .toList());
    }

    @Test
    void aWithdrawalLastsUntilTheServiceIsRestored() {
        cluster.moved("web", "b", "a", "failover", 312);
        for (int repeat = 0; repeat < 2; repeat++) {
            waitSeconds(10);
            cluster.event("web", "announceFailed", "no ready endpoints");
        }
        waitSeconds(40);
        cluster.moved("web", "", "a", "rules", 0);

        assertHistory("198.18.0.1 - a restored -", "198.18.0.1 a - withdrawn -", "198.18.0.1 b a failover 312ms");
        cluster.run("/history?format=wide")
                .assertHas(0, "OUTAGE REASON", "2026-01-01T12:00:10Z shop/web", "no ready endpoints");
        cluster.run("/history?namespace=other").assertHas(0, "No IP has moved");
    }

    @Test
    void aNewIpIsNotAMoveAndOlderRowsKeepTheOldIp() {
        cluster.moved("web", "", "b", "new", 0);
        waitSeconds(60);
        cluster.moved("web", "b", "a", "asked", 0);
        cluster.event("web", "IPAllocated", "Assigned IP [\"198.18.0.1\"]: replaces [\"198.18.0.9\"]");

        assertHistory(
                "198.18.0.1 - a new -",
                "198.18.0.1 - - IP changed from 198.18.0.9 to 198.18.0.1 -",
                "198.18.0.9 - b new -");
    }

    @Test
    void aDualStackServiceKeepsItsOtherIp() {
        cluster.moved("web", "", "a", "new", 0);
        waitSeconds(60);
        cluster.event("web", "IPAllocated", "Assigned IP [\"198.18.0.1\" \"2001:db8::2\"]: replaces [\"198.18.0.9\"]");

        assertHistory(
                "198.18.0.1,2001:db8::2 - - IP changed from 198.18.0.9 to 198.18.0.1 -",
                "198.18.0.9,2001:db8::2 - a new -");
    }

    @Test
    void theViewOfOneSpeakerInAPartitionIsNotAnOutage() {
        cluster.event("web", "announceFailed", "no node can announce LB IP \"198.18.0.1\": no live speaker: b");
        waitSeconds(207);
        cluster.moved("web", "b", "a", "rules", 0);

        assertHistory("198.18.0.1 b a - -", "198.18.0.1 - - failed -");
    }

    @ParameterizedTest
    @CsvSource({"a, a", "'a, b', a", "ab, -"})
    void aFailureNamesTheLastNodeIfThatNodeIsUnreachable(String unreachable, String shown) {
        cluster.moved("web", "", "a", "new", 0);
        waitSeconds(60);
        cluster.event(
                "web",
                "announceFailed",
                "no node can announce LB IP \"198.18.0.1\": no live speaker: " + unreachable + "; label x: c");
        assertHistory("198.18.0.1 " + shown + " - resolved -", "198.18.0.1 - a new -");

        List.of("b", "c").forEach(node -> cluster.report(node).deadPeers.put("a", cluster.now));
        assertHistory("198.18.0.1 " + shown + " - failed -", "198.18.0.1 - a new -");
    }

    @Test
    void aFailureDoesNotStandForALaterOneThatHasNoEvent() {
        cluster.moved("web", "", "a", "new", 0);
        waitSeconds(60);
        cluster.event("web", "announceFailed", "no node can announce LB IP \"198.18.0.1\": no live speaker: a");
        waitSeconds(60);
        List.of("b", "c").forEach(node -> cluster.report(node).deadPeers.put("a", cluster.now));
        assertHistory("198.18.0.1 a - resolved -", "198.18.0.1 - a new -");
    }

    @Test
    void aNodeThatResumesEndsItsFailure() {
        cluster.event("web", "announceFailed", "no node can announce LB IP \"198.18.0.1\": no live speaker: a");
        waitSeconds(16);
        cluster.moved("web", "", "a", "rules", 0);
        assertHistory("198.18.0.1 - a restored -", "198.18.0.1 - - failed -");
    }

    @Test
    void theDetailsOfANodeHaveAllOfItsMoves() throws IOException {
        for (int i = 0; i < 67; i++) {
            cluster.moved("web-" + i, "b", "a", "failover", 312);
        }
        String details = cluster.run("/story?node=b").text();
        assertEquals(67, new ObjectMapper().readTree(details).path("moves").size());
    }

    @Test
    void theOutageOfADrainIsNotAHandover() {
        cluster.moved("web", "", "b", "new", 0);
        waitSeconds(60);
        cluster.event("web", "announceFailed", "no ready endpoints");
        waitSeconds(5);
        cluster.moved("web", "b", "a", "drain", 0);
        assertHistory("198.18.0.1 - a restored -", "198.18.0.1 b - withdrawn -", "198.18.0.1 - b new -");
    }

    @Test
    void anOutageWithoutItsOwnEventHasEntries() {
        waitSeconds(60);
        cluster.moved("web", "b", "a", "drain", 2_000);
        assertHistory("198.18.0.1 - a restored 2000ms", "198.18.0.1 b - withdrawn -");
    }

    @ParameterizedTest
    @CsvSource({"55000, 55s", "2000, -", "0, -"})
    void anOutageIsNotShorterThanItsFirstFailure(long measured, String shown) {
        cluster.moved("web", "", "a", "new", 0);
        waitSeconds(63);
        cluster.event("web", "announceFailed", "no node can announce LB IP \"198.18.0.1\": no live speaker: a");
        waitSeconds(45);
        cluster.event("web", "announceFailed", "no ready endpoints");
        waitSeconds(7);
        cluster.moved("web", "", "a", "rules", measured);
        assertHistory(
                "198.18.0.1 - a restored " + shown,
                "198.18.0.1 a - withdrawn -",
                "198.18.0.1 a - failed -",
                "198.18.0.1 - a new -");
    }

    @Test
    void aLaterOutageDoesNotContinueAFailureWhoseEndHasNoEvent() {
        cluster.event("web", "announceFailed", "no node can announce LB IP \"198.18.0.1\": no live speaker: a");
        waitSeconds(600);
        cluster.moved("web", "", "a", "rules", 2_000);
        assertHistory("198.18.0.1 - a restored -", "198.18.0.1 a - withdrawn -", "198.18.0.1 - - failed -");
    }

    @Test
    void aSlowClockOnTheNodeDoesNotHideTheIp() {
        cluster.now =
                cluster.diagnose().snapshot().services().getFirst().created().minusSeconds(2);
        cluster.moved("web", "", "a", "new", 0);
        assertHistory("198.18.0.1 - a new -");
    }

    @Test
    void aSpeakerThatWasCutOffDoesNotKnowTheOutage() {
        cluster.moved("web", "a", "b", "failover", 312);
        waitSeconds(35);
        cluster.moved("web", "", "a", "rules", 35_312);
        waitSeconds(1);
        cluster.moved("web", "", "b", "rules", 0);
        assertHistory("198.18.0.1 a b - -", "198.18.0.1 - a restored -", "198.18.0.1 a b failover 312ms");
    }

    @Test
    void anOpenPageDropsAnEntryThatALateEventReplaces() {
        waitSeconds(60);
        cluster.moved("web", "", "a", "rules", 8_000);
        Overview first = cluster.overview("");
        waitSeconds(-5);
        cluster.event("web", "announceFailed", "no ready endpoints");
        assertEquals(
                List.of(first.moves().getFirst().key()),
                cluster.overview(first.revision()).gone().moves());
    }

    @Test
    void aMissingBgpRouteIsNotAWithdrawal() {
        cluster.moved("web", "", "a", "new", 0);
        waitSeconds(60);
        cluster.event("web", "announceFailed", "LB IP \"198.18.0.1\" is not announced with protocol \"bgp\"");

        assertHistory("198.18.0.1 - - no-bgp-route -", "198.18.0.1 - a new -");
    }

    @Test
    void aRecreatedServiceInheritsNothing() {
        Instant now = cluster.now;
        cluster.now = TestCluster.START.minusSeconds(60);
        cluster.event("web", "announceFailed", "no ready endpoints");
        cluster.now = now;
        cluster.uid = "2";
        cluster.moved("web", "", "a", "new", 0);

        assertHistory("198.18.0.1 - a new -", "- - - not-announced -");
    }

    @Test
    void aServiceThatWasNeverAnnouncedIsNeitherWithdrawnNorRestored() {
        cluster.event("web", "announceFailed", "no ready endpoints");
        waitSeconds(40);
        cluster.moved("web", "", "a", "new", 0);

        assertHistory("198.18.0.1 - a new -", "198.18.0.1 - - not-announced -");
    }
}
