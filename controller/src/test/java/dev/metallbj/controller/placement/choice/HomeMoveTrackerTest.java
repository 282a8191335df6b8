package dev.metallbj.controller.placement.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeMoveTrackerTest {
    private static final ServiceKey WEB = new ServiceKey("shop", "web");

    private final HomeMoveTracker tracker = new HomeMoveTracker();
    private final Set<String> dead = new HashSet<>();
    private Optional<String> home = Optional.of("a");

    @Test
    void movesAfterTenSecondsWithOneOtherAnnouncer() {
        assertEquals("", observe(0, "b", "b"));
        assertEquals("", observe(9, "b", "b"));
        assertEquals("b", observe(10, "b", "b"));
        home = Optional.of("b");
        assertEquals("", observe(12, "b", "b"));
        assertFalse(tracker.isTracking(WEB));
    }

    @Test
    void givesAHomeNodeToAServiceWithoutOne() {
        home = Optional.empty();
        observe(0, "b", "b");
        assertEquals("b", observe(10, "b", "b"));
    }

    @ParameterizedTest
    @CsvSource({"b,a", "b,ab", "b,bc", "bc,b", "bc,bc", "b,''", "'',b", "b,c"})
    void staleOrDisputedReportsMoveNothing(String reporters, String announcers) {
        for (int second = 0; second < 60; second += 2) {
            assertEquals("", observe(second, reporters, announcers));
        }
    }

    @Test
    void ignoresTheObjectsOfDeadNodes() {
        dead.addAll(Set.of("a", "c"));
        observe(0, "bc", "abc");
        assertEquals("b", observe(10, "bc", "abc"));
        dead.add("b");
        assertEquals("", observe(12, "bc", "abc"));
    }

    @Test
    void everyChangeRestartsThePeriod() {
        observe(0, "b", "b");
        observe(8, "b", "ab");
        assertEquals("", observe(10, "b", "b"), "the home node announced in between");
        assertEquals("", observe(20, "c", "c"), "another announcer");
        home = Optional.of("d");
        assertEquals("", observe(30, "c", "c"), "a user chose another home node");
        tracker.forget(WEB);
        assertEquals("", observe(40, "c", "c"), "an observation failed");
        assertEquals("c", observe(50, "c", "c"));
    }

    /** Each letter is the name of a node. */
    private String observe(int second, String reporters, String announcers) {
        var seen = new HomeMoveTracker.Observation(home, nodes(reporters), nodes(announcers));
        return tracker.observe(
                        WEB,
                        seen,
                        node -> !dead.contains(node),
                        Duration.ofSeconds(second).toNanos())
                .orElse("");
    }

    private static Set<String> nodes(String letters) {
        return letters.chars().mapToObj(Character::toString).collect(Collectors.toSet());
    }
}
