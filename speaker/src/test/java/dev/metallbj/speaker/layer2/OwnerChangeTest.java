package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which of two nodes replies while an IP moves, as the capture threads see it between announcer iterations. */
class OwnerChangeTest {
    private static final List<String> NODES = List.of("node-1", "node-2");
    private static final IpAddress OURS = firstFor("node-1");
    private static final IpAddress THEIRS = firstFor("node-2");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    OwnerChangeTest() {
        bench.cluster.node("node-2", Map.of());
        bench.gossip.speaker(2, Status.ALIVE, 0);
        bench.cluster.service("ours", OURS.toString());
        bench.cluster.service("theirs", THEIRS.toString());
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(OURS.toString()));
        assertFalse(bench.announces(THEIRS.toString()));
    }

    @Test
    void stopsReplyingDuringAHandoverOnceTheIpIsClaimed() {
        exclude("node-1");
        assertTrue(bench.announces(OURS.toString()), "announced until another node claims it");
        assertFalse(isAnsweredElsewhere(OURS, bench.now));
        bench.now += 1_000_000;
        bench.published.get().claimed(OURS, bench.now);
        assertTrue(isAnsweredElsewhere(OURS, bench.now));
        bench.now += 1_000_000;
        bench.iterate();
        assertFalse(isAnsweredElsewhere(OURS, bench.now), "the announcer found that the claim was not from a speaker");
    }

    @Test
    void ownerKeepsReplyingDespiteClaims() {
        bench.now += 1_000_000;
        bench.published.get().claimed(OURS, bench.now);
        bench.published.get().claimed(IpAddress.parse("203.0.113.1"), bench.now);
        assertFalse(isAnsweredElsewhere(OURS, bench.now));
    }

    @Test
    void skipsRequestsCapturedBeforeATakeoverFromALiveNode() {
        long before = bench.now;
        bench.now += 90_000_000;
        exclude("node-2");
        assertTrue(bench.announces(THEIRS.toString()));
        assertTrue(isAnsweredElsewhere(THEIRS, before), "the request was buffered while this process was throttled");
        assertFalse(isAnsweredElsewhere(THEIRS, bench.now));
        assertFalse(isAnsweredElsewhere(OURS, before));
        bench.advance(Duration.ofMillis(1_100));
        assertFalse(isAnsweredElsewhere(THEIRS, before), "a wall clock step must not suppress replies");
    }

    @Test
    void repliesToRequestsCapturedBeforeATakeoverFromADeadNode() {
        long before = bench.now;
        bench.now += 90_000_000;
        bench.gossip.speaker(2, Status.DEAD, bench.now);
        bench.advance(Duration.ofMillis(200));
        assertTrue(bench.announces(THEIRS.toString()));
        assertFalse(isAnsweredElsewhere(THEIRS, before));
    }

    private void exclude(String node) {
        bench.cluster.node(node, Map.of(NodeView.EXCLUDE_LABEL, ""));
        bench.clusterChanged();
    }

    private boolean isAnsweredElsewhere(IpAddress ip, long capturedNanos) {
        return bench.published
                .get()
                .isAnsweredElsewhere(ip.high(), ip.low(), bench.now, () -> capturedNanos / 1_000_000);
    }

    private static IpAddress firstFor(String node) {
        return IntStream.range(1, 255)
                .mapToObj(i -> IpAddress.parse("198.51.100." + i))
                .filter(ip -> NodeOrder.of(ip, NODES).nodes().getFirst().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
