package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Services of another class that have an IP of our pools in their status. */
class UnmanagedIpTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void allServicesOfOneClassAreOneWarning() {
        cluster.serviceOfClass("mail", "example.com/lb", "198.18.0.7");
        cluster.serviceOfClass("wiki", "example.com/lb", "198.18.0.8");

        assertEquals(List.of("warning unmanaged-ip/example.com/lb"), cluster.problems());
        cluster.run("/status").assertHas(0, "1 warning");
        cluster.run("/doctor")
                .assertHas(
                        1,
                        "shop/mail (198.18.0.7) and shop/wiki (198.18.0.8) have",
                        "pool \"home\"",
                        "loadBalancerClass \"example.com/lb\"",
                        "recreate the Service with no loadBalancerClass",
                        "If another load balancer serves");
    }

    @Test
    void ourServiceWithTheSameIpShowsTheWarning() {
        cluster.service("web").on("a");
        cluster.service("zoo").on("a");
        cluster.serviceOfClass("mail", "example.com/lb", "198.18.0.1");

        cluster.run("/why?service=shop/web").assertHas(0, "198.18.0.1 is also assigned to shop/web");
        assertEquals(
                List.of("shop/web"), cluster.diagnose().problems().getFirst().services());
    }

    @Test
    void aNodeAddressNeedsNoAnnouncement() {
        cluster.serviceOfClass("traefik", "", "192.0.2.1");
        assertEquals(List.of(), cluster.problems());
    }
}
