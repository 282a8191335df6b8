package dev.metallbj.speaker.layer2.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Peer;
import dev.metallbj.speaker.gossip.Group.Phase;
import dev.metallbj.speaker.gossip.Group.Status;
import dev.metallbj.speaker.memberlist.meta.MemberMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeAddressPrecedenceTest {
    private static final IpAddress IP = IpAddress.parse("198.51.100.12");
    private static final Set<Integer> DIGEST = Set.of(NetworkDigest.of(IP).digest());

    private final SharedAddresses services = new SharedAddresses();
    private final NodeAddressPrecedence first = new NodeAddressPrecedence(services);

    @Test
    void whoHadTheAddressBeforeKeepsIt() {
        first.follow(Set.of(), Group.OFF);
        give("a/x");
        first.follow(Set.of(IP), Group.OFF);
        assertEquals(DIGEST, first.known());
        services.remove("a/x");
        first.dropOld();
        assertEquals(Set.of(), first.all(), "the next Service gets it from the Node");
        give("a/y");
        assertEquals(Set.of(), first.all());
    }

    @Test
    void anAddressThatWasANodesIsItsAgainWhenTheNodeIsRegisteredAnew() {
        first.follow(Set.of(IP), Group.OFF);
        give("a/x");
        first.follow(Set.of(), Group.OFF);
        first.follow(Set.of(IP), Group.OFF);
        assertEquals(Set.of(), first.all());
    }

    @Test
    void aNewcomerBelievesTheOthersAndSaysItOn() {
        first.follow(Set.of(IP), saying(DIGEST));
        assertEquals(DIGEST, first.all());
        assertEquals(Set.of(), first.known(), "no Service has it yet");
        give("a/x");
        assertEquals(DIGEST, first.known());
        first.follow(Set.of(IP), saying(Set.of()));
        assertEquals(DIGEST, first.all());
    }

    private void give(String service) {
        services.put(service, List.of(IP));
        first.follow(List.of(IP));
    }

    private static Group saying(Set<Integer> digests) {
        MemberMeta meta = new MemberMeta(2, 2, false, List.of(), false, false, digests);
        Peer peer = new Peer(Status.ALIVE, Optional.of(meta), 0, 0);
        return new Group(Phase.JOINED, 0, Map.of("node-2", peer), 0, 0);
    }
}
