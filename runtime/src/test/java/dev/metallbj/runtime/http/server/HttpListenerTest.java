package dev.metallbj.runtime.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests HTTP/1.1 with raw requests and responses, without TLS. */
class HttpListenerTest {

    private static final int LARGE_BODY_BYTES = 20 << 20;

    private HttpListener listener;

    @BeforeEach
    void open() throws IOException {
        Routes routes = new Routes(
                Map.of(
                        "/echo", HttpListenerTest::echo,
                        "/much", HttpListenerTest::respondWithLargeBody,
                        "/broken", HttpListenerTest::failMidResponse),
                List.of("GET", "POST"));
        listener = new HttpListener("test", new InetSocketAddress(0), PortKind.GENERAL, routes, Optional.empty());
    }

    @AfterEach
    void close() {
        listener.close();
    }

    private static void echo(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private static void respondWithLargeBody(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        byte[] part = new byte[64 << 10];
        for (int i = 0; i < LARGE_BODY_BYTES / part.length; i++) {
            exchange.getResponseBody().write(part);
        }
    }

    private static void failMidResponse(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(new byte[] {'a'});
        throw new IllegalStateException("test");
    }

    private String ask(String request) throws IOException {
        return SlowClients.ask(1, listener.port(), request);
    }

    @Test
    void servesPipelinedRequestsInOrder() throws IOException {
        String responses = ask("POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nfirst"
                + "\r\nPOST /echo HTTP/1.1\r\ntransfer-encoding: CHUNKED\r\n\r\n3;x=y\r\nsec\r\n3\r\nond\r\n0\r\nTrailer: x\r\n\r\n"
                + "GET /echo HTTP/1.1\r\nConnection: Close\r\n\r\nGET /echo HTTP/1.1\r\n\r\n");
        assertEquals(
                List.of(
                        "HTTP/1.1 200 OK",
                        "Content-length: 5",
                        "",
                        "firstHTTP/1.1 200 OK",
                        "Content-length: 6",
                        "",
                        "secondHTTP/1.1 200 OK",
                        "Content-length: 0",
                        ""),
                responses
                        .lines()
                        .filter(line -> !line.startsWith("Date: ") && !line.equals("Connection: close"))
                        .toList());
        assertEquals(
                1, responses.split("Connection: close", -1).length - 1, "only the last response closes the connection");
    }

    @Test
    void sends100ContinueWhenExpected() throws IOException {
        try (Socket socket = SlowClients.connect(1, listener.port())) {
            socket.getOutputStream()
                    .write(
                            ascii(
                                    "POST /echo HTTP/1.1\r\nExpect: 100-continue\r\nConnection: close\r\nContent-Length: 4\r\n\r\n"));
            String expected = "HTTP/1.1 100 Continue\r\n\r\n";
            assertEquals(
                    expected,
                    new String(socket.getInputStream().readNBytes(expected.length()), StandardCharsets.US_ASCII));
            socket.getOutputStream().write(ascii("body"));
            assertTrue(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .endsWith("\r\n\r\nbody"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "GET /echo|| ~ 400 Bad Request ~ malformed request: expected METHOD PATH HTTP/1.1",
                "GET /a|b HTTP/1.1|| ~ 400 Bad Request ~ malformed request: expected METHOD PATH HTTP/1.1",
                "GET /%zz HTTP/1.1|| ~ 400 Bad Request ~ malformed request: expected a path such as /metrics",
                "GET /echo HTTP/2.0|| ~ 505 HTTP Version Not Supported ~ use HTTP/1.1",
                "GET /echo HTTP/1.1|Host : x|| ~ 400 Bad Request ~ malformed header: expected NAME: VALUE",
                "GET /echo HTTP/1.1|Host: x| folded|| ~ 400 Bad Request ~ malformed header: expected NAME: VALUE",
                "POST /echo HTTP/1.1|Content-Length: +4||body ~ 400 Bad Request ~ malformed Content-Length: expected a number of bytes",
                "POST /echo HTTP/1.1|Content-Length: 4|Content-Length: 5||body ~ 400 Bad Request ~ send one Content-Length",
                "POST /echo HTTP/1.1|Content-Length: 4|Transfer-Encoding: chunked||body ~ 400 Bad Request ~ send one Content-Length",
                "POST /echo HTTP/1.1|Transfer-Encoding: gzip||body ~ 501 Not Implemented ~ send Transfer-Encoding: chunked",
                "POST /echo HTTP/1.1|Transfer-Encoding: chunked||-5|body|0|| ~ 400 Bad Request ~ malformed chunk: expected its size in hexadecimal digits",
                "POST /echo HTTP/1.1|Transfer-Encoding: chunked||3|body|0|| ~ 400 Bad Request ~ longer than its size",
            })
    void anInvalidRequestGetsAnErrorAndClosesTheConnection(String request, String status, String message)
            throws IOException {
        String response = ask(request.replace("|", "\r\n"));
        assertTrue(response.startsWith("HTTP/1.1 " + status + "\r\n"), response);
        assertTrue(response.contains("\r\nConnection: close\r\n"), response);
        assertTrue(response.substring(response.indexOf("\r\n\r\n")).contains(message), response);
    }

    @Test
    void limitsHeadersAndRespondsDespiteAnUnreadBody() throws IOException {
        assertTrue(ask("GET /echo HTTP/1.1\r\nConnection: close\r\nX: " + "x".repeat(30_000) + "\r\n\r\n")
                .startsWith("HTTP/1.1 200 "));
        assertTrue(ask("GET /echo HTTP/1.1\r\nX: " + "x".repeat(100_000) + "\r\n\r\n")
                .startsWith("HTTP/1.1 431 "));
        int length = 1_000_000;
        assertTrue(ask("POST /x HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n" + "x".repeat(length))
                .startsWith("HTTP/1.1 404 "));
    }

    @Test
    void anHttp10ClientGetsNoChunks() throws IOException {
        String response = ask("GET /much HTTP/1.0\r\n\r\n");
        assertEquals(LARGE_BODY_BYTES, response.length() - response.indexOf("\r\n\r\n") - 4);
        assertFalse(response.contains("chunked"));
    }

    @Test
    void aFailedResponseLacksTheLastChunk() throws IOException {
        String response = ask("GET /broken HTTP/1.1\r\n\r\n");
        assertFalse(response.endsWith("0\r\n\r\n"), response);
        assertTrue(ask("GET /echo HTTP/1.1\r\nConnection: close\r\n\r\n").startsWith("HTTP/1.1 200 "));
    }

    @Test
    void aClientThatDoesNotReadDoesNotDelayOthers() throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 10; i++) {
                Socket socket = SlowClients.connect(2, listener.port());
                stalled.add(socket);
                socket.getOutputStream().write(ascii("GET /much HTTP/1.1\r\n\r\n"));
            }
            Thread.sleep(200);
            long begin = System.nanoTime();
            assertTrue(ask("GET /echo HTTP/1.1\r\nConnection: close\r\n\r\n").startsWith("HTTP/1.1 200 "));
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            assertTrue(took.compareTo(Duration.ofSeconds(1)) < 0, took::toString);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
