package dev.metallbj.speaker.layer2.standin;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.FakeCluster;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.layer2.probe.Segments;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.MemberMeta.Takeovers;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests an order of gossip updates that only a slow speaker sees. */
final class StandInsTest {
    private static final String NODE = "node-2";
    private static final String SERVICE = "default/web";

    private final Segments segments = new Segments("node-1", _ -> List.of());
    private final StandIns standIns = new StandIns(
            Duration.ofMinutes(2),
            segments,
            new FakeCluster(),
            Gossip.OFF,
            new HoldingSync("node-1", 0, Gossip.OFF, 0));

    @Test
    void aSpeakerThatIsReplacedRightAfterASuspicionCanGetAStandIn() {
        follow(Status.SUSPECT, false);
        standIns.request(SERVICE, Optional.of(IpAddress.parse("192.0.2.1")), NODE, Set.of("eth0"), Interfaces.ALL, 0);
        follow(Status.ALIVE, false);
        follow(Status.ALIVE, true);

        standIns.release(SERVICE);
        standIns.conclude(0);

        assertTrue(standIns.isPossible(NODE, 0));
    }

    private void follow(Status status, boolean isReplaced) {
        GroupSnapshot before = segments.group();
        MemberMeta meta = new MemberMeta(
                6,
                6,
                false,
                List.of(),
                false,
                false,
                Set.of(),
                isReplaced,
                Takeovers.NONE,
                MemberMeta.GatewayDigests.NONE);
        Map<String, Peer> peers = Map.of(NODE, new Peer(status, Optional.of(meta), 0, 0));
        segments.follow(
                new GroupSnapshot(Phase.JOINED, 0, peers, 0, 0), OpenInterfaces.NONE, Links.NONE, Gateways.NONE);
        standIns.follow(before, Set.of(NODE), 0);
    }
}
