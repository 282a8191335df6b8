package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.ExpositionText;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.vectors.Vectors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Replays the stages of a recorded MetalLB scenario, and compares the speaker's metrics and Events line by line. */
class SpeakerMetricsVectorsTest {
    /** The intended differences from MetalLB. */
    private enum Rule {
        /** The layer 2 counters of a withdrawn IP are removed (behaviour 12). */
        WITHDRAWN_IP_COUNTERS,
        /**
         * Without a usable interface, the speaker emits only announceFailed and does not count as announcing (behaviour
         * 12).
         */
        ANNOUNCE_FAILED_ONLY
    }

    /** The metric families that MetalLB does not have. */
    private static final Set<String> ADDED_FAMILIES = Set.of(
            "metallb_layer2_questions_sent",
            "metallb_layer2_split_brains_avoided",
            "metallb_layer2_duplicate_answers",
            "metallb_speaker_address_conflict",
            "metallb_layer2_failover_duration_seconds",
            "metallb_speaker_reconcile_duration_seconds");

    private static final Duration MOMENT = Duration.ofMillis(100);
    private static final Duration ROUND = Duration.ofMillis(1_100);

    /** The lines between two headings of the recording. */
    private record Stage(String heading, List<String> lines) {
        /** Returns the values of the series with the prefix, keyed by name and labels. */
        Map<String, Double> series(String prefix) {
            return ExpositionText.parse(String.join("\n", lines)).only(prefix).series();
        }

        /** Returns the announced IPs of each Service. */
        Map<String, List<IpAddress>> announced() {
            Map<String, List<IpAddress>> announced = new TreeMap<>();
            for (String series :
                    new TreeSet<>(series("metallb_speaker_announced").keySet())) {
                announced
                        .computeIfAbsent(label(series, "service"), _ -> new ArrayList<>())
                        .add(IpAddress.parse(label(series, "ip")));
            }
            return announced;
        }
    }

    private final List<Stage> stages = readStages();
    private final List<IpAddress> addresses = stages.stream()
            .flatMap(stage -> stage.announced().values().stream().flatMap(List::stream))
            .distinct()
            .toList();
    private final AnnouncerFixture bench = bench();
    private final Map<Rule, Integer> skipped = new EnumMap<>(Rule.class);
    private final Set<IpAddress> gone = new HashSet<>();
    private boolean noInterface;

    @Test
    void metricsAndEventsMatchMetalLbAtEveryStage() throws IOException {
        Set<IpAddress> before = Set.of();
        for (Stage stage : stages) {
            Set<IpAddress> now = new HashSet<>();
            stage.announced().values().forEach(now::addAll);
            before.stream().filter(ip -> !now.contains(ip)).forEach(gone::add);
            before = now;
            bench.events.clear();
            changeCluster(stage);
            // An interface that is missing is reported after 3 s.
            bench.advance(noInterface ? Duration.ofSeconds(4) : MOMENT);
            replayTraffic(stage);
            compare(stage.lines(), bench.events);
        }
        System.out.println("metrics-speaker.txt: lines left out by rule: " + skipped);
    }

