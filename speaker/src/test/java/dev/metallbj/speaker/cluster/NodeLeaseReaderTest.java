package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a response that a real API server does not send on demand. */
class NodeLeaseReaderTest {
    private static final String INCOMPLETE_RESPONSE =
            "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n{";

    /** The client's own timeout for a stalled body is 30 s. */
    @Test
    @Timeout(20)
    void aRequestEndsAfterItsTimeoutWhenTheBodyStalls() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KubernetesClient client = Clients.connect(config(server), "test")) {
            NodeLeaseReader reader = new NodeLeaseReader(client);
            long start = System.nanoTime();
            reader.request("node-a");

            try (Socket connection = server.accept()) {
                assertEquals('G', connection.getInputStream().read());
                connection.getOutputStream().write(INCOMPLETE_RESPONSE.getBytes(StandardCharsets.US_ASCII));
                while (reader.requestEndedAt("node-a") == Long.MIN_VALUE) {
                    Thread.sleep(20);
                }
                // This returns only when the client has closed the connection.
                connection.setSoTimeout(5_000);
                connection.getInputStream().readAllBytes();
            }

            Duration elapsed = Duration.ofNanos(reader.requestEndedAt("node-a") - start);
            assertTrue(elapsed.toSeconds() >= 5 && elapsed.toSeconds() < 10, elapsed::toString);
            assertEquals(Optional.empty(), reader.latest("node-a"));
        }
    }

    private static Config config(ServerSocket server) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getLocalPort())
                .build();
    }
}
