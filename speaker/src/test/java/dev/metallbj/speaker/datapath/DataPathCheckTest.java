package dev.metallbj.speaker.datapath;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When another node may announce one of this Node's own addresses. */
class DataPathCheckTest {
    private static final IpAddress V4 = IpAddress.parse("198.51.100.11");
    private static final IpAddress V6 = IpAddress.parse("2001:db8::11");
    private static final List<IpAddress> OWN = List.of(V4, V6);

    @Test
    void currentSpeakersLeaveTheAddressesToTheNodeUnlessAServiceHadOneFirst() {
        assertEquals(Set.of(V4, V6), withPeer(Status.ALIVE, meta(Set.of())));
        assertEquals(
                Set.of(V6),
                withPeer(Status.ALIVE, meta(Set.of(NetworkDigest.of(V4).digest()))));
    }

    @Test
    void metalLbSpeakersMayAnnounceThemWhileTheyAreLive() {
        assertEquals(Set.of(), withPeer(Status.ALIVE, Optional.empty()));
        assertEquals(Set.of(V4, V6), withPeer(Status.LEFT, Optional.empty()));
    }

    @Test
    void withoutGossipAnyOtherNodeMayAnnounceThem() {
        assertEquals(Set.of(V4, V6), DataPathCheck.exclusiveIps(OWN, 1, GroupSnapshot.OFF));
        assertEquals(Set.of(), DataPathCheck.exclusiveIps(OWN, 2, GroupSnapshot.OFF));
    }

    private static Set<IpAddress> withPeer(Status status, Optional<MemberMeta> meta) {
        Map<String, GroupSnapshot.Peer> peers = Map.of("node-b", new GroupSnapshot.Peer(status, meta, 0, 0));
        return DataPathCheck.exclusiveIps(OWN, 2, new GroupSnapshot(GroupSnapshot.Phase.JOINED, 0, peers, 0, 0));
    }

    private static Optional<MemberMeta> meta(Set<Integer> servicesFirst) {
        return Optional.of(new MemberMeta(
                RuleNegotiation.NEWEST,
                RuleNegotiation.NEWEST,
                false,
                List.of(),
                false,
                false,
                servicesFirst,
                false,
                MemberMeta.Takeovers.NONE,
                MemberMeta.GatewayDigests.NONE));
    }
}
