package dev.metallbj.controller.diagnosis.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.diagnosis.TestCluster;
import dev.metallbj.controller.diagnosis.row.MoveRow;
import dev.metallbj.runtime.report.Move;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds the history from Events as the API server returns them. */
class EventHistoryTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
    private static final String NO_ENDPOINTS = "no ready endpoints";

    private final EventHistory history = new EventHistory();
    private Duration writeDelay = Duration.ZERO;

    private void put(long millis, String service, String reason, String message, Map<String, String> annotations) {
        Instant time = START.plusMillis(millis);
        Map<String, Object> metadata = Map.of(
                "namespace",
                "shop",
                "name",
                service + "." + Long.toHexString(ChronoUnit.NANOS.between(Instant.EPOCH, time)),
                "creationTimestamp",
                timestamp(time.plus(writeDelay)),
                "annotations",
                annotations);
        Map<String, String> object = Map.of("kind", "Service", "namespace", "shop", "name", service, "uid", service);
        history.put(JSON.convertValue(
                Map.of(
                        "metadata", metadata,
                        "involvedObject", object,
                        "reason", reason,
                        "message", message,
                        "lastTimestamp", timestamp(time)),
                SlimEvent.class));
    }

    private static String timestamp(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private void announce(long millis, String service, String from, String to, Move.Cause cause, long silentMillis) {
        Move move = new Move(
                Optional.of(from).filter(node -> !node.isEmpty()), cause, Optional.of(Duration.ofMillis(silentMillis)));
        put(millis, service, "nodeAssigned", "announcing from node \"" + to + "\"", move.annotations());
    }

    /** Returns the entries of shop/web as {@code MILLIS FROM>TO CAUSE OUTAGE}, oldest first. */
    private List<String> entries() {
        return MoveRow.all(new TestCluster().diagnose(), history.all()).reversed().stream()
                .filter(row -> row.service().equals("shop/web"))
                .map(row -> "%d %s>%s %s %d"
                        .formatted(
                                row.epochMillis() - START.toEpochMilli(),
                                row.from(),
                                row.to(),
                                row.cause(),
                                row.silentMillis()))
                .toList();
    }

    @Test
    void theMovesOfOneSecondAreInOrder() {
        announce(160, "web", "a", "b", Move.Cause.RULES, 0);
        announce(130, "web", "b", "a", Move.Cause.RULES, 0);
        announce(100, "web", "a", "b", Move.Cause.RULES, 0);
        assertEquals(List.of("100 a>b rules 0", "130 b>a rules 0", "160 a>b rules 0"), entries());
        assertTrue(history.all().stream().allMatch(event -> event.time().equals(START)));
    }

    @Test
    void aNewIpIsAnnouncedAfterItsAssignment() {
        announce(990, "web", "", "a", Move.Cause.RULES, 0);
        put(1_010, "web", "IPAllocated", "Assigned IP [\"198.18.0.1\"]: replaces [\"198.18.0.9\"]", Map.of());
        assertEquals(List.of("1010 > ip-changed 0", "1011 >a new 0"), entries());
    }

    @Test
    void aWithdrawalHasTheTimeOfTheOutageEvenIfItIsReportedLate() {
        put(200_000, "web", "announceFailed", NO_ENDPOINTS, Move.withdrawalAnnotations("a", Duration.ofMinutes(3)));
        announce(210_000, "web", "", "b", Move.Cause.NEW, 0);
        assertEquals(List.of("20000 a> withdrawn 0", "210000 >b restored 190000"), entries());
    }

    /** Stored format 9 has no annotations on a withdrawal, and format 3 has none on any Event. */
    @Test
    void theEventsOfEarlierReleasesAreRead() {
        put(0, "web", "nodeAssigned", "announcing from node \"a\" with protocol \"layer2\"", Map.of());
        announce(10_000, "web", "a", "b", Move.Cause.FAILOVER, 381);
        put(20_000, "web", "announceFailed", NO_ENDPOINTS, Map.of());
        announce(32_000, "web", "", "b", Move.Cause.RULES, 0);
        assertEquals(
                List.of("0 >a  0", "10000 a>b failover 381", "20000 b> withdrawn 0", "32000 >b restored 0"), entries());
    }

    @ParameterizedTest
    @CsvSource({"381, 0, true", "381, 30, true", "0, 0, true", "0, 30, false"})
    void aFailoverIsOmittedIfItsNodeWasCutOff(long silentMillis, long delaySeconds, boolean isShown) {
        writeDelay = Duration.ofSeconds(delaySeconds);
        announce(500, "web", "a", "b", Move.Cause.FAILOVER, silentMillis);
        assertEquals(isShown ? List.of("500 a>b failover " + silentMillis) : List.of(), entries());
    }

    @Test
    void aLateFailoverWithoutADurationIsShown() {
        writeDelay = Duration.ofSeconds(30);
        Move move = new Move(Optional.of("a"), Move.Cause.FAILOVER, Optional.empty());
        put(500, "web", "nodeAssigned", "announcing from node \"b\"", move.annotations());
        assertEquals(List.of("500 a>b failover 0"), entries());
    }

    @Test
    void newServicesDisplaceNeitherAFailoverNorTheEndOfAnOutage() {
        announce(0, "web", "a", "b", Move.Cause.FAILOVER, 381);
        announce(5_000, "web", "", "b", Move.Cause.START, 0);
        put(10_000, "web", "announceFailed", NO_ENDPOINTS, Map.of());
        announce(20_000, "web", "", "b", Move.Cause.START, 0);
        for (int i = 0; i < 3_000; i++) {
            announce(30_000 + i, "new-" + i, "", "a", Move.Cause.NEW, 0);
        }
        assertEquals(List.of("0 a>b failover 381", "10000 b> withdrawn 0", "20000 >b restored 0"), entries());
        assertEquals(1_003, history.all().size());
    }
}
