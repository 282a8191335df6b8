package dev.metallbj.runtime.kubernetes.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real API server, which the lab's tests use, does not do on demand. */
@Timeout(90)
class TransportTest {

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
    void requestsShareAConnectionAlsoAfterNewKeys() throws Exception {
        Future<HttpResponse<String>> first = send(request());
        SSLSocket connection = server.accept();
        String request = TlsServer.answer(connection, "one");
        assertTrue(
                request.startsWith("GET /api?name=a%20%C3%A4 HTTP/1.1\r\nHost: 127.0.0.1:" + server.port() + "\r\n"),
                request);
        assertEquals("one", first.get().body());
        assertEquals("3", first.get().header("CONTENT-length"));

        connection.startHandshake();
        Future<HttpResponse<String>> second = send(request());
        TlsServer.answer(connection, "two");
        assertEquals("two", second.get().body());
    }

    @Test
    void moreThanTheSocketsHoldGoesBothWays() throws Exception {
        String large = "0123456789".repeat(600_000);
        Future<HttpResponse<String>> response = send(request().post("text/plain", large + "ä"));
        assertTrue(TlsServer.answer(server.accept(), large).endsWith("\r\n\r\n" + large + "ä"));
        assertEquals(large, response.get().body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aServerWithoutX25519IsAskedAgain(String protocol) throws Exception {
        server.allowOnly(protocol, "secp256r1");
        Future<HttpResponse<String>> response = send(request().post("text/plain", "write"));
        assertThrows(SSLException.class, server.accept()::startHandshake);
        TlsServer.answer(server.accept(), "done");
        assertEquals("done", response.get().body());
    }

    @Test
    void aCertificateForAnotherHostGetsNoRequest() throws Exception {
        use(config().withMasterUrl("https://localhost:" + server.port()));
        assertNoRequestArrives();
    }

    @Test
    void aCertificateOfAnotherAuthorityGetsNoRequest() throws Exception {
        try (TlsServer other = new TlsServer()) {
            use(config().withCaCertData(other.authority()));
        }
        assertNoRequestArrives();
    }

    @Test
    void aReadIsRepeatedWhenAnIdleConnectionEndsUnderIt() throws Exception {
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
        assertFails(EOFException.class, response);
    }

    @Test
    void aWriteThatWaitedForLongerThanItsLimitIsNotSent() throws Exception {
        Socket connection = usedConnection();
        CompletableFuture<Void> busy = new CompletableFuture<>();
        DirectClient.Settings settings =
                (DirectClient.Settings) client.getHttpClient().newBuilder();
        settings.getClientFactory().reader().execute(busy::join);
        assertFails(
                TimeoutException.class,
                send(request().patch("text/plain", "late").timeout(10, TimeUnit.MILLISECONDS)));
        busy.complete(null);
        assertEquals(-1, connection.getInputStream().read());
    }

    @Test
    void aRequestWithoutAResponseEndsItsConnection() throws Exception {
        Socket connection = usedConnection();
        Future<HttpResponse<String>> response = send(request().timeout(2, TimeUnit.SECONDS));
        TlsServer.read(connection);
        assertFails(SocketTimeoutException.class, response);
        assertEquals(-1, connection.getInputStream().read());
    }

    @Test
    void aWatchGetsNewsOnDemandUntilItIsCancelled() throws Exception {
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
    void aBodyThatIsCutOffIsNoResponse() throws Exception {
        Future<HttpResponse<String>> response = send(request());
        Socket connection = server.accept();
        TlsServer.read(connection);
        TlsServer.write(connection, "HTTP/1.1 200 OK|Content-Length: 9||half");
        TlsServer.hangUp(connection);
        assertFails(EOFException.class, response);
    }

    @Test
    void interceptorsHearOfAServerThatCannotBeReached() throws Exception {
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
    void closingEndsRequestsAndRefusesLaterOnes() throws Exception {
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

    @Test
    void aProxyIsUsedUnlessTheServerIsExempt() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            proxy.setSoTimeout(30_000);
            ConfigBuilder config = config().withHttpsProxy("http://127.0.0.1:" + proxy.getLocalPort());
            use(config);
            var _ = send(request());
            try (Socket tunnel = proxy.accept()) {
                assertTrue(TlsServer.read(tunnel).startsWith("CONNECT 127.0.0.1:" + server.port()));
            }
            use(config.withNoProxy("127.0.0.1"));
            assertInstanceOf(DirectClient.class, client.getHttpClient());
        }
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

    /** Neither with X25519 alone nor with all groups. */
    private void assertNoRequestArrives() throws IOException {
        Future<HttpResponse<String>> response = send(request());
        for (int attempt = 0; attempt < 2; attempt++) {
            Socket connection = server.accept();
            assertThrows(IOException.class, () -> TlsServer.read(connection));
        }
        assertFails(SSLHandshakeException.class, response);
    }

    private static void assertFails(Class<? extends Exception> cause, Future<?> response) {
        assertInstanceOf(
                cause, assertThrows(ExecutionException.class, response::get).getCause());
    }
}
