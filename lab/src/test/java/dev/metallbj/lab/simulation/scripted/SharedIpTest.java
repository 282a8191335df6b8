package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.cluster.Node;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests with three speakers that no decision about a shared IP depends on its first Service alone (behaviour 5.11). */
@Tag("long")
class SharedIpTest {
    private static final IpAddress IP = IpAddress.parse("192.0.2.121");

    /** The nodes in the order of their hashes. */
    private static final List<String> ORDER =
            NodeOrder.of(IP, List.of("n1", "n2", "n3")).nodes();

    private static final String FIRST = ORDER.get(0);
    private static final String SECOND = ORDER.get(1);
    private static final String THIRD = ORDER.get(2);

    private final Script script = start();

    @Test
    void theFirstServiceLosesItsEndpointsDuringAStandIn() {
        startWithTwoServices();
        script.begin("REPLACE " + FIRST);
        assertStaysOn(FIRST, 500);

        put("dns-a", TrafficPolicy.CLUSTER);
        assertStaysOn(FIRST, 1_000);
        put("dns-a", TrafficPolicy.CLUSTER, THIRD);
        assertStaysOn(FIRST, 1_000);
        script.end("REPLACE " + FIRST);
        assertStaysOn(FIRST, 3_000);
    }

    @Test
    void anIpThatHasFailedOverStaysWhileItsServicesChange() {
        startWithTwoServices();
        script.during(2_000, "REBOOT " + FIRST);
        assertStaysOn(SECOND, 3_000);

        put("dns-a", TrafficPolicy.CLUSTER);
        assertStaysOn(SECOND, 500);
        put("dns-a", TrafficPolicy.CLUSTER, THIRD);
        assertStaysOn(SECOND, 500);
        put("dns-0", TrafficPolicy.CLUSTER, THIRD);
        assertStaysOn(SECOND, 500);
        for (String name : List.of("dns-0", "dns-a")) {
            script.api().delete(name);
            assertStaysOn(SECOND, 500);
        }
    }

    @Test
    void theIpFollowsTheNodeThatCanServeAllServices() {
        put("dns-a", TrafficPolicy.LOCAL, FIRST, SECOND, THIRD);
        put("dns-b", TrafficPolicy.LOCAL, THIRD);
        script.runIdle(15_000);
        script.during(100, "KILL " + FIRST);
        assertStaysOn(THIRD, 5_000);
        Node first = script.cluster().node(script.nodeNames().indexOf(FIRST) + 1);
        assertEquals(List.of(), script.api().moveEvents(first), "not even while its speaker starts");

        put("dns-b", TrafficPolicy.LOCAL, SECOND);
        script.run(100);

        assertStaysOn(SECOND, 5_000);
        assertEquals(List.of(), script.api().warningEvents());
    }

    @Test
    void aServiceThatTheAnnouncingNodeCannotServeGetsAWarning() {
        put("dns-a", TrafficPolicy.LOCAL, SECOND);
        put("dns-b", TrafficPolicy.LOCAL, FIRST);
        script.runIdle(15_000);

        assertStaysOn(FIRST, 100);
        List<String> warnings = script.api().warningEvents();
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().matches("default/dns-a announceFailed: .*default/dns-b.*"), warnings::toString);
        assertEquals(Set.of(), script.api().statusNodes("dns-a"));
        assertEquals(Set.of(FIRST), script.api().statusNodes("dns-b"));
    }

    @Test
    void aNewServiceWithoutEndpointsNeitherMovesTheIpNorGetsAWarning() {
        startWithTwoServices();

        put("dns-0", TrafficPolicy.LOCAL);
        assertStaysOn(FIRST, 5_000);
        assertEquals(List.of(), script.api().warningEvents());

        script.recorder().reset();
        script.begin("CORDON " + FIRST);
        script.run(100);
        script.assertOutageAtMost(0);
        assertStaysOn(SECOND, 100);
    }

    /** Without a controller, the Services get no home node. */
    private static Script start() {
        Script started = new Script("nodes=3 services=0; always CONTROLLER_DOWN");
        started.recorder().watch(IP);
        return started;
    }

    private void startWithTwoServices() {

        put("dns-a", TrafficPolicy.CLUSTER, THIRD);
        put("dns-b", TrafficPolicy.CLUSTER, THIRD);
        script.runIdle(15_000);
    }

    private void put(String name, TrafficPolicy policy, String... nodes) {
        script.api().apply(name, IP, policy, true, List.of(nodes));
    }

    private void assertStaysOn(String node, int millis) {
        script.recorder().reset();
        script.run(millis);
        assertEquals(List.of(node), script.owners());
        script.assertNoMoves();
        script.assertOutageAtMost(0);
        script.assertConflictAtMost(0);
    }
}
