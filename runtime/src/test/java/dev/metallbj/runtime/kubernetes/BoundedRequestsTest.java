package dev.metallbj.runtime.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Tests that a write to a misbehaving server ends in time and is sent only once. */
class BoundedRequestsTest {

    private static final Duration LIMIT = Duration.ofMillis(500);

    /** Allows for a busy machine, and is far below the client's own timeout. */
    private static final Duration GENEROUS = Duration.ofSeconds(10);

    private static final ServiceStatusPatch PATCH =
            new ServiceStatusPatch("shop", "web", "42", Optional.of(List.of("192.0.2.1")), Map.of(), Optional.empty());

    /** The response to every request. The server never closes a connection. */
    private String answer = "";

    private final AtomicInteger received = new AtomicInteger();
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final ServerSocket listener;
    private final KubernetesClient client;

    BoundedRequestsTest() throws IOException {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::accept);
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + listener.getLocalPort())
                .withOauthTokenProvider(() -> "token")
                .build();
        client = Clients.connect(config, "test");
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }

    @Test
    void timesOutWithoutAResponse() {
        assertEndsInTime();
    }

    @Test
    void timesOutWhenTheBodyStalls() {
        answer = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n{";
        assertEndsInTime();
    }

    @Test
    void aMergePatchHasTheTimeoutOfTheDerivedClient() {
        // Outside send(), no interrupt can end the request.
        KubernetesClient bounded = new BoundedRequests(client, LIMIT).send(derived -> derived);

        String cause = Causes.line(assertThrows(
                KubernetesClientException.class, () -> DirectRequests.mergePatch(bounded, "api/v1/nodes/a", Map.of())));

        assertTrue(cause.contains("did not respond within 0.5 s"), cause);
    }

    @Test
    void doesNotRetryAFailure() throws InterruptedException {
        for (String status : List.of("500 Internal Server Error", "429 Too Many Requests", "401 Unauthorized")) {
            received.set(0);
            answer = "HTTP/1.1 " + status + "\r\nContent-Length: 2\r\n\r\n{}";
            assertThrows(KubernetesClientException.class, () -> write(new BoundedRequests(client, GENEROUS)), status);
            Thread.sleep(300);
            assertEquals(1, received.get(), status);
        }
    }

    @Test
    void repeatsOnlyAReadThatAColdCacheRejects() {
        BoundedRequests requests = new BoundedRequests(client, GENEROUS);
        Executable read = () -> requests.send(bounded -> DirectRequests.get(bounded, "api/v1/services", Object.class));
        String rejection = "HTTP/1.1 429 Too Many Requests\r\nContent-Type: %s\r\nContent-Length: 2\r\n\r\n{}";

        answer = rejection.formatted("text/plain; charset=utf-8");
        assertEquals(429, assertThrows(KubernetesClientException.class, read).getCode());
        assertEquals(1, received.getAndSet(0), "reads from an overloaded server");

        answer = rejection.formatted("application/json");
        assertEquals(429, assertThrows(KubernetesClientException.class, read).getCode());
        assertEquals(6, received.getAndSet(0), "reads from a cold cache");

        assertThrows(KubernetesClientException.class, () -> write(requests));
        assertEquals(1, received.get(), "writes");
    }

    @Test
    void doesNotInterruptTheThreadsLaterWork() {
        answer = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}";
        BoundedRequests requests = new BoundedRequests(client, LIMIT);
        write(requests);
        answer = "";
        assertThrows(KubernetesClientException.class, () -> write(requests));
        assertFalse(Thread.currentThread().isInterrupted());
    }

    private void assertEndsInTime() {
        long begin = System.nanoTime();
        KubernetesClientException failed =
                assertThrows(KubernetesClientException.class, () -> write(new BoundedRequests(client, LIMIT)));
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        assertTrue(took.compareTo(GENEROUS) < 0, took + ": " + Causes.line(failed));
        assertEquals(-1, failed.getCode(), "no answer");
        assertEquals(
                "HttpTimeoutException: the API server did not respond within 0.5 s; a slow or unreachable admission"
                        + " webhook is a likely cause",
                Causes.ofWrite(failed));
        assertFalse(Thread.currentThread().isInterrupted());
        assertTrue(received.get() <= 1, "sent " + received + " times");
    }

    private static Service write(BoundedRequests requests) {
        return requests.send(client -> PATCH.write(client, requests.limit()));
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                open.add(socket);
                Thread.ofPlatform().daemon().start(() -> serve(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.endsWith(" HTTP/1.1")) {
                    received.incrementAndGet();
                }
                // Read to the end of the headers. The body is short enough to have been sent already.
                if (line.isEmpty()) {
                    socket.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
                    socket.getOutputStream().flush();
                }
            }
        } catch (IOException closed) {
            // The client has disconnected.
        }
    }
}
