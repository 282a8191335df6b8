package dev.metallbj.runtime.kubernetes.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.metrics.ExpositionText;
import dev.metallbj.runtime.metrics.Metrics;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client against behavior that a real API server does not show on demand. */
@Timeout(90)
class ApiHttpClientTest {

    private TlsServer server;
    private KubernetesClient client;

    @BeforeEach
    void start() throws Exception {
        server = new TlsServer();
        client = Clients.connect(config().build(), "test");
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
    }

    @Test
    void requestsShareAConnectionAfterATlsKeyUpdate() throws Exception {
        Future<HttpResponse<String>> first = send(request());
        SSLSocket connection = server.accept();
        String request = TlsServer.answer(connection, "one");
        assertTrue(request.startsWith("GET /api?name=a%20%C3%A4 HTTP/1.1\r\n"), request);
        assertTrue(request.contains("\r\nHost: 127.0.0.1:" + server.port() + "\r\n"), request);
        assertEquals("TLS_CHACHA20_POLY1305_SHA256", connection.getSession().getCipherSuite());
        assertEquals("one", first.get().body());
        assertEquals("3", first.get().header("CONTENT-length"));

        connection.startHandshake();
        Future<HttpResponse<String>> second = send(request());
        TlsServer.answer(connection, "two");
        assertEquals("two", second.get().body());
    }

