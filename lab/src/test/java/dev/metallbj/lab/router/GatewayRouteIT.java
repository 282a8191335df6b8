package dev.metallbj.lab.router;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a speaker advertises no route to its own gateway. */
@NeedsLab
@Tag("router")
class GatewayRouteIT {
    @Test
    void onlyTheOtherIpOfADualStackServiceGetsARoute() {
        try (BgpLab bgp = new BgpLab(Lab.withSharedApiServer().nodes(1))) {
            bgp.lab.node("node-a").host().namespace().ip("route", "add", "default", "via", BgpManifests.IP);
            Bird router = new Bird(bgp.lab, bgp.host("router"));
            router.start();
            bgp.objects.peer(router, "dualStackAddressFamily: true");
            bgp.startComponents();

            bgp.awaitText("AddressConflict: 192.0.2.53 is the address of a gateway", () -> bgp.events("dns"));
            bgp.await(1, () -> router.nextHops(BgpLab.PREFIX_V6).size());
            assertEquals(Set.of(), router.nextHops(BgpLab.PREFIX));
        }
    }
}
