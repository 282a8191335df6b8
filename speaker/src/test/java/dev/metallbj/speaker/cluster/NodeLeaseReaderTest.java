package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests delays and responses that a real API server does not produce on demand. */
@Timeout(20)
class NodeLeaseReaderTest {
    private static final String NODE = "node-a";

    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    @AutoClose
    private final KubernetesClient client = Clients.connect(
            new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + server.getLocalPort())
                    .build(),
            "test");

    private final NodeLeaseReader reader = new NodeLeaseReader(client);

    NodeLeaseReaderTest() throws IOException {}

    @Test
    void theNextRequestWaitsUntilASlowOneHasFailed() throws Exception {
        reader.request(NODE);
        try (Socket slow = server.accept()) {
            server.setSoTimeout(500);
            reader.request(NODE);
            assertThrows(SocketTimeoutException.class, server::accept);
            respond(slow, 500);
        }

        requestUntilConnected().close();
        assertEquals(Optional.empty(), reader.latest(NODE));
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404})
    void aLeaseThatCannotBeReadIsAResponseWithoutARenewal(int status) throws Exception {
        reader.request(NODE);
        try (Socket connection = server.accept()) {
            respond(connection, status);
        }

        while (reader.latest(NODE).isEmpty()) {
            Thread.sleep(20);
        }
        assertEquals(Optional.empty(), reader.latest(NODE).orElseThrow().renewal());
    }

    private Socket requestUntilConnected() throws IOException, InterruptedException {
        while (!Thread.interrupted()) {
            reader.request(NODE);
            try {
                return server.accept();
            } catch (SocketTimeoutException _) {
                // The previous request had not ended yet.
            }
        }
        throw new InterruptedException();
    }

    private static void respond(Socket connection, int status) throws IOException {
        var request = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
        assertEquals(
                "GET /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-a HTTP/1.1",
                request.readLine());
        request.lines().takeWhile(header -> !header.isEmpty()).forEach(_ -> {});
        String response = "HTTP/1.1 " + status + " Error\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
        connection.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
    }
}
