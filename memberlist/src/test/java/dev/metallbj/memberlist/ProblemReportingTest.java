package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that problems a user can fix are reported once, with names and addresses. */
class ProblemReportingTest {
    private static final Duration SOON = TestGroup.SOON;

    @Test
    void bothSidesReportDifferentKeys() {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", TestAgent.key("one")).open();
            TestAgent two = group.add("node-2", TestAgent.key("two")).open();
            Await.until(
                    SOON,
                    group::toString,
                    () -> one.problems.contains(Problem.WRONG_KEY) && two.problems.contains(Problem.WRONG_KEY));
            assertTrue(one.messages.getFirst().contains(two.addressText()), one::toString);
            Await.sleep(500);
            assertEquals(
                    1, one.problems.stream().filter(Problem.WRONG_KEY::equals).count(), "reported once");
            assertTrue(one.metric("drops_total{reason=\"wrong_key\"}") > 1, "counted every time");
            assertFalse(one.seesAnybody());
        }
    }

    @Test
    void bothSidesReportAMissingKey() {
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", TestAgent.key("one")).open();
            TestAgent two = group.add("node-2", Encryption.OFF).open();
            Await.until(
                    SOON,
                    group::toString,
                    () -> one.problems.contains(Problem.NOT_ENCRYPTED) && two.problems.contains(Problem.NO_KEY));
            assertFalse(one.seesAnybody());
            assertFalse(two.seesAnybody());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /metrics HTTP/1.1\r\n\r\n", "\026\003\001 TLS handshake", "\300 QUIC"})
    void aClientOfAnotherProtocolIsOnlyCounted(String request) throws IOException {
        byte[] bytes = request.getBytes(StandardCharsets.ISO_8859_1);
        try (TestGroup group = new TestGroup()) {
            TestAgent one = group.add("node-1", TestAgent.key("one")).open();
            Await.until(SOON, one::toString, () -> one.is(View.Phase.ALONE));
            try (DatagramSocket udp = new DatagramSocket(0, one.address)) {
                udp.send(new DatagramPacket(bytes, bytes.length, one.address, AgentSettings.PORT));
                Await.until(SOON, one::toString, () -> one.metric("drops_total{reason=\"not_encrypted\"}") == 1);
            }
            try (Socket tcp = new Socket(one.address, AgentSettings.PORT)) {
                tcp.setSoTimeout((int) SOON.toMillis());
                tcp.getOutputStream().write(bytes);
                tcp.getInputStream().readAllBytes();
            }
            Await.until(SOON, one::toString, () -> one.metric("drops_total{reason=\"unknown_type\"}") == 1);
            assertEquals(List.of(), one.problems);
        }
    }

    @Test
    void aNameConflictIsReportedAndTheFirstMemberStays() {
        try (TestGroup group = TestGroup.of(2, Encryption.OFF)) {
            TestAgent one = group.get(0);
            TestAgent two = group.get(1);
            TestAgent impostor = new TestAgent(
                    "node-2",
                    Loopback.next(),
                    Encryption.OFF,
                    Parameters.FAST,
                    () -> Map.of("node-1", one.address, "node-9", two.address));
            try (impostor) {
                impostor.open();
                Await.until(SOON, one::toString, () -> one.problems.contains(Problem.NAME_CONFLICT));
                String message = one.messages.get(one.problems.indexOf(Problem.NAME_CONFLICT));
                assertTrue(message.contains("node-2") && message.contains(impostor.addressText()), message);
                assertTrue(one.sees("node-2", MemberStatus.ALIVE));
            }
        }
    }

    @Test
    void aProblemIsReportedAgainOnlyAfterTenMinutes() {
        List<String> reports = new java.util.ArrayList<>();
        ProblemReporter log = new ProblemReporter(Meter.NONE, (problem, text) -> reports.add(text), ignored -> {});
        long tenMinutes = Duration.ofMinutes(10).toNanos();
        log.report(Problem.WRONG_KEY, "a", 0, () -> "a1");
        log.report(Problem.WRONG_KEY, "a", tenMinutes - 1, () -> "a2");
        log.report(Problem.WRONG_KEY, "b", 5, () -> "b");
        log.report(Problem.WRONG_KEY, "a", tenMinutes, () -> "a3");
        assertEquals(List.of("a1", "b", "a3"), reports);
    }

    @Test
    void ongoingProblemsArePublishedWhenTheyChange() {
        List<List<PresentProblem>> published = new java.util.ArrayList<>();
        ProblemReporter log = new ProblemReporter(Meter.NONE, (problem, text) -> {}, published::add);
        long second = Duration.ofSeconds(1).toNanos();
        log.publishChanges(0);
        assertEquals(List.of(), published);
        for (int i = 0; i < 1_000; i++) {
            log.report(Problem.WRONG_KEY, "forged " + i, i, () -> "wrong key");
        }
        log.report(Problem.STRANGERS, Problem.STRANGERS, 0, () -> "too many");
        log.publishChanges(second);
        log.report(Problem.STRANGERS, Problem.STRANGERS, 20 * second, () -> "more");
        log.publishChanges(20 * second);
        log.publishChanges(40 * second);
        log.publishChanges(41 * second);
        log.publishChanges(60 * second);
        assertEquals(List.of(65, 1, 0), published.stream().map(List::size).toList());
        assertEquals(List.of(new PresentProblem(Problem.STRANGERS, "", "too many")), published.get(1));
    }
}
