package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatusHandlerTest {
    private static final int ROUNDS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final String HOST = "localhost:7480";

    private final TestCluster cluster = new TestCluster();
    private final StatusHandler page = new StatusHandler(cluster);

    @BeforeEach
    void addService() {
        cluster.service("web").on("a").addresses = List.of("192.0.2.1");
    }

    private InMemoryExchange get(String target) throws IOException {
        return send("GET", URI.create(target), HOST).orElseThrow();
    }

    /** Sends a request. Returns empty if the path has no handler. */
    private Optional<InMemoryExchange> send(String method, URI target, String host) throws IOException {
        InMemoryExchange exchange = new InMemoryExchange(method, target, host);
        var handler = page.at(target.getPath() == null ? "" : target.getPath());
        if (handler.isEmpty()) {
            return Optional.empty();
        }
        handler.get().handle(exchange);
        return Optional.of(exchange);
    }

    @Test
    void theOverviewHasTheFieldsThatThePageReads() throws IOException {
        InMemoryExchange response = get("/overview?after=x-1");
        assertEquals("application/json", response.getResponseHeaders().getFirst("Content-Type"));
        JsonNode json = new ObjectMapper().readTree(response.text());
        assertTrue(json.path("whole").asBoolean());
        assertEquals("ok", json.at("/health/level").asText());
        assertEquals("announced", json.at("/services/0/state").asText());
        assertEquals("192.0.2.1", json.at("/services/0/addresses/0").asText());
        assertEquals("2026-01-01T10:00:00Z", json.at("/services/0/since").asText());
        assertEquals(255, json.at("/pools/0/ipv4/free").asInt());
        assertTrue(json.at("/pools/0/ipv6").isNull());
        assertTrue(json.at("/gone/services").isArray());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/who?address=192.0.2.1&exit=true    | 200 | 0",
                "/who?address=192.0.2.7&exit=true    | 200 | 1",
                "/who?exit=true                      | 200 | 2",
                "/why?service=web&namespace=shop&exit=true&format=json | 200 | 0",
                "/why?service=shop/web               | 200 | shop/web is announced by a.",
                "/why?service=web                    | 404 | LoadBalancer Service default/web not found; did you mean shop/web?",
                "/who                                | 400 | 'missing parameter address, for example address=192.0.2.1'",
                "/who?address=x                      | 400 | '\"x\" is not an IP address, such as 192.0.2.1 or 2001:db8::1'",
                "/what-if?node=z                     | 404 | 'node \"z\" not found; the nodes are a, b and c'",
            })
    void commandsRespondWithTheirStatusAndExitCode(String target, int status, String firstLine) throws IOException {
        InMemoryExchange response = get(target);
        assertEquals(firstLine, response.text().lines().findFirst().orElse(""));
        assertEquals(status, response.getResponseCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LOCALHOST:1", "127.0.0.1:7480", "[::1]:7480"})
    void loopbackHostNamesAreAccepted(String host) throws IOException {
        assertEquals(200, send("GET", URI.create("/status"), host).orElseThrow().getResponseCode());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "page.example", "localhost.page.example", "127.0.0.1.page.example:7480", "localhost:7480x"})
    void otherHostNamesAreRejected(String host) throws IOException {
        InMemoryExchange response = send("GET", URI.create("/overview"), host).orElseThrow();
        assertEquals(403, response.getResponseCode());
        assertFalse(response.text().contains("192.0.2.1"));
    }

    @Test
    void onlyThePagesOwnFilesAreServed() throws IOException {
        assertTrue(get("/").text().contains("<html"));
        assertEquals(
                "text/javascript; charset=utf-8",
                get("/page.js").getResponseHeaders().getFirst("Content-Type"));
        for (String other :
                List.of("/Query.class", "/../Controller.class", "//page.js", "/page/page.js", "/x.js", "")) {
            assertEquals(Optional.empty(), page.at(other), other);
        }
    }

    @Test
    void randomRequestsGetAValidStatusAndSecurityHeaders() throws IOException {
        long seed = Long.getLong("fuzz.seed", 20_260_101L);
        Random random = new Random(seed);
        List<String> parts = List.of(
                "/",
                "overview",
                "status",
                "who",
                "why",
                "what-if",
                "story",
                "move",
                "services",
                "spread",
                "format=yaml",
                "?",
                "&",
                "=",
                "address",
                "service",
                "node",
                "kind",
                "after",
                "exit=true",
                "format=json",
                "colour=true",
                "shop/web",
                "192.0.2.1",
                "a",
                "%",
                "%2e%2e",
                "%00",
                "%ff",
                "..",
                "page.js",
                ".class",
                "\u00e9",
                "+",
                "#",
                ";",
                "x-1",
                "-",
                "9");
        List<String> hosts = List.of(HOST, HOST, HOST, "", "a.example", "localhost:", "[::1]", "\u0000");
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder target = new StringBuilder("/");
            for (int i = random.nextInt(12); i > 0; i--) {
                target.append(parts.get(random.nextInt(parts.size())));
            }
            String host = hosts.get(random.nextInt(hosts.size()));
            String where = "seed " + seed + ": " + target + " at " + host;
            try {
                Optional<InMemoryExchange> response =
                        send(random.nextBoolean() ? "GET" : "HEAD", new URI(target.toString()), host);
                response.ifPresent(exchange -> {
                    boolean isLocal = host.equals(HOST) || host.equals("[::1]");
                    assertTrue(
                            (isLocal ? Set.of(200, 400, 404) : Set.of(403)).contains(exchange.getResponseCode()),
                            () -> where + ": " + exchange.getResponseCode());
                    assertEquals("nosniff", exchange.getResponseHeaders().getFirst("X-Content-Type-Options"), where);
                    assertTrue(exchange.getResponseHeaders().containsKey("Content-Security-Policy"), where);
                });
            } catch (URISyntaxException e) {
                // The HTTP server rejects such a request before it reaches the handler.
            } catch (RuntimeException e) {
                throw new AssertionError(where, e);
            }
        }
    }
}
