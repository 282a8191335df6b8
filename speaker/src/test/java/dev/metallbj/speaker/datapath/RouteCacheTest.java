package dev.metallbj.speaker.datapath;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.datapath.analysis.KernelRoutes;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class RouteCacheTest {
    private static final IpAddress NODE = IpAddress.parse("192.0.2.11");
    private static final IpAddress OTHER = IpAddress.parse("198.51.100.11");

    @Test
    void aNewAddressOfTheNodeCausesAReadButAPodDoesNot() {
        // Without a thread, the reads stay in the queue.
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, _ -> null);
        RouteCache cache = new RouteCache(() -> KernelRoutes.NONE, thread, () -> {});
        cache.follow(new Links(List.of(link(2, "eth0")), Map.of(NODE, "eth0")));
        thread.getQueue().clear();

        // Only some network plugins give their interfaces a name that is excluded.
        List<Link> withPod = List.of(link(2, "eth0"), link(3, "3f9a1c_h"));
        cache.follow(new Links(withPod, Map.of(NODE, "eth0", OTHER, "veth12")));
        assertEquals(0, thread.getTaskCount());

        cache.follow(new Links(withPod, Map.of(NODE, "eth0", OTHER, "eth0")));
        assertTrue(thread.getTaskCount() > 0);

        thread.getQueue().clear();
        cache.follow(new Links(withPod, Map.of(NODE, "eth0", OTHER, "3f9a1c_h")));
        assertTrue(thread.getTaskCount() > 0, "an address has moved");
    }

    private static Link link(int index, String name) {
        return new Link(index, name, new MacAddress(index), 0x3, true, false, true, Optional.empty(), Set.of());
    }
}
