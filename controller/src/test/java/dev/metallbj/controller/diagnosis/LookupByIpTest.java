package dev.metallbj.controller.diagnosis;

import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which Service a lookup by IP describes. */
class LookupByIpTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void sharedIpIsDescribedByTheServiceThatIsAnnounced() {
        TestService idle = cluster.service("a-idle");
        idle.hasPods = false;
        idle.endpoints = Set.of();
        idle.sharesIp = true;
        TestService web = cluster.service("web").on("a");
        web.addresses = idle.addresses;
        web.sharesIp = true;

        cluster.run("/who?address=198.18.0.1").assertHas(0, "198.18.0.1 is announced by a");
        cluster.run("/why?address=198.18.0.1").assertHas(0, "shop/web is announced by a");
        cluster.run("/story?address=198.18.0.1").assertHas(0, "shop/web is announced by a");
    }
}
