package dev.metallbj.speaker.layer2.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests conflicts with hosts that are not speakers and use an IP that this node announces (behaviour 7.4). */
class AddressConflictTrackerTest {
    private static final IpAddress IP = IpAddress.parse("2001:db8::7");
    private static final Target TARGET = new Target(IP, "eth0");
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:99:99:99");

    private final AddressConflictTracker conflicts = new AddressConflictTracker();
    private final FrameBudget budget = new FrameBudget();

    @Test
    void manyConflictsLastWhileTheirHostReplies() {
        for (int i = 0; i < 200; i++) {
            conflicts.claimed(new Target(IpAddress.ofV4(0xc0000200 + i), "eth0"), MAC, 0);
        }
        for (long now = 0; now < Duration.ofMinutes(5).toNanos(); now = conflicts.nextDue(now)) {
            assertEquals(Set.of(), conflicts.conclude(now));
            for (ProbeRequest probe : collect(now)) {
                conflicts.claimed(probe.target(), MAC, now);
            }
        }
    }

    @Test
    void doesNotProbeAnIpWithdrawnWithinTwoSeconds() {
        conflicts.announced(TARGET, 0);
        conflicts.withdrawn(TARGET);
        assertEquals(List.of(), collect(AddressConflictTracker.FIRST_PROBE_DELAY));
        assertEquals(Long.MAX_VALUE, conflicts.nextDue(0));
    }

    @Test
    void conflictLastsUntilTwoProbesGetNoReply() {
        assertTrue(conflicts.claimed(TARGET, MAC, 0));
        long now = 0;
        for (int i = 0; i < 10; i++) {
            now += AddressConflictTracker.PROBE_INTERVAL;
            assertEquals(List.of(ProbeRequest.forConflicts(TARGET)), collect(now));
            assertFalse(conflicts.claimed(TARGET, MAC, now), "already reported");
            assertEquals(Set.of(), conflicts.conclude(now));
        }
        for (int unanswered = 0; unanswered < 2; unanswered++) {
            now += AddressConflictTracker.PROBE_INTERVAL;
            assertEquals(Set.of(), conflicts.conclude(now));
            assertEquals(1, collect(now).size());
        }
        now += AddressConflictTracker.PROBE_INTERVAL;
        assertEquals(Set.of(), conflicts.conclude(now - 1));
        assertEquals(Set.of(IP), conflicts.conclude(now));
        assertTrue(conflicts.claimed(TARGET, MAC, now), "another conflict");
    }

    @Test
    void defendsOnceEveryTenSeconds() {
        assertFalse(conflicts.takeDefense(IP, 0), "nothing to defend");
        conflicts.claimed(TARGET, MAC, 0);
        assertTrue(conflicts.takeDefense(IP, 0));
        assertFalse(conflicts.takeDefense(IP, AddressConflictTracker.DEFEND_INTERVAL - 1));
        assertTrue(conflicts.takeDefense(IP, AddressConflictTracker.DEFEND_INTERVAL));
    }

    @Test
    void boundsItsStateUnderAFloodOfClaims() {
        int newConflicts = 0;
        for (int i = 0; i < 5_000; i++) {
            Target target = new Target(IpAddress.ofV4(0xc0000200 + i), "eth0");
            newConflicts += conflicts.claimed(target, MAC, 0) ? 1 : 0;
            newConflicts += conflicts.claimed(TARGET, new MacAddress(0x0200_5e00_0000L + i), 0) ? 1 : 0;
        }
        assertTrue(newConflicts <= 1_010, "remembered: " + newConflicts);
    }

    private List<ProbeRequest> collect(long now) {
        List<ProbeRequest> probes = new ArrayList<>();
        conflicts.collect(budget, now, probes::add);
        return probes;
    }
}
