package dev.metallbj.lab.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.page.PageCluster;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Checks that the released JSON fields and exit codes in {@code released-json.txt} still exist. It sends the requests
 * of the released plugin to a real controller, so it does not depend on the controller's classes.
 */
@NeedsLab
@Tag("router")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedJsonIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @AutoClose
    private PageCluster cluster;

    private Map<String, String> placeholders;

    /** Builds a cluster in which every list of the output has an element. */
    @BeforeAll
    void start() {
        Optional<String> missing = Router.unavailable();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        cluster = PageCluster.start(List.of("shop/web"));
        cluster.addRouter();
        new BgpManifests(cluster.lab())
                .apply("IPAddressPool", "forgotten", "addresses: [203.0.113.16/28], autoAssign: false");
        cluster.create("shop/routed", "routed");
        cluster.create("shop/unadvertised", "forgotten");
        cluster.create("office/first", "office");
        cluster.awaitAddress("office/first");
        cluster.create("office/second", "office");

        String ip = cluster.awaitAddress("shop/web");
        LabNode from = cluster.awaitAnnouncer(ip);
        LabNode to = cluster.lab().node(from.name().equals("node-a") ? "node-b" : "node-a");
        cluster.move("shop/web", to);
        placeholders = Map.of("L2_IP", ip, "L2_NODE", to.name(), "BGP_IP", cluster.awaitAddress("shop/routed"));
    }

    @TestFactory
    Stream<DynamicTest> releasedFieldsAndExitCodesRemain() throws IOException {
        try (InputStream file = requireNonNull(getClass().getResourceAsStream("released-json.txt"))) {
            return Stream.of(new String(file.readAllBytes(), UTF_8).split("\nGET "))
                    .skip(1)
                    .map(section -> section.strip().lines().toList())
                    .map(lines -> dynamicTest(lines.getFirst(), () -> check(lines)));
        }
    }

    private void check(List<String> section) {
        String[] request = section.getFirst().split(" ");
        List<String> expected = Stream.concat(
                        Stream.of("exit " + request[1]), section.stream().skip(1))
                .toList();
        Await.every(POLL_INTERVAL, TIMEOUT, () -> describe(get(request[0])).containsAll(expected));
        String response = get(request[0]);
        Set<String> actual = describe(response);
        assertEquals(
                List.of(),
                expected.stream().filter(line -> !actual.contains(line)).toList(),
                () -> "missing from " + response);
    }

    private String get(String path) {
        String url = PageCluster.URL + path.substring(1) + (path.contains("?") ? "&" : "?") + "exit=true&format=json";
        for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
            url = url.replace(placeholder.getKey(), placeholder.getValue());
        }
        try {
            return Http.get(cluster.lab().segment().namespace(), url, TIMEOUT, Map.of())
                    .body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exit code on a response's first line, and the type and value of each JSON path after it. */
    private static Set<String> describe(String response) {
        String[] parts = response.split("\n", 2);
        Set<String> lines = new HashSet<>(Set.of("exit " + parts[0]));
        try {
            describe("", new ObjectMapper().readTree(parts[1]), lines);
        } catch (IOException e) {
            lines.add("invalid JSON: " + e.getMessage());
        }
        return lines;
    }

    private static void describe(String path, JsonNode node, Set<String> lines) {
        lines.add(path + " " + node.getNodeType().name().toLowerCase(Locale.ROOT));
        if (node.isArray()) {
            node.forEach(element -> describe(path + "[]", element, lines));
        } else if (node.isObject()) {
            node.properties().forEach(field -> describe(path + "." + field.getKey(), field.getValue(), lines));
        } else {
            lines.add(path + " " + node);
        }
    }
}
