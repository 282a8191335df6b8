package dev.metallbj.lab.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.history.EverydayCluster.Event;
import dev.metallbj.lab.history.EverydayCluster.Kind;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Plays each kind of everyday event in a seeded order, and after each compares the history and every overview that an
 * open page got with the replies to a client's ARP requests. {@code -Deveryday.seed} and {@code -Deveryday.rounds}
 * select other and longer sequences.
 */
@NeedsLab
@Alone
class EverydayEventsIT {
    private static final long SEED = Long.getLong("everyday.seed", 1);
    private static final int ROUNDS = Integer.getInteger("everyday.rounds", 1);

    /** Reports that were delayed by a pulled cable arrive within this time after its return. */
    private static final Duration AFTER_CABLE = Duration.ofSeconds(8);

    private final Map<String, ArpTimeline> timelines = new HashMap<>();

    @Test
    void theReportsMatchTheReplies() {
        Random random = new Random(SEED);
        try (EverydayCluster cluster = new EverydayCluster(random);
                OpenPage page = new OpenPage(cluster.product().lab())) {
            EverydayCluster.SERVICES.forEach(service ->
                    timelines.put(service, new ArpTimeline(cluster.product().lab(), cluster.ip(service))));
            settle(page, Duration.ZERO);
            page.takeViewsUntil(System.currentTimeMillis());
            for (int round = 0; round < ROUNDS; round++) {
                List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
                Collections.shuffle(kinds, random);
                kinds.forEach(kind -> playAndCheck(cluster, page, kind));
            }
        } finally {
            timelines.values().forEach(ArpTimeline::close);
        }
    }

    private void playAndCheck(EverydayCluster cluster, OpenPage page, Kind kind) {
        List<JsonNode> earlier = list(page.get("/history?format=json"));
        long begin = System.currentTimeMillis();
        Event event = cluster.play(kind);
        System.out.println(begin + " " + event);
        long end = settle(page, event.unplugs(event.subject()) ? AFTER_CABLE : Duration.ofSeconds(1));
        Map<String, List<ArpTimeline.Period>> replies = new HashMap<>();
        timelines.forEach((service, timeline) -> replies.put(service, timeline.periods()));
        ReportChecker checker = new ReportChecker(event, begin, replies);

        List<JsonNode> history = list(page.get("/history?format=json"));
        assertTrue(history.containsAll(earlier), () -> "before: " + earlier + "\nafter: " + history);
        assertEquals(
                history,
                list(page.get("/overview").get("moves")).stream()
                        .sorted(EverydayEventsIT::newestFirst)
                        .toList());
        for (String service : EverydayCluster.SERVICES) {
            List<JsonNode> own = history.stream()
                    .filter(entry -> entry.get("service").asText().equals(service))
                    .toList();
            assertEquals(
                    own, list(page.get("/story?format=json&service=" + service).get("moves")));
            checker.checkHistory(service, own);
        }
        List<OpenPage.View> views = page.takeViewsUntil(end);
        assertFalse(views.isEmpty());
        views.forEach(checker::checkOverview);
        assertTrue(
                checker.errors().isEmpty(),
                () -> "seed " + SEED + ", " + event + " at " + begin + ":\n" + String.join("\n", checker.errors())
                        + "\nhistory: " + history + "\nreplies: " + replies);
    }

    /** Waits until the headline is green, and returns a time up to which the timelines are complete. */
    private static long settle(OpenPage page, Duration atLeast) {
        Await.pause(atLeast);
        Await.require(
                Duration.ofMillis(250),
                ProductFixture.TIMEOUT,
                () -> page.get("/overview").at("/health/level").asText().equals("ok"),
                () -> "the page is not green: " + page.get("/overview"));
        long end = System.currentTimeMillis();
        Await.pause(ResolutionProbe.REPLY_TIMEOUT);
        return end;
    }

    private static int newestFirst(JsonNode a, JsonNode b) {
        int byTime =
                Long.compare(b.get("epochMillis").asLong(), a.get("epochMillis").asLong());
        return byTime != 0
                ? byTime
                : b.get("service").asText().compareTo(a.get("service").asText());
    }

    private static List<JsonNode> list(JsonNode array) {
        return array.valueStream().toList();
    }
}
