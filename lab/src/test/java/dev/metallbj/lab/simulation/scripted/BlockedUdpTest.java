package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the start of a speaker while a firewall passes only TCP on the gossip port (behaviour 7.1). */
@Tag("long")
class BlockedUdpTest {
    /** Both speakers give up on each other's reports after 2 s. The one that releases the IPs replies for 150 ms more. */
    private static final long MAX_OVERLAP = 500;

    @ParameterizedTest
    @CsvSource({
        "2, UDP_BLOCKED",
        "3, UDP_BLOCKED",
        "3, UDP_BLOCKED n2",
        "3, UDP_DEAF n2",
        "3, UDP_MUTE n2",
        "16, UDP_BLOCKED",
        // The other speakers reach each other, so a stand-in would keep the IPs on n1.
        "3 NO_STAND_IN, UDP_BLOCKED n1",
        "3 NO_STAND_IN, UDP_DEAF n1",
        "3 NO_STAND_IN, UDP_MUTE n1",
        "3, UDP_BLOCKED n1"
    })
    void aStartingSpeakerSharesItsIpsOnlyBriefly(String nodes, String fault) {
        Script script = new Script("nodes=" + nodes + " services=32 IDLE; always CONTROLLER_DOWN; always " + fault);
        script.settle(40_000);

        script.begin("REPLACE n1");
        script.settle(25_000);
        script.end("REPLACE n1");
        script.run(20_000, 10);

        assertTrue(script.countOwnedBy("n1") > 0);
        script.assertConflictAtMost(MAX_OVERLAP);
        script.assertOutageAtMost(MAX_OVERLAP);
    }
}
