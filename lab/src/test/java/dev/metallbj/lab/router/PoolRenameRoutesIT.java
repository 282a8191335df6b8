package dev.metallbj.lab.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.manual.ExampleRunner;
import dev.metallbj.lab.manual.PoolProcedure;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the routes of a real router while a pool is renamed as the manual describes. */
@NeedsLab
@Tag("router")
@Tag("slow")
class PoolRenameRoutesIT {
    private static final Duration BETWEEN_COMMANDS = Duration.ofSeconds(2);

    private static final String SERVICES = """
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: pinned, annotations: {metallb.io/address-pool: first}}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            """;

    @Test
    void theRoutesStayUnlessTheAdvertisementLacksTheNewName(@TempDir Path directory) throws IOException {
        try (BgpLab bgp = new BgpLab(Lab.withSharedApiServer().nodes(1))) {
            Bird bird = new Bird(bgp.lab, bgp.host("bird"));
            bird.start();
            bgp.lab.startController();
            bgp.startSpeaker(bgp.lab.nodes().getFirst());
            bgp.objects.peer(bird, "");
            bgp.objects.apply("IPAddressPool", "first", "addresses: [198.51.100.16/28]");
            bgp.objects.apply("BGPAdvertisement", "all", "ipAddressPools: [first]");
            bgp.lab.apiServer().manifests().applyText(SERVICES, "default", Map.of());
            List.of("web", "pinned").forEach(name -> bgp.lab.endpoints().setReady("default", name, bgp.lab.nodes()));
            bgp.await(2, () -> countRoutes(bird));

            ExampleRunner runner = new ExampleRunner(bgp.lab.apiServer());
            for (String command : PoolProcedure.read("docs/guides/requesting-ips.md", "Rename a pool")
                    .steps()) {
                runner.run("cd " + directory + "\n" + command);
                assertFalse(Await.until(BETWEEN_COMMANDS, () -> countRoutes(bird) != 2), command);
            }
            assertEquals(
                    List.of(),
                    bgp.speaker(bgp.lab.nodes().getFirst()).log().stream()
                            .filter(line -> line.event().equals("serviceWithdrawn"))
                            .toList());

            bgp.objects.delete("IPAddressPool", "lan");
            bgp.objects.apply("IPAddressPool", "forgotten", "addresses: [198.51.100.16/28]");
            bgp.await(0, () -> countRoutes(bird));
            bgp.awaitText("of an L2Advertisement or a BGPAdvertisement", () -> bgp.events("web"));
        }
    }

    private static int countRoutes(Bird bird) {
        return bird.routes("198.51.100.16/32").size()
                + bird.routes("198.51.100.17/32").size();
    }
}
