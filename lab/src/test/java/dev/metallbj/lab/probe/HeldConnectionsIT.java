package dev.metallbj.lab.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Holds connections to two servers, one of which closes them. */
@NeedsLab
class HeldConnectionsIT {
    private static final int PORT = 8080;

    @Test
    void onlyClosedConnectionsAreReportedAsBroken() throws IOException {
        try (Run run = Run.begin()) {
            NetworkSegment segment = NetworkSegment.create(run);
            Host a = segment.addNode("a", 0, List.of("eth0"));
            Host b = segment.addNode("b", 1, List.of("eth0"));
            ClientHost client = new ClientHost(segment.addClient("client", 0), run);
            HttpServer one = KeepAliveServer.start(a, PORT);
            HttpServer other = KeepAliveServer.start(b, PORT);
            List<String> ips = List.of(a.addresses().v4(), b.addresses().v4());
            try (HeldConnections held = HeldConnections.open(client, ips, PORT, 5)) {
                HeldReport before = held.settledReport();
                assertEquals(List.of(), before.broken());
                assertEquals(
                        List.of("a", "b", "a", "b", "a"),
                        before.connections().stream()
                                .map(HeldReport.Held::answeredBy)
                                .toList());
                one.stop(0);
                HeldReport after = held.settledReport();
                assertEquals(3, after.broken().size(), after::toString);
                assertTrue(
                        after.broken().stream().allMatch(broken -> broken.ip().equals(ips.getFirst())));
            } finally {
                other.stop(0);
            }
        }
    }

    @Test
    void aResponseCountsOnlyWhenItIsComplete() {
        assertEquals(Optional.empty(), HeldConnection.body("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n"));
        assertEquals(Optional.empty(), HeldConnection.body("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nnode-"));
        assertEquals(Optional.of("node-a"), HeldConnection.body("HTTP/1.1 200 OK\r\ncontent-length: 6\r\n\r\nnode-a"));
    }
}
