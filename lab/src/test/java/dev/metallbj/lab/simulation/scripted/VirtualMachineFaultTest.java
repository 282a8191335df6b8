package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.simulation.network.Port;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a restart of n2's network and the end of all its processes, with a virtual machine's failover time of 3 s
 * (behaviour 6.6 and 6.9). Times are in milliseconds.
 */
@Tag("long")
class VirtualMachineFaultTest {
    private static final int SAMPLE_INTERVAL = 10;

    /** Debian's ifdown removes the address first, and then takes the link down. */
    @ParameterizedTest
    @ValueSource(strings = {"nodes=2", "nodes=3", "nodes=3 SECOND_NIC", "nodes=3 TWO_NETWORKS"})
    void aRestartOfAllInterfacesMovesNothing(String layout) {
        Script script = start(layout);
        List<Port> ports = script.cluster().node(2).ports();

        for (long downtime : List.of(800, 1_800)) {
            List<Runnable> addresses = ports.stream().map(Port::removeAddress).toList();
            script.run(50, SAMPLE_INTERVAL);
            List<Runnable> links = ports.stream().map(Port::disconnect).toList();
            script.run(downtime - 100, SAMPLE_INTERVAL);
            links.forEach(Runnable::run);
            script.run(50, SAMPLE_INTERVAL);
            addresses.forEach(Runnable::run);
            script.run(8_000, SAMPLE_INTERVAL);
        }

        script.assertNoMoves();
        assertEquals(List.of(), script.api().warningEvents(), script.cluster().timeline()::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes=3", "nodes=2 TWO_NETWORKS", "nodes=3 TWO_NETWORKS"})
    void aShortLossOfTheAddressOnTheClientsNetworkMovesNothing(String layout) {
        Script script = start(layout);

        for (long downtime : List.of(800, 1_800)) {
            Runnable restore = removeAddress(script);
            script.run(downtime, SAMPLE_INTERVAL);
            restore.run();
            script.run(8_000, SAMPLE_INTERVAL);
        }

        script.assertNoMoves();
        assertEquals(List.of(), script.api().warningEvents(), script.cluster().timeline()::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes=2 TWO_NETWORKS", "nodes=3 TWO_NETWORKS"})
    void aLastingLossOfThatAddressMovesTheIpsWithinTheFailoverTime(String layout) {
        Script script = start(layout);

        removeAddress(script);
        script.run(3_000, SAMPLE_INTERVAL);

        assertEquals(0, script.countOwnedBy("n2"), script.cluster().timeline()::toString);
        script.assertMovesPerIpAtMost(1);
    }

    /** MetalLB needs about 5.5 s. */
    @ParameterizedTest
    @ValueSource(longs = {500, 1_500, 2_500, 3_500, 4_000})
    void aKilledNodeLosesItsIpsWithinFiveSecondsWheneverItFallsSilent(long silentAfter) {
        Script script = start("nodes=3");

        script.begin("KILL_ALL n2");
        script.run(silentAfter, SAMPLE_INTERVAL);
        script.begin("CABLE n2 eth0");
        script.run(5_000 - silentAfter, SAMPLE_INTERVAL);

        assertEquals(0, script.countOwnedBy("n2"), script.cluster().timeline()::toString);
        script.assertMovesPerIpAtMost(1);
    }

    /** The pause covers the end of the first 4 s, after which a stand-in needs new evidence. */
    @ParameterizedTest
    @ValueSource(strings = {"KILL n2", "REPLACE n2", "PAUSE n2"})
    void aShortSilenceMovesNothingWhileTheSpeakerIsComingBack(String fault) {
        Script script = start("nodes=3");

        script.begin(fault);
        script.run(3_000, SAMPLE_INTERVAL);
        script.begin("DEAD_PORT n2 eth0");
        script.run(2_500, SAMPLE_INTERVAL);
        script.end("DEAD_PORT n2 eth0");
        script.run(5_000, SAMPLE_INTERVAL);

        script.assertNoMoves();
    }

    private static Runnable removeAddress(Script script) {
        return script.cluster().node(2).servicePorts().getFirst().removeAddress();
    }

    private static Script start(String layout) {
        Script script = new Script("services=9 VIRTUAL " + layout);
        script.settle(15_000);
        assertTrue(script.owners().contains("n2"));
        return script;
    }
}
