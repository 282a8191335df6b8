package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.meta.MemberMeta.Interface;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks what other speakers read about a node whose interfaces are named bond0.100 and up, with one subnet each. */
class InterfaceSelectionTest {
    @Test
    void thePreferredInterfacesAreCompleteForAnyNumberOfInterfaces() {
        for (int count = 2; count <= 120; count++) {
            List<Interface> all = vlans(count);
            List<Interface> preferred = List.of(all.getLast(), all.getFirst());
            MemberMeta read = gossip(all, preferred);
            assertTrue(read.interfaces().containsAll(preferred), count + " interfaces");
            assertEquals(read.interfaces().size() < count, read.truncated(), count + " interfaces");
        }
    }

    @Test
    void fourteenInterfacesFitInTheirOwnOrder() {
        List<Interface> all = vlans(14);
        assertEquals(all, gossip(all, List.of(all.getLast())).interfaces());
    }

    @Test
    void theElectionKnowsTheSubnetsOf19InterfacesAndTheNamesOf25() {
        List<Interface> preferred = vlans(1);
        MemberMeta withSubnets = gossip(vlans(19), preferred);
        assertFalse(withSubnets.truncated());
        assertTrue(withSubnets.interfaces().stream().allMatch(one -> one.reach().isPresent()));
        assertFalse(gossip(vlans(25), preferred).truncated());
        assertTrue(gossip(vlans(26), preferred).truncated());
    }

    @Test
    void theLastPreferredInterfacesAreOmittedIfThereAreTooMany() {
        List<Interface> all = vlans(40);
        MemberMeta read = gossip(all, all.reversed());
        assertEquals(all.reversed().subList(0, 14), read.interfaces());
        assertTrue(read.truncated());
    }

    private static MemberMeta gossip(List<Interface> all, List<Interface> preferred) {
        InterfaceSelection selection = InterfaceSelection.of(
                all, preferred.stream().map(Interface::name).toList());
        MemberMeta meta = new MemberMeta(
                6,
                6,
                false,
                selection.interfaces(),
                selection.truncated(),
                false,
                Set.of(),
                true,
                new MemberMeta.Takeovers(false, 2_000, false, false),
                MemberMeta.GatewayDigests.NONE);
        return MemberMetaCodec.decode(MemberMetaCodec.encode(meta)).orElseThrow();
    }

    private static List<Interface> vlans(int count) {
        return IntStream.range(0, count).mapToObj(InterfaceSelectionTest::vlan).toList();
    }

    private static Interface vlan(int i) {
        IpAddress address = IpAddress.parse("198.18." + i + ".1");
        return new Interface(
                "bond0." + (100 + i),
                new MacAddress(0x0200_5e00_5300L + i),
                Optional.of(new Reach(Set.of(IpFamily.IPV4), List.of(NetworkDigest.containing(address, 24)))),
                Optional.of(address),
                false);
    }
}
