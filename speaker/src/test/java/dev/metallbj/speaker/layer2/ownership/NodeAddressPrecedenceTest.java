package dev.metallbj.speaker.layer2.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeAddressPrecedenceTest {
    private static final IpAddress IP = IpAddress.parse("198.51.100.12");
    private static final Set<Integer> DIGEST = Set.of(NetworkDigest.of(IP).digest());

    private final SharedAddresses services = new SharedAddresses();
    private final NodeAddressPrecedence precedence = new NodeAddressPrecedence(services);

    @Test
    void serviceThatHadTheIpFirstKeepsIt() {
        precedence.follow(Set.of(), GroupSnapshot.OFF);
        assignIp("a/x");
        precedence.follow(Set.of(IP), GroupSnapshot.OFF);
        assertEquals(DIGEST, precedence.known());
        services.remove("a/x");
        precedence.removeStale();
        assertEquals(Set.of(), precedence.all(), "the Node takes precedence over the next Service");
        assignIp("a/y");
        assertEquals(Set.of(), precedence.all());
    }

    @Test
    void nodeKeepsItsAddressWhenItIsRegisteredAgain() {
        precedence.follow(Set.of(IP), GroupSnapshot.OFF);
        assignIp("a/x");
        precedence.follow(Set.of(), GroupSnapshot.OFF);
        precedence.follow(Set.of(IP), GroupSnapshot.OFF);
        assertEquals(Set.of(), precedence.all());
    }

    @Test
    void newSpeakerAdoptsAndGossipsThePrecedenceOfItsPeers() {
        precedence.follow(Set.of(IP), groupGossiping(DIGEST));
        assertEquals(DIGEST, precedence.all());
        assertEquals(Set.of(), precedence.known(), "no Service has it yet");
        assignIp("a/x");
        assertEquals(DIGEST, precedence.known());
        precedence.follow(Set.of(IP), groupGossiping(Set.of()));
        assertEquals(DIGEST, precedence.all());
    }

    private void assignIp(String service) {
        services.put(service, List.of(IP));
        precedence.follow(List.of(IP));
    }

    private static GroupSnapshot groupGossiping(Set<Integer> digests) {
        MemberMeta meta = new MemberMeta(
                2,
                2,
                false,
                List.of(),
                false,
                false,
                digests,
                false,
                MemberMeta.Takeovers.NONE,
                MemberMeta.GatewayDigests.NONE);
        Peer peer = new Peer(Status.ALIVE, Optional.of(meta), 0, 0);
        return new GroupSnapshot(Phase.JOINED, 0, Map.of("node-2", peer), 0, 0);
    }
}
