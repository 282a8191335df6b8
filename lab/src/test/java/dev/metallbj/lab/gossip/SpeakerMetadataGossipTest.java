package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.run.Await;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the metadata that speakers share through gossip. The memberlist module tests the protocol itself. */
class SpeakerMetadataGossipTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final LoopbackAddresses addresses = new LoopbackAddresses();
    private final IpAddress first = addresses.next();
    private final IpAddress second = addresses.next();

    /** The Pods have IPs of both families, and gossip uses one of them. */
    private final List<SpeakerPod> pods = List.of(pod("node-1", first), pod("node-2", second));

    private static SpeakerPod pod(String node, IpAddress address) {
        return new SpeakerPod(
                node, List.of(IpAddress.parse("2001:db8::1"), address, IpAddress.parse("2001:db8::2")), "");
    }

    private static MemberMeta meta(int rules) {
        MemberMeta.Interface eth0 = new MemberMeta.Interface("eth0", MacAddress.parse("02:00:5e:10:00:0" + rules));
        return new MemberMeta(rules, 1, false, List.of(eth0), false);
    }

    @Test
    void aSpeakersMetadataReachesItsPeersAndIsKeptAfterItDies() {
        try (GossipMember one = new GossipMember("node-1", first, Encryption.OFF, meta(1), () -> pods)) {
            try (GossipMember two = new GossipMember("node-2", second, Encryption.OFF, meta(2), () -> pods)) {
                assertTrue(
                        Await.until(
                                TIMEOUT, () -> one.sees("node-2", Status.ALIVE) && two.sees("node-1", Status.ALIVE)),
                        () -> one + "\n" + two);
                assertEquals(Optional.of(meta(2)), metaOf("node-2", one));
                assertEquals(Optional.of(meta(1)), metaOf("node-1", two));
            }
            assertTrue(Await.until(TIMEOUT, () -> one.sees("node-2", Status.DEAD)), one::toString);
            assertEquals(Optional.of(meta(2)), metaOf("node-2", one), "its MACs are still needed");
            assertFalse(one.group().hasLive());
        }
    }

    private static Optional<MemberMeta> metaOf(String node, GossipMember seenBy) {
        return Objects.requireNonNull(seenBy.group().peers().get(node), node).meta();
    }
}
