package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Simulates one hour with ten failovers and constant Node, gossip and Service updates. Only the failovers may cause
 * Events and status updates.
 */
class ApiWriteVolumeTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final int SERVICES = 60;
    private static final int FAILOVERS = 10;

    private final AnnouncerFixture bench = new AnnouncerFixture();
    private Status node2Status = Status.ALIVE;
    private final List<String> own = new ArrayList<>();
    private final List<String> inherited = new ArrayList<>();
    private final List<String> inheritedByNode3 = new ArrayList<>();

    ApiWriteVolumeTest() {
        bench.cluster.node("node-2", Map.of());
        bench.cluster.node("node-3", Map.of());
        bench.peer(2);
        bench.peer(3);
        for (int i = 1; i <= SERVICES; i++) {
            String ip = "198.51.100." + i;
            bench.cluster.service("s" + i, ip);
            List<String> order = NodeOrder.of(IpAddress.parse(ip), NODES).nodes();
            if (order.getFirst().equals("node-1")) {
                own.add("default/s" + i);
            } else if (order.get(0).equals("node-2") && order.get(1).equals("node-1")) {
                inherited.add("default/s" + i);
            } else if (order.getFirst().equals("node-2")) {
                inheritedByNode3.add(ip);
            }
            if (!order.getFirst().equals("node-1")) {
                bench.peer(NODES.indexOf(order.getFirst()) + 1).announce(ip);
            }
        }
        // This IP belongs to another load balancer, so it must not be reported.
        bench.cluster.service("lost", "203.0.113.1");
    }

    @Test
    void writesToTheApiOnlyForFailovers() {
        assertTrue(own.size() > 5 && inherited.size() > 5, "too few Services for a meaningful test");
        List<String> updates = new ArrayList<>(own);
        updates.add("all decided");
        List<String> events = new ArrayList<>();
        own.forEach(service -> events.add(service + " nodeAssigned"));
        for (int i = 0; i < FAILOVERS; i++) {
            runWithNoise(Duration.ofMinutes(3));
            node2Status = Status.DEAD;
            bench.peer(2).status(node2Status);
            inheritedByNode3.forEach(bench.peer(3)::announce);
            inherited.forEach(service -> updates.add(service + " taken over"));
            inherited.forEach(service -> events.add(service + " nodeAssigned"));
            runWithNoise(Duration.ofMinutes(3));
            node2Status = Status.ALIVE;
            bench.peer(2).status(node2Status);
            inherited.forEach(this::moveHomeToNode2);
            inheritedByNode3.forEach(bench.peer(3)::withdraw);
            inherited.forEach(service -> updates.add(service + " withdrawn"));
        }
        runWithNoise(Duration.ofSeconds(30));
        assertEquals(sorted(updates), sorted(withoutRepeatedWithdrawals(bench.statusUpdates)));
        assertEquals(
                sorted(events),
                sorted(bench.events.stream()
                        .map(event -> event.substring(event.indexOf(' ') + 1, event.indexOf(": ")))
                        .toList()));
    }

    /** An IP that has failed over returns only when it gets a new home node. */
    private void moveHomeToNode2(String service) {
        HomeNode home = new HomeNode("node-2", ++bench.cluster.revision);
        bench.cluster.services.computeIfPresent(service, (_, view) -> view.withHome(Optional.of(home)));
        bench.inbox.serviceChanged(service);
    }

    /** Advances the clock with Node heartbeats, gossip updates and Service resyncs that change no election. */
    private void runWithNoise(Duration time) {
        for (long end = bench.now + time.toNanos(); bench.now < end; ) {
            bench.advance(Duration.ofSeconds(5));
            bench.peer(2).status(node2Status);
            bench.peer(3).status(bench.now / 5_000_000_000L % 2 == 0 ? Status.SUSPECT : Status.ALIVE);
            bench.cluster.node("node-3", Map.of("beat", "" + bench.now));
            bench.inbox.clusterChanged();
            bench.inbox.serviceChanged(own.getFirst());
            bench.inbox.serviceChanged(inherited.getFirst());
        }
    }

    /** Removes repeated withdrawals. One is reported when the handover starts, and another when it ends. */
    private static List<String> withoutRepeatedWithdrawals(List<String> updates) {
        List<String> once = new ArrayList<>();
        Map<String, String> last = new HashMap<>();
        for (String one : updates) {
            String service = one.split(" ")[0];
            if (!one.endsWith(" withdrawn") || !one.equals(last.get(service))) {
                once.add(one);
            }
            last.put(service, one);
        }
        return once;
    }

    private static List<String> sorted(List<String> all) {
        return all.stream().sorted().toList();
    }
}