    /** Creates the announcer for the node in the recording. */
    private AnnouncerFixture bench() {
        String node = stages.stream()
                .flatMap(stage -> stage.series("metallb_speaker_announced").keySet().stream())
                .map(series -> label(series, "node"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("nothing is announced in metrics-speaker.txt"));
        AnnouncerFixture created = new AnnouncerFixture(node, new FakeCluster(), Duration.ZERO, false, 0);
        created.cluster.node(node, Map.of());
        created.cluster.config = FakeCluster.config(List.of(), addresses);
        created.links = new Links(List.of(AnnouncerFixture.dualStack(2, "eth0", "02:00:5e:10:00:02")), Map.of());
        new ClientMetrics(created.metrics);
        return created;
    }

    // The series show which Services are announced. The heading shows whether the others were deleted or lost their
    // endpoints.
    private void changeCluster(Stage stage) {
        Map<String, ServiceView> services = bench.cluster.services;
        if (stage.heading().contains("deleted")) {
            services.keySet().retainAll(stage.announced().keySet());
        }
        services.replaceAll((service, view) -> view(service, view.ips(), Endpoints.NONE));
        stage.announced()
                .forEach((service, ips) -> services.put(service, view(service, ips, new Endpoints(true, Set.of()))));
        if (stage.lines().stream().anyMatch(line -> line.contains(" announceFailed"))) {
            noInterface = true;
            bench.cluster.config = FakeCluster.config(List.of("eth7"), addresses);
        }
        bench.inbox.clusterChanged();
    }

    private static ServiceView view(String service, List<IpAddress> ips, Endpoints endpoints) {
        String[] name = service.split("/", 2);
        return new ServiceView(name[0], name[1], Map.of(), TrafficPolicy.CLUSTER, false, ips, endpoints);
    }

    /**
     * Replays MetalLB's request and reply counts, and waits for its gratuitous rounds (two ARP frames or one NDP frame
     * each).
     */
    private void replayTraffic(Stage stage) {
        long rounds = 0;
        for (Map.Entry<String, Double> series : stage.series("metallb_layer2_").entrySet()) {
            IpAddress ip = IpAddress.parse(label(series.getKey(), "ip"));
            if (!gone.contains(ip)) {
                AddressCounters ours = bench.published.get().counters(ip);
                long theirs = series.getValue().longValue();
                if (series.getKey().startsWith("metallb_layer2_requests_received")) {
                    ours.requests().add(theirs - ours.requests().value());
                } else if (series.getKey().startsWith("metallb_layer2_responses_sent")) {
                    ours.responses().add(theirs - ours.responses().value());
                } else {
                    rounds = Math.max(rounds, (theirs - ours.gratuitous().value()) / (ip.isV4() ? 2 : 1));
                }
            }
        }
        for (; rounds > 0; rounds--) {
            bench.advance(ROUND);
        }
    }

    private static String label(String series, String name) {
        return series.replaceFirst(".*[{,]" + name + "=\"([^\"]*)\".*", "$1");
    }

    private void compare(List<String> stage, List<String> events) throws IOException {
        List<String> expectedEvents = new ArrayList<>();
        List<String> expectedSeries = new ArrayList<>();
        for (String line : stage) {
            if (isKept(line)) {
                if (line.startsWith("# EVENT ")) {
                    expectedEvents.add(line.substring("# EVENT ".length()));
                } else {
                    expectedSeries.add(line);
                }
            }
        }
        boolean hasMessages = expectedEvents.stream().anyMatch(event -> event.contains(": "));
        // The order of Events within a stage is not significant.
        assertEquals(
                expectedEvents.stream().sorted().toList(),
                events.stream()
                        .filter(this::isKept)
                        .map(event -> hasMessages ? event : event.split(": ", 2)[0])
                        .sorted()
                        .toList());
        assertEquals(withoutEmptyFamilies(expectedSeries), scrape(String.join("\n", stage)));
    }

    private boolean isKept(String line) {
        if (line.startsWith("metallb_layer2_") && gone.contains(IpAddress.parse(label(line, "ip")))) {
            return skip(Rule.WITHDRAWN_IP_COUNTERS);
        }
        if (noInterface && (line.contains("nodeAssigned") || line.startsWith("metallb_speaker_announced"))) {
            return skip(Rule.ANNOUNCE_FAILED_ONLY);
        }
        return true;
    }

    private boolean skip(Rule rule) {
        skipped.merge(rule, 1, Integer::sum);
        return false;
    }

    // Drops the HELP and TYPE lines of families whose series were all skipped.
    private static List<String> withoutEmptyFamilies(List<String> lines) {
        List<String> kept = new ArrayList<>();
        for (String line : lines) {
            String name = line.split(" ")[line.startsWith("#") ? 2 : 0];
            if (lines.stream().anyMatch(other -> !other.startsWith("#") && other.split("[ {]")[0].equals(name))
                    || !line.startsWith("#")) {
                kept.add(line);
            }
        }
        return kept;
    }

    private List<String> scrape(String recording) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        bench.metrics.writeTo(text);
        return Vectors.comparableScrape(text.toString(StandardCharsets.UTF_8), recording)
                .lines()
                .filter(line -> !ADDED_FAMILIES.contains(family(line)))
                .toList();
    }

    private static String family(String line) {
        return line.split("[ {]")[line.startsWith("#") ? 2 : 0].replaceFirst(
                "_seconds_(bucket|sum|count)$", "_seconds");
    }

    private static List<Stage> readStages() {
        List<Stage> stages = new ArrayList<>();
        for (String line : Vectors.text("metrics-speaker.txt").lines().toList()) {
            if (line.startsWith("### ")) {
                stages.add(new Stage(line, new ArrayList<>()));
            } else {
                assertTrue(!stages.isEmpty(), "a line before the first stage");
                stages.getLast().lines().add(line);
            }
        }
        return stages;
    }
}
