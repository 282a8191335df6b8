package dev.metallbj.speaker.layer2.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SpeakerMacsTest {
    private static final String NODE = "node-a";
    private static final List<IpAddress> ADDRESSES = List.of(IpAddress.parse("192.0.2.1"));
    private static final MacAddress GOSSIPED = MacAddress.parse("02:00:00:00:00:01");
    private static final MacAddress IN_TABLE = MacAddress.parse("02:00:00:00:00:fe");

    private final SpeakerMacs macs = new SpeakerMacs(() -> Map.of(IN_TABLE, ADDRESSES));

    @Test
    void aProxyThatHasRepliedForAMemberIsNotThatMember() {
        var eth0 = new MemberMeta.Interface("eth0", GOSSIPED);
        join(Optional.of(new MemberMeta(1, 1, false, List.of(eth0), false)));

        assertEquals(Optional.of(NODE), nodeOf(GOSSIPED));
        assertEquals(Optional.empty(), nodeOf(IN_TABLE));
    }

    @Test
    void aMemberWithoutMetadataIsFoundInTheNeighborTable() {
        join(Optional.empty());

        assertEquals(Optional.of(NODE), nodeOf(IN_TABLE));
    }

    @Test
    void remembersOnlyTheLatestAddressesOfDeletedInterfaces() {
        var eth0 = new MemberMeta.Interface("eth0", GOSSIPED);
        long first = MacAddress.parse("02:00:00:00:01:00").bits();
        for (int i = 0; i <= SpeakerMacs.MAX_ADDRESSES_PER_NODE; i++) {
            var bridge = new MemberMeta.Interface("br-" + i, new MacAddress(first + i));
            join(Optional.of(new MemberMeta(1, 1, false, List.of(eth0, bridge), false)));
        }

        assertEquals(Optional.empty(), nodeOf(new MacAddress(first)));
        assertEquals(Optional.of(NODE), nodeOf(new MacAddress(first + 2)));
        assertEquals(Optional.of(NODE), nodeOf(GOSSIPED));
    }

    private void join(Optional<MemberMeta> meta) {
        macs.follow(new GroupSnapshot(
                GroupSnapshot.Phase.JOINED, 0, Map.of(NODE, new Peer(Status.ALIVE, meta, 0, 0)), 0, 0));
    }

    private Optional<String> nodeOf(MacAddress mac) {
        return macs.nodeOf(mac, () -> List.of(new SpeakerPod(NODE, ADDRESSES, "")), 0);
    }
}
