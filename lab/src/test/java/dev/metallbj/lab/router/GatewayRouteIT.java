package dev.metallbj.lab.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a speaker advertises no route to its default gateway. */
@NeedsLab
@Tag("router")
class GatewayRouteIT {
    @Test
    void anIpGetsNoRouteWhileItIsTheDefaultGateway() {
        try (BgpLab bgp = new BgpLab(Lab.withSharedApiServer().nodes(1))) {
            Namespace node = bgp.lab.node("node-a").host().namespace();
            node.ip("route", "add", "default", "via", BgpManifests.IP);
            node.ip("route", "add", "203.0.113.0/25", "via", BgpManifests.IP);
            Bird router = new Bird(bgp.lab, bgp.host("router"));
            router.start();
            bgp.objects.peer(router, "dualStackAddressFamily: true");
            bgp.startComponents();

            bgp.awaitText("AddressConflict: 192.0.2.53 is the address of a gateway", () -> bgp.events("dns"));
            bgp.await(1, () -> router.nextHops(BgpLab.PREFIX_V6).size());
            assertEquals(Set.of(), router.nextHops(BgpLab.PREFIX));

            node.ip("route", "del", "default");
            // The speaker reads the routes every minute.
            assertTrue(Await.every(
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(90),
                    () -> router.nextHops(BgpLab.PREFIX).size() == 1));
        }
    }
}
