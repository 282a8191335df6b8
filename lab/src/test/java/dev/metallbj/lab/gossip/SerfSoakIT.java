package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a mixed group with Serf for {@code -Dsoak.minutes} (default 10). Needs an otherwise idle machine. */
@Tag("soak")
class SerfSoakIT {
    private static final int MINUTES = Integer.getInteger("soak.minutes", 10);

    @BeforeAll
    static void needsSerf() {
        SerfGroup.assumeSerfIsInstalled();
    }

    @Test
    void noHealthyMemberIsSuspected() throws InterruptedException {
        try (SerfGroup group = new SerfGroup(new LoopbackAddresses(), true)) {
            Serf first = group.startSerf("serf-1");
            Serf second = group.startSerf("serf-2", first.address());
            List<Serf> serfs = List.of(first, second);
            // Join one at a time. Only an agent that knows no member yet advertises Serf's protocol versions, which
            // Serf requires.
            GossipMember one = group.startAgent("ours-1", first.pod(), second.pod());
            group.await("the first of ours joins", () -> one.group().peers().size() == 2);
            GossipMember two = group.startAgent("ours-2", first.pod(), second.pod(), one.pod());
            group.await("the second of ours joins", () -> two.group().peers().size() == 3);
            GossipMember three = group.startAgent("ours-3", first.pod(), one.pod(), two.pod());
            List<GossipMember> ours = List.of(one, two, three);
            group.await("all members know each other", () -> allLive(ours, serfs));
            double suspicions = suspicions(ours);
            long end = System.nanoTime() + Duration.ofMinutes(MINUTES).toNanos();
            while (System.nanoTime() < end) {
                Thread.sleep(1_000);
                assertTrue(allLive(ours, serfs), group::toString);
            }
            double suspected = suspicions(ours) - suspicions;
            System.out.printf(
                    "%d minutes, 3 of ours and 2 of serf: no member dead, %.0f probes answered, %.0f suspicions, %.0f stalls%n",
                    MINUTES, sum(ours, "probe_rtt_seconds_count"), suspected, sum(ours, "stalls_total"));
            assertEquals(0, suspected, group::toString);
        }
    }

    private static double suspicions(List<GossipMember> ours) {
        return sum(ours, "suspicions_total") + sum(ours, "refutations_total");
    }

    private static double sum(List<GossipMember> ours, String series) {
        return ours.stream().mapToDouble(one -> one.metric(series)).sum();
    }

    private static boolean allLive(List<GossipMember> ours, List<Serf> serfs) {
        int members = ours.size() + serfs.size();
        return ours.stream().allMatch(one -> one.group().live().size() == members - 1)
                && serfs.stream()
                        .allMatch(serf -> serf.members().values().stream()
                                        .filter("alive"::equals)
                                        .count()
                                == members);
    }
}