    @Test
    void bodiesLargerThanTheSocketBuffersAreSentAndReceived() throws Exception {
        String large = "0123456789".repeat(600_000);
        Future<HttpResponse<String>> response = send(request().post("text/plain", large + "ä"));
        assertTrue(TlsServer.answer(server.accept(), large).endsWith("\r\n\r\n" + large + "ä"));
        assertEquals(large, response.get().body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aServerWithoutX25519IsSupported(String protocol) throws Exception {
        server.allowOnly(protocol, "secp256r1");
        Future<HttpResponse<String>> response = send(request().post("text/plain", "write"));
        assertThrows(SSLException.class, server.accept()::startHandshake, "X25519 is offered alone first");
        Socket connection = server.accept();
        assertTrue(TlsServer.answer(connection, "done").endsWith("\r\n\r\nwrite"));
        assertEquals("done", response.get().body());
    }

    @Test
    void aServerWithOnlyX25519AndAnEcdsaCertificateNeedsOneConnection() throws Exception {
        server.allowOnly("TLSv1.3", "x25519");
        Future<HttpResponse<String>> response = send(request());
        TlsServer.answer(server.accept(), "done");
        assertEquals("done", response.get().body());
    }

    @Test
    void aServerWithoutAnyCommonGroupIsTriedOnlyTwice() throws Exception {
        server.allowOnly("TLSv1.3", "none");
        Future<HttpResponse<String>> response = send(request());
        assertThrows(SSLException.class, server.accept()::startHandshake);
        assertThrows(SSLException.class, server.accept()::startHandshake);
        assertFails(SSLException.class, response);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theIpsInTheCertificateAreKnownBeforeTheFirstResponse(boolean insecure) throws Exception {
        use(config().withTrustCerts(insecure));
        BlockingQueue<Set<IpAddress>> reported = new LinkedBlockingQueue<>();
        Clients.certificateAddresses(client).setListener(reported::add);
        Future<HttpResponse<String>> response = send(request());
        Socket connection = server.accept();
        TlsServer.read(connection);
        assertEquals(List.of(Set.of(), Set.of(IpAddress.parse("127.0.0.1"))), List.copyOf(reported));
        TlsServer.write(connection, "HTTP/1.1 204 No Content||");
        assertEquals(204, response.get().code());
    }

    @Test
    void theIpsInARejectedCertificateAreIgnored() throws Exception {
        use(config().withMasterUrl("https://localhost:" + server.port()));
        assertNoRequestArrives();
        BlockingQueue<Set<IpAddress>> reported = new LinkedBlockingQueue<>();
        Clients.certificateAddresses(client).setListener(reported::add);
        assertEquals(List.of(Set.of()), List.copyOf(reported));
    }

    @Test
    void aCertificateForAnotherHostGetsNoRequest() throws Exception {
        use(config().withMasterUrl("https://localhost:" + server.port()));
        assertNoRequestArrives();
    }

    @Test
    void aCertificateFromAnotherCaGetsNoRequest() throws Exception {
        try (TlsServer other = new TlsServer()) {
            use(config().withCaCertData(other.authority()));
        }
        assertNoRequestArrives();
    }

    @Test
    void aReadIsRetriedWhenItsIdleConnectionWasClosed() throws Exception {
        Socket connection = usedConnection();
        Future<HttpResponse<String>> response = send(request());
        TlsServer.read(connection);
        TlsServer.hangUp(connection);
        TlsServer.answer(server.accept(), "again");
        assertEquals("again", response.get().body());
    }

    @Test
    void aWriteIsNeverRepeated() throws Exception {
        Socket connection = usedConnection();
        Future<HttpResponse<String>> response = send(request().patch("text/plain", "write"));
        TlsServer.read(connection);
        TlsServer.hangUp(connection);
        assertFails(IOException.class, response);
    }

    @Test
    void aWriteThatTimedOutInTheQueueIsNotSent() throws Exception {
        Socket connection = usedConnection();
        CompletableFuture<Void> busy = new CompletableFuture<>();
        ApiHttpClient.Builder builder =
                (ApiHttpClient.Builder) client.getHttpClient().newBuilder();
        builder.getClientFactory().runOnReader(busy::join);
        assertFails(
                HttpTimeoutException.class,
                send(request().patch("text/plain", "late").timeout(10, TimeUnit.MILLISECONDS)));
        busy.complete(null);

        // The write would have taken the idle connection, so the next bytes on it show that nothing was sent.
        Future<HttpResponse<String>> next = send(request());
        assertTrue(TlsServer.answer(connection, "next").startsWith("GET "));
        assertEquals("next", next.get().body());
    }

    @Test
    void aRequestWithoutAResponseEndsItsConnection() throws Exception {
        Socket connection = usedConnection();
        Future<HttpResponse<String>> response = send(request().timeout(2, TimeUnit.SECONDS));
        TlsServer.read(connection);
        assertFails(HttpTimeoutException.class, response);
        assertEquals(-1, connection.getInputStream().read());
    }

    @Test
    void aWatchReceivesEventsOnDemandUntilItIsCancelled() throws Exception {
        BlockingQueue<String> news = new LinkedBlockingQueue<>();
        var response = client.getHttpClient()
                .consumeBytes(
                        request().build(),
                        (pieces, body) -> pieces.forEach(piece ->
                                news.add(StandardCharsets.UTF_8.decode(piece).toString())));
        Socket connection = server.accept();
        TlsServer.read(connection);
        TlsServer.write(connection, "HTTP/1.1 200 OK|Transfer-Encoding: chunked||3|one|");
        AsyncBody watch = response.get().body();
        watch.consume();
        assertEquals("one", news.take());

        TlsServer.write(connection, "3|two|");
        usedConnection();
        assertNull(news.poll());
        watch.consume();
        assertEquals("two", news.take());

        watch.cancel();
        assertEquals(-1, connection.getInputStream().read());
    }

    @Test
    void aTruncatedBodyFailsTheRequest() throws Exception {
        Future<HttpResponse<String>> response = send(request());
        Socket connection = server.accept();
        TlsServer.read(connection);
        TlsServer.write(connection, "HTTP/1.1 200 OK|Content-Length: 9||half");
        TlsServer.hangUp(connection);
        assertFails(IOException.class, response);
    }

    @Test
    void interceptorsAreNotifiedOfAnUnreachableServer() throws Exception {
        server.close();
        CompletableFuture<Throwable> heard = new CompletableFuture<>();
        Interceptor listener = new Interceptor() {
            @Override
            public void afterConnectionFailure(HttpRequest request, Throwable failure) {
                heard.complete(failure);
            }
        };
        assertFails(
                ConnectException.class,
                client.getHttpClient()
                        .newBuilder()
                        .addOrReplaceInterceptor("test", listener)
                        .build()
                        .sendAsync(request().build(), String.class));
        assertInstanceOf(ConnectException.class, heard.get());
    }

    @Test
    void closingFailsCurrentAndLaterRequests() throws Exception {
        Future<HttpResponse<String>> response = send(request());
        TlsServer.read(server.accept());
        client.close();
        assertFails(IOException.class, response);
        assertFails(IOException.class, send(request()));
    }

    @Test
    void aLineBreakCannotAddAHeaderField() {
        assertFails(ProtocolException.class, send(request().header("Name", "a\r\nOther: b")));
    }

    /** fabric8 fills these settings from ALL_PROXY and other variables, and would throw on both values. */
    @Test
    void theProxySettingsOfFabric8AreIgnored() throws Exception {
        use(config().withHttpsProxy("socks5://127.0.0.1").withNoProxy("*.example.com"));
        usedConnection();
    }

    /** The cancellation timer may lose the race against the sending thread when a paused process resumes. */
    @Test
    void aBodyCannotBeReadAfterItsDeadline() throws IOException {
        byte[] content = {1, 2, 3};
        long now = System.nanoTime();
        assertArrayEquals(content, new ExpiringBody(content, () -> now + Long.MAX_VALUE / 2).readAllBytes());
        assertThrows(HttpTimeoutException.class, new ExpiringBody(content, () -> now)::readAllBytes);
        assertThrows(HttpTimeoutException.class, new ExpiringBody(content, () -> now)::read);
    }

    @Test
    void aStalledBodyFailsClosesItsConnectionAndCountsAsUnreachable() throws Exception {
        useResponseTimeout(Duration.ofSeconds(1));
        Metrics metrics = new Metrics();
        Clients.exportMetrics(client, metrics);
        Future<HttpResponse<String>> response = send(request().timeout(30, TimeUnit.SECONDS));
        Socket connection = server.accept();
        TlsServer.read(connection);
        TlsServer.write(connection, "HTTP/1.1 200 OK|Content-Length: 9||half");

        assertFails(HttpTimeoutException.class, response);
        assertEquals(-1, connection.getInputStream().read());
        ByteArrayOutputStream scrape = new ByteArrayOutputStream();
        metrics.writeTo(scrape);
        assertEquals(
                1,
                ExpositionText.parse(scrape.toString(StandardCharsets.UTF_8))
                        .value("metallb_k8s_client_request_failures_total{reason=\"unreachable\"}"));
    }

    @Test
    void aSlowBodyMayTakeLongerThanTheIdleTimeout() throws Exception {
        useResponseTimeout(Duration.ofSeconds(1));
        Future<HttpResponse<String>> response = send(request().timeout(30, TimeUnit.SECONDS));
        Socket connection = server.accept();
        TlsServer.read(connection);
        TlsServer.write(connection, "HTTP/1.1 200 OK|Content-Length: 15||");
        for (int i = 0; i < 15; i++) {
            Thread.sleep(100);
            TlsServer.write(connection, "x");
        }
        assertEquals("x".repeat(15), response.get().body());
    }

    @Test
    void aRequestWithoutItsOwnTimeoutGetsTheDefault() throws Exception {
        useResponseTimeout(Duration.ofMillis(100));
        assertFails(HttpTimeoutException.class, send(request()));
    }

    @Test
    void theCaFileIsReloadedUnlessItIsInvalid(@TempDir Path directory) throws Exception {
        Path caFile = directory.resolve("ca.crt");
        String otherCa;
        try (TlsServer other = new TlsServer()) {
            otherCa = other.authorityPem();
        }
        Files.writeString(caFile, otherCa);
        use(config().withCaCertData(null).withCaCertFile(caFile.toString()));
        assertNoRequestArrives();

        Files.writeString(caFile, otherCa + server.authorityPem());
        assertNewConnectionWorks();

        for (String invalid : List.of("", "not a certificate")) {
            Files.writeString(caFile, invalid);
            assertNewConnectionWorks();
        }
        Files.delete(caFile);
        assertNewConnectionWorks();

        // The server could resume the earlier TLS sessions without showing its certificate.
        Files.writeString(caFile, otherCa);
        assertNoRequestArrives();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSecondAddressOfANameIsUsedIfItsCertificateHasTheName(boolean hasName) throws Exception {
        // No other socket uses this address, so a port that is free on localhost is also free here.
        InetAddress second = InetAddress.ofLiteral("127.0.2.1");
        // A bound socket that does not listen refuses connections.
        try (Socket first = new Socket()) {
            first.bind(new InetSocketAddress(InetAddress.getByName("localhost"), 0));
            server.close();
            server = new TlsServer(second, first.getLocalPort(), hasName ? List.of("localhost") : List.of());
            Config config = config().withMasterUrl("https://localhost:" + server.port())
                    .withRequestRetryBackoffLimit(0)
                    .withHttp2Disable(true)
                    .build();
            client.close();
            client = new KubernetesClientBuilder()
                    .withConfig(config)
                    .withHttpClientFactory(new ApiHttpClientFactory(config, ApiTimeouts.DEFAULT, Optional.empty(), _ ->
                            new InetAddress[] {first.getLocalAddress(), second}))
                    .build();

            assertFails(ConnectException.class, send(request()));
            if (hasName) {
                var session = (ExtendedSSLSession) ((SSLSocket) usedConnection()).getSession();
                assertEquals(List.of(new SNIHostName("localhost")), session.getRequestedServerNames());
            } else {
                assertNoRequestArrives();
            }
        }
    }

    private void assertNewConnectionWorks() throws Exception {
        Future<HttpResponse<String>> response = send(request());
        Socket connection = server.accept();
        TlsServer.read(connection);
        TlsServer.write(connection, "HTTP/1.1 200 OK|Connection: close|Content-Length: 2||ok");
        assertEquals("ok", response.get().body());
    }

    private void useResponseTimeout(Duration timeout) throws GeneralSecurityException {
        client.close();
        client = Clients.connect(
                config().build(),
                "test",
                new ApiTimeouts(timeout, ApiTimeouts.DEFAULT.watchIdle(), ApiTimeouts.DEFAULT.staleCache()));
    }

    private ConfigBuilder config() throws GeneralSecurityException {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + server.port())
                .withCaCertData(server.authority());
    }

    private void use(ConfigBuilder config) {
        client.close();
        client = Clients.connect(config.build(), "test");
    }

    private HttpRequest.Builder request() {
        return client.getHttpClient().newHttpRequestBuilder().uri(client.getMasterUrl() + "api?name=a%20ä");
    }

    private Future<HttpResponse<String>> send(HttpRequest.Builder request) {
        return client.getHttpClient().sendAsync(request.build(), String.class);
    }

    private Socket usedConnection() throws Exception {
        Future<HttpResponse<String>> response = send(request());
        Socket connection = server.accept();
        TlsServer.answer(connection, "first");
        assertEquals("first", response.get().body());
        return connection;
    }

    private void assertNoRequestArrives() throws IOException {
        Future<HttpResponse<String>> response = send(request());
        Socket connection = server.accept();
        assertThrows(IOException.class, () -> TlsServer.read(connection));
        assertFails(SSLHandshakeException.class, response);
    }

    private static void assertFails(Class<? extends Exception> cause, Future<?> response) {
        assertInstanceOf(
                cause, assertThrows(ExecutionException.class, response::get).getCause());
    }
}
