package dev.metallbj.runtime.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.runtime.http.server.SlowClients;
import dev.metallbj.runtime.tls.CertificateDirectory;
import dev.metallbj.runtime.tls.ServerTls;
import dev.metallbj.runtime.tls.TlsIdentity;
import dev.metallbj.runtime.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests the webhook's HTTPS port with stalled clients and certificate rotation. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PostPortTest {

    private static final Duration SOON = Duration.ofMillis(200);

    /** A client that stops is cut off after 5 s. */
    private static final Duration CUT_OFF = Duration.ofSeconds(8);

    /** The start of a ClientHello that declares a length of 512 bytes. */
    private static final byte[] HALF_A_HANDSHAKE = {22, 3, 1, 2, 0, 1, 0, 1, (byte) 0xfc, 3, 3};

    private static final String IDLE = "idle-port";

    /** Receives one request before all tests, and is idle during them. */
    private static HttpPort idle = HttpPort.off();

    @TempDir
    Path directory = Path.of("");

    private final AtomicReference<Optional<TlsIdentity>> identity = new AtomicReference<>(Optional.empty());
    private HttpPort port = HttpPort.off();

    @BeforeAll
    static void callOnce(@TempDir Path directory) throws Exception {
        Certificates.write(directory, "EC", "pkcs8");
        Optional<TlsIdentity> identity = new CertificateDirectory(directory).get();
        idle = open(IDLE, () -> identity);
        call(idle);
        assertNotEquals(0, idlePortThreads());
    }

    @AfterAll
    static void closeIdlePort() {
        idle.close();
    }

    @BeforeEach
    void open() throws Exception {
        Certificates.write(directory, "EC", "pkcs8");
        identity.set(new CertificateDirectory(directory).get());
        port = open("webhook-port", identity::get);
        call();
    }

    private static HttpPort open(String name, Supplier<Optional<TlsIdentity>> identity) throws Exception {
        TlsSettings settings = new TlsSettings(List.of("TLSv1.3"), List.of(), List.of());
        return HttpPort.openForPosts(
                Flag.of(name, ValueType.port(), 0, ""),
                0,
                Map.of("/echo", PostPortTest::echo),
                ServerTls.of(identity, settings));
    }

    @AfterEach
    void close() {
        port.close();
    }

    @Test
    void servesOnlyPostOnTheExactPath() throws Exception {
        try (HttpClient client = client()) {
            assertEquals("200 body", send(client, request("/echo").POST(HttpRequest.BodyPublishers.ofString("body"))));
            HttpResponse<String> get =
                    client.send(request("/echo").GET().build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(405, get.statusCode());
            assertEquals(Optional.of("POST"), get.headers().firstValue("Allow"));
            assertEquals("404 ", send(client, request("/echo/x").POST(HttpRequest.BodyPublishers.ofString("body"))));
        }
    }

    @Test
    void stalledClientsDoNotDelayOthers() throws Exception {
        try (Socket silent = connect();
                Socket inTheHandshake = startHandshakeAndStall();
                SSLSocket inTheHead = connectWithTls();
                SSLSocket inTheBody = connectWithTls()) {
            assertTrue(silent.isConnected() && inTheHandshake.isConnected());
            write(inTheHead, "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Le");
            write(inTheBody, "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\nhalf");
            Thread.sleep(200);
            Duration[] took = new Duration[15];
            for (int i = 0; i < took.length; i++) {
                took[i] = call();
            }
            Arrays.sort(took);
            System.out.printf(
                    "beside 4 clients that have stopped: median %d ms, longest %d ms%n",
                    took[took.length / 2].toMillis(), took[took.length - 1].toMillis());
            assertTrue(took[took.length / 2].compareTo(SOON) < 0, () -> Arrays.toString(took));
        }
    }

    /** Covers new connections from the flooding address and from another one, and existing connections. */
    @Test
    void manyConnectionsFromOneClientDoNotBlockRequests() throws Exception {
        try (SlowClients crowd = new SlowClients();
                SSLSocket kept = secured(SlowClients.connect(3, port.port()))) {
            post(kept, "first");
            crowd.join(150, 2, port.port());
            crowd.join(150, 2, port.port(), HALF_A_HANDSHAKE);
            for (int client : new int[] {1, 2, 1, 2, 1, 2}) {
                long begin = System.nanoTime();
                try (SSLSocket socket = secured(SlowClients.connect(client, port.port()))) {
                    post(socket, "body");
                }
                Duration took = Duration.ofNanos(System.nanoTime() - begin);
                assertTrue(took.compareTo(Duration.ofSeconds(1)) < 0, took::toString);
            }
            post(kept, "second");
        }
    }

    /** Browsers and monitoring tools leave such connections open. */
    @Test
    void idleKeepAliveConnectionsDoNotBlockRequests() throws Exception {
        List<SSLSocket> kept = new ArrayList<>();
        try {
            for (int i = 0; i < 110; i++) {
                SSLSocket socket = secured(SlowClients.connect(2, port.port()));
                kept.add(socket);
                write(socket, "GET /echo HTTP/1.1\r\nHost: x\r\n\r\n");
                assertEquals('H', socket.getInputStream().read());
            }
            for (int client : new int[] {1, 2}) {
                try (SSLSocket socket = secured(SlowClients.connect(client, port.port()))) {
                    post(socket, "body");
                }
            }
        } finally {
            for (SSLSocket socket : kept) {
                socket.close();
            }
        }
    }

    /** A client that stalls after the prefetched part of its body occupies a handler thread. */
    @Test
    void aStalledLargeBodyDelaysOnlyItsOwnClient() throws Exception {
        List<SSLSocket> stopped = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                SSLSocket socket = secured(SlowClients.connect(2, port.port()));
                stopped.add(socket);
                write(socket, "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n" + "x".repeat(50_000));
            }
            Thread.sleep(200);
            for (int client : new int[] {1, 1, 1, 2}) {
                long begin = System.nanoTime();
                try (SSLSocket socket = secured(SlowClients.connect(client, port.port()))) {
                    post(socket, "body");
                }
                Duration took = Duration.ofNanos(System.nanoTime() - begin);
                // Less than the API server's 10 s webhook timeout.
                Duration limit = client == 1 ? Duration.ofSeconds(1) : CUT_OFF;
                assertTrue(took.compareTo(limit) < 0, took::toString);
            }
        } finally {
            for (SSLSocket socket : stopped) {
                socket.close();
            }
        }
    }

    /** Idle threads exit after a few seconds, which have passed during the other tests. */
    @Test
    @Order(Integer.MAX_VALUE)
    void idleThreadsExit() throws Exception {
        for (int i = 0; i < 150 && idlePortThreads() > 0; i++) {
            Thread.sleep(100);
        }
        assertEquals(0, idlePortThreads());
        call(idle);
    }

    @Test
    void handshakesFailUntilThereIsACertificate() throws Exception {
        Optional<TlsIdentity> previous = identity.getAndSet(Optional.empty());
        try (Socket plain = connect()) {
            plain.setSoTimeout(5000);
            IOException refused = assertThrows(IOException.class, () -> {
                try (SSLSocket socket = (SSLSocket)
                        TrustsAnyone.context().getSocketFactory().createSocket(plain, "localhost", port.port(), true)) {
                    socket.startHandshake();
                }
            });
            assertTrue(String.valueOf(refused.getMessage()).contains("handshake"), refused.getMessage());
        }
        identity.set(previous);
        call();
    }

    @Test
    void aClientWithAnOldTlsVersionGetsAnAlert() throws Exception {
        try (SSLSocket socket = connectWithoutHandshake(port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            IOException rejected = assertThrows(IOException.class, socket::startHandshake);
            assertTrue(String.valueOf(rejected.getMessage()).contains("protocol_version"), rejected.getMessage());
        }
    }

    /** The bodies exceed the socket buffers, so the handler has to wait for the client in both directions. */
    @Test
    void largeAndPipelinedRequestsAreServedCompletely() throws Exception {
        String body = "0123456789".repeat(1_000_000);
        try (SSLSocket socket = connectWithoutHandshake(port)) {
            // Without the C2 compiler, AES-GCM would use most of the five seconds that a request may take.
            socket.setEnabledCipherSuites(new String[] {"TLS_CHACHA20_POLY1305_SHA256"});
            write(
                    socket,
                    "POST /echo HTTP/1.1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body
                            + "POST /echo HTTP/1.1\r\nConnection: close\r\nContent-Length: 4\r\n\r\nlast");
            String responses = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(responses.startsWith(body + "HTTP/1.1 200 OK", responses.indexOf("\r\n\r\n") + 4));
            assertTrue(responses.endsWith("\r\n\r\nlast"));
        }
    }

    @Test
    void noHandshakeFailsWhileTheIdentityChanges() throws Exception {
        TlsIdentity first = identity.get().orElseThrow();
        TlsIdentity second = Certificates.make(Files.createDirectory(directory.resolve("second")), "second");
        AtomicBoolean done = new AtomicBoolean();
        Thread changing = Thread.ofPlatform().start(() -> {
            while (!done.get()) {
                identity.set(Optional.of(second));
                LockSupport.parkNanos(100_000);
                identity.set(Optional.of(first));
                LockSupport.parkNanos(100_000);
            }
        });
        try (HttpClient kept = client()) {
            String answer = send(kept, request("/echo").POST(HttpRequest.BodyPublishers.ofString("x")));
            List<String> subjects =
                    IntStream.range(0, 200).parallel().mapToObj(i -> subject()).toList();
            assertEquals(Set.of("CN=EC", "CN=second"), Set.copyOf(subjects));
            assertEquals(answer, send(kept, request("/echo").POST(HttpRequest.BodyPublishers.ofString("x"))));
        } finally {
            done.set(true);
            changing.join();
        }
    }

    private static void echo(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    /** Sends a request as the API server first does: on a new connection, with a TLS handshake. */
    private Duration call() throws Exception {
        return call(port);
    }

    private static Duration call(HttpPort port) throws Exception {
        long begin = System.nanoTime();
        try (SSLSocket socket = connectWithTls(port)) {
            socket.setSoTimeout((int) CUT_OFF.toMillis());
            write(socket, "POST /echo HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 4\r\n\r\nbody");
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(answer.startsWith("HTTP/1.1 200 OK") && answer.endsWith("body"), answer);
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    private static SSLSocket secured(Socket plain) throws Exception {
        SSLSocket socket = (SSLSocket)
                TrustsAnyone.context().getSocketFactory().createSocket(plain, "webhook", plain.getPort(), true);
        socket.startHandshake();
        return socket;
    }

    /** Sends a request, and leaves the connection open. */
    private static void post(SSLSocket socket, String body) throws IOException {
        write(socket, "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
        StringBuilder answer = new StringBuilder();
        while (!answer.toString().endsWith("\r\n\r\n" + body)) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, answer::toString);
            answer.append((char) next);
        }
        assertTrue(answer.toString().startsWith("HTTP/1.1 200 OK\r\n"), answer::toString);
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port.port());
    }

    private Socket startHandshakeAndStall() throws IOException {
        Socket socket = connect();
        socket.getOutputStream().write(HALF_A_HANDSHAKE);
        socket.getOutputStream().flush();
        return socket;
    }

    private SSLSocket connectWithTls() throws Exception {
        return connectWithTls(port);
    }

    private static SSLSocket connectWithoutHandshake(HttpPort port) throws Exception {
        return (SSLSocket)
                TrustsAnyone.context().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port.port());
    }

    private static SSLSocket connectWithTls(HttpPort port) throws Exception {
        SSLSocket socket = connectWithoutHandshake(port);
        socket.startHandshake();
        return socket;
    }

    private String subject() {
        try (SSLSocket socket = connectWithTls()) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getSubjectX500Principal()
                    .getName();
        } catch (Exception failed) {
            return failed.toString();
        }
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
    }

    private static long idlePortThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(IDLE))
                .count();
    }

    private static HttpClient client() throws Exception {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TrustsAnyone.context())
                .build();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port.port() + path))
                .timeout(Duration.ofSeconds(20));
    }

    private static String send(HttpClient client, HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
