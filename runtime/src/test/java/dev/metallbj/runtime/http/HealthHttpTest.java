package dev.metallbj.runtime.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.http.server.SlowClients;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthHttpTest {

    private final AtomicLong nanos = new AtomicLong();
    private final Health health = new Health(nanos::get);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private HttpPort port = HttpPort.off();

    @BeforeEach
    void open() throws StartupException {
        port = HealthHttp.open(Optional.empty(), 0, health);
    }

    @AfterEach
    void close() {
        port.close();
        client.close();
    }

    @Test
    void isLiveWhileEveryLoopRuns() throws Exception {
        Health.Loop loop = health.loop("announcer");
        Health.Loop other = health.loop("capture");
        assertEquals("200 ok\n", get("/healthz"));
        nanos.addAndGet(Duration.ofSeconds(60).toNanos());
        assertEquals("200 ok\n", get("/healthz"));
        other.heartbeat();
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertEquals("503 announcer: has been stuck for 61 s\n", get("/healthz"));
        loop.heartbeat();
        assertEquals("200 ok\n", get("/healthz"));
    }

    @Test
    void isReadyWhenEveryConditionHolds() throws Exception {
        Health.Condition caches = health.condition("caches", "not read yet");
        Health.Condition gossip = health.condition("memberlist", "not joined yet");
        assertEquals("503 caches: not read yet\nmemberlist: not joined yet\n", get("/readyz"));
        assertEquals("200 ok\n", get("/healthz"), "readiness does not affect liveness");
        caches.holds();
        gossip.holds();
        assertEquals("200 ok\n", get("/readyz"));
        gossip.fails("no peer answers");
        assertEquals("503 memberlist: no peer answers\n", get("/readyz"));
    }

    @Test
    void servesOnlyGetAndHeadOnTheExactPaths() throws Exception {
        assertTrue(get("/").startsWith("404 "));
        assertEquals("404 ", get("/healthzz"));
        assertEquals("404 ", get("/healthz/x"));
        HttpRequest.Builder request = HttpRequest.newBuilder(uri("/healthz"));
        assertEquals("405 ", send(request.POST(HttpRequest.BodyPublishers.ofString("x"))));
        assertEquals("200 ", send(request.HEAD()));
    }

    /** Half of the 1 s timeout of the chart's probes. */
    private static final Duration MAX_LATENCY = Duration.ofMillis(500);

    private static final String PROBE =
            "GET /healthz HTTP/1.1\r\nHost: x\r\nUser-Agent: kube-probe/1.34\r\nAccept: */*\r\nConnection: close\r\n\r\n";

    /** Each of these cases can block a naive server for longer than the kubelet's timeout. */
    @ParameterizedTest
    @CsvSource({
        "5, 'GET /hea'",
        "200, ''",
        "150, 'GET /healthz HTTP/1.1|Host: x||'",
        "150, 'POST /healthz HTTP/1.1|Host: x|Content-Length: 1000||half'",
        "2000, 'GET /hea'",
    })
    void stalledAndIdleClientsDoNotDelayProbes(int count, String data) throws Exception {
        int threads = Thread.activeCount();
        try (SlowClients clients = new SlowClients()) {
            clients.join(count, 2, port.port(), data.replace("|", "\r\n"));
            for (int client : new int[] {1, 2, 3, 1, 2, 3}) {
                long begin = System.nanoTime();
                String response = SlowClients.ask(client, port.port(), PROBE);
                Duration took = Duration.ofNanos(System.nanoTime() - begin);
                assertTrue(response.startsWith("HTTP/1.1 200 OK\r\n") && response.endsWith("\r\n\r\nok\n"), response);
                assertTrue(took.compareTo(MAX_LATENCY) < 0, took::toString);
            }
            assertEquals(threads, Thread.activeCount(), "threads");
        }
    }

    @Test
    void resetConnectionsDoNotDelayProbes() throws Exception {
        for (int i = 0; i < 500; i++) {
            Socket socket = SlowClients.connect(2, port.port());
            socket.setSoLinger(true, 0); // close with a reset
            socket.close();
        }
        long begin = System.nanoTime();
        assertEquals("200 ok\n", get("/healthz"));
        assertTrue(Duration.ofNanos(System.nanoTime() - begin).compareTo(MAX_LATENCY) < 0);
    }

    @Test
    void aSilentClientIsDisconnected() throws Exception {
        try (Socket silent = SlowClients.connect(2, port.port())) {
            long begin = System.nanoTime();
            assertEquals(-1, silent.getInputStream().read());
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            assertTrue(took.compareTo(Duration.ofSeconds(8)) < 0, took::toString);
        }
    }

    @Test
    void aMalformedRequestGetsAnErrorResponse() throws Exception {
        assertTrue(SlowClients.ask(1, port.port(), "\u0016\u0003\u0001\n").startsWith("HTTP/1.1 400 Bad Request\r\n"));
        assertTrue(
                SlowClients.ask(1, port.port(), "GET /" + "x".repeat(100_000)).startsWith("HTTP/1.1 400 "));
        assertTrue(
                SlowClients.ask(1, port.port(), "GET /healthz HTTP/1.0\r\n\r\n").endsWith("\r\n\r\nok\n"));
        assertTrue(SlowClients.ask(1, port.port(), "GET /healthz?verbose HTTP/1.1\r\n")
                .endsWith("\r\n\r\nok\n"));
        assertEquals("200 ok\n", get("/healthz"));
    }

    @Test
    void listensOnlyOnTheBindAddress() throws Exception {
        Arguments arguments = arguments("--health-probe-bind-address=127.0.0.2", "--health-probe-port=" + port.port());
        assertThrows(
                StartupException.class,
                () -> HealthHttp.start(arguments, health),
                "the port is in use on all addresses");
        int number = port.port();
        port.close();
        try (HttpPort bound = HealthHttp.start(arguments, health)) {
            assertEquals(number, bound.port());
            try (Socket socket = new Socket("127.0.0.2", number)) {
                assertTrue(socket.isConnected());
            }
            assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), number));
        }
    }

    @Test
    void anInvalidBindAddressIsAClearError() throws Exception {
        UsageException name = assertThrows(UsageException.class, () -> arguments("--health-probe-bind-address=:17472"));
        assertEquals(
                "invalid value \":17472\" for --health-probe-bind-address: must be an IP address such as 127.0.0.1",
                name.getMessage());
        Arguments elsewhere = arguments("--health-probe-bind-address=192.0.2.1");
        StartupException error = assertThrows(StartupException.class, () -> HealthHttp.start(elsewhere, health));
        String line = String.valueOf(error.getMessage());
        assertTrue(line.startsWith("cannot listen on 192.0.2.1, TCP port 17472 (--health-probe-bind-address"), line);
        assertTrue(line.endsWith("use an address of this node, and a free port"), line);
    }

    private static Arguments arguments(String... flags) throws UsageException {
        return new CommandLine("test", "", CommonFlags.ALL, List.of()).parse(List.of(flags), Map.of());
    }

    @Test
    void aPortInUseIsAClearError() {
        StartupException taken =
                assertThrows(StartupException.class, () -> HealthHttp.open(Optional.empty(), port.port(), health));
        String line = String.valueOf(taken.getMessage());
        assertTrue(
                line.startsWith("cannot listen on TCP port " + port.port() + " (--health-probe-port): Address already"),
                line);
    }

    private String get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri(path)));
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port.port() + path);
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(request.timeout(Duration.ofSeconds(20)).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
