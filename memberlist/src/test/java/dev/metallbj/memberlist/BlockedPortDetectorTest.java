package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.BlockedPortDetector.Acquaintance;
import dev.metallbj.memberlist.StreamEvents.Failure;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Output.Way;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Blocked ports are named after a while, by transport. */
class BlockedPortDetectorTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final Endpoint PEER = new Endpoint(InetAddress.ofLiteral("192.0.2.2"), 7946);

    private final List<String> said = new ArrayList<>();
    private List<PresentProblem> present = List.of();
    private final ProblemLog log =
            new ProblemLog(Meter.NONE, (problem, text) -> said.add(text), problems -> present = problems);
    private final BlockedPortDetector paths = new BlockedPortDetector(log);

    private List<Problem> presentAt(long now) {
        log.conclude(now);
        return present.stream().map(PresentProblem::problem).toList();
    }

    @Test
    void aPeerThatNeverAnswersByTcpIsNamedAfterHalfAMinute() {
        for (int second = 0; second < 30; second++) {
            paths.failed("node-2", PEER, Acquaintance.NONE, Failure.NOT_CONNECTED, second * SECOND);
        }
        assertEquals(List.of(), said);
        paths.failed("node-2", PEER, Acquaintance.NONE, Failure.NOT_CONNECTED, 31 * SECOND);
        assertEquals(1, said.size());
        assertTrue(
                said.getFirst().contains("node-2") && said.getFirst().contains("TCP 192.0.2.2:7946"), said::toString);
    }

    @Test
    void oneSuccessBeginsAnew() {
        paths.failed("node-2", PEER, Acquaintance.NONE, Failure.REFUSED, 0);
        paths.reached("node-2", PEER);
        paths.failed("node-2", PEER, Acquaintance.NONE, Failure.REFUSED, 31 * SECOND);
        paths.peersAre(Map.of());
        paths.failed("node-2", PEER, Acquaintance.NONE, Failure.REFUSED, 62 * SECOND);
        assertEquals(List.of(), said);
    }

    @Test
    void aMemberThatAnswersOnlyByTcpOrThroughOthersHasItsUdpBlocked() {
        for (int second = 0; second < 60; second += 2) {
            paths.answered("node-2", PEER, second % 4 == 0 ? Way.STREAM : Way.RELAYED, second * SECOND);
        }
        assertEquals(List.of(), said, "it may have too little CPU");
        paths.answered("node-2", PEER, Way.STREAM, 60 * SECOND);
        assertEquals(1, said.size());
        assertTrue(said.getFirst().contains("UDP to 192.0.2.2:7946"), said::toString);
    }

    @Test
    void oneDirectAnswerIsEnough() {
        for (int second = 0; second < 300; second += 2) {
            paths.answered("node-2", PEER, second % 8 == 0 ? Way.DIRECT : Way.STREAM, second * SECOND);
        }
        assertEquals(List.of(), said);
    }

    @Test
    void aMemberThatIsMissedHasMoreTimeThanOneThatWasNeverMet() {
        for (int second = 0; second < 90; second += 30) {
            paths.failed("node-2", PEER, Acquaintance.MISSED, Failure.NOT_CONNECTED, second * SECOND);
        }
        assertEquals(List.of(), said);
        paths.failed("node-2", PEER, Acquaintance.MISSED, Failure.NOT_CONNECTED, 90 * SECOND);
        assertEquals(List.of(Problem.PEER_SILENT), presentAt(90 * SECOND));
        paths.reached("node-2", PEER);
        assertEquals(List.of(), presentAt(91 * SECOND));
    }

    @Test
    void aLiveMemberThatNeverAnswersByTcpHasItBlocked() {
        paths.failed("node-2", PEER, Acquaintance.LIVE, Failure.NOT_CONNECTED, 0);
        paths.failed("node-2", PEER, Acquaintance.LIVE, Failure.NOT_CONNECTED, 1_000 * SECOND);
        assertEquals(List.of(), presentAt(1_000 * SECOND), "too far apart");
        paths.failed("node-2", PEER, Acquaintance.LIVE, Failure.NOT_CONNECTED, 1_040 * SECOND);
        assertEquals(List.of(Problem.TCP_BLOCKED), presentAt(1_100 * SECOND));
        paths.peersAre(Map.of());
        assertEquals(List.of(), presentAt(1_101 * SECOND));
    }

    @Test
    void blockedUdpIsOverWithTheFirstDirectAnswer() {
        for (int second = 0; second <= 60; second += 2) {
            paths.answered("node-2", PEER, Way.STREAM, second * SECOND);
        }
        assertEquals(List.of(Problem.UDP_BLOCKED), presentAt(600 * SECOND));
        assertEquals("node-2", present.getFirst().about());
        paths.answered("node-2", PEER, Way.DIRECT, 601 * SECOND);
        assertEquals(List.of(), presentAt(601 * SECOND));
    }
}
