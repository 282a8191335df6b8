package dev.metallbj.speaker.layer2.standin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.membership.FailoverTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the check of a node's kernel when gossip declares its speaker dead (behaviour 6.9). */
final class NodeCheckTest {
    @ParameterizedTest
    @CsvSource({"1, false, PENDING", "2, false, SILENT", "2, true, RESPONDING"})
    void endsEarlyOnlyAfterAnUnansweredProbe(int probes, boolean hasResponded, NodeCheck.State expected) {
        NodeCheck check = NodeCheck.ofKernel(FailoverTime.DEFAULT, 0);
        if (hasResponded) {
            check.responded(0);
        }
        for (int i = 0; i < probes; i++) {
            assertTrue(check.takeProbe(check.nextDue(), () -> true));
        }

        check.cutShort();

        assertEquals(expected, check.state());
    }
}
