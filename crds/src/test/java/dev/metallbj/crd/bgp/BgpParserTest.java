package dev.metallbj.crd.bgp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which configuration stays in effect while objects are invalid, and which problems are reported. */
class BgpParserTest {
    private final ParserFixture cluster = new ParserFixture();

    @Test
    void everyFieldOfAPeerIsParsed() {
        cluster.apply(BFDProfile.class, "fast", "{receiveInterval: 50, transmitInterval: 60, passiveMode: true}");
        cluster.apply(BGPPeer.class, "a", """
    {myASN: 64500, localASN: 4200000000, dynamicASN: external, interface: eth1, peerPort: 1179, sourceAddress: "fe80::1", vrf: red,
     password: " x ", keepaliveTime: 1m1s, connectTime: 5s, routerID: 192.0.2.9, bfdProfile: fast, enableGracefulRestart: true,
     dualStackAddressFamily: true}""");
        assertEquals(
                List.of(new Peer(
                        "a",
                        4_200_000_000L,
                        Peer.RemoteAsn.Dynamic.EXTERNAL,
                        new Peer.Transport(Optional.empty(), "eth1", 1179, IpAddress.tryParse("fe80::1"), "red", " x "),
                        new Peer.Timers(Duration.ofSeconds(183), Duration.ofSeconds(61), Duration.ofSeconds(5)),
                        IpAddress.tryParse("192.0.2.9"),
                        List.of(),
                        Optional.of(new BfdProfile("fast", 50, 60, 3, false, true, 1)),
                        true,
                        false,
                        true,
                        false)),
                effective().peers());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    holdTime: 90             | spec.holdTime "90" must be a string
    holdTime: "90"           | spec.holdTime "90" is not a duration
    peerPort: "179"          | spec.peerPort "179" must be an integer
    localASN: 1.10           | spec.localASN "1.1" must be an integer
    ebgpMultiHop: "yes"      | spec.ebgpMultiHop "yes" must be true or false
    nodeSelectors: {rack: b} | spec.nodeSelectors must be a list
    nodeSelectors: [null]    | spec.nodeSelectors[0] is empty
    nodeSelectors: [{matchLabels: {rack: 1}}] | spec.nodeSelectors[0].matchLabels.rack "1" must be a string
    password: 123456         | spec.password must be a string
    passwordSecret: hunter2  | spec.passwordSecret must be a map
    nodeSelectors: b         | spec.nodeSelectors "b" must be a list
    nodeSelectors: [b]       | spec.nodeSelectors[0] "b" must be a map of fields
    nodeSelectors: [{matchLabels: b}] | spec.nodeSelectors[0].matchLabels "b" must be a map of strings
    localASN: 99999999999999999999 | spec.localASN "99999999999999999999" must be an integer
    bfdProfile: fast         | spec.bfdProfile "fast" is not a valid BFDProfile
    vrf: longer-than-linux-takes | spec.vrf "longer-than-linux-takes" is not a valid network device name
    """)
    void anInvalidPeerKeepsItsLastValidVersionUntilItIsDeleted(String field, String problem) {
        peer("a", 1, "holdTime: 9s");
        Peer good = effective().peers().getFirst();
        peer("a", 1, field);
        peer("b", 2, "");
        List<Peer> peers = effective("BGPPeer a: " + problem).peers();
        assertEquals(List.of("a", "b"), peers.stream().map(Peer::name).toList());
        assertEquals(good, peers.getFirst());
        cluster.delete("BGPPeer a");
        assertEquals(List.of(peers.getLast()), effective().peers());
    }

    @Test
    void aMissingSecretAffectsOnlyTheSelectedNodes() {
        peer("a", 1, "passwordSecret: {name: key}, nodeSelectors: [{matchLabels: {rack: b}}]");
        assertEquals(BgpConfig.EMPTY, effective());
        cluster.nodeLabels.put("rack", "b");
        assertEquals(BgpConfig.EMPTY, effective("BGPPeer a: spec.passwordSecret.name \"key\" is not a Secret"));
        cluster.secrets.put("key", new BgpObjects.PasswordSecret("kubernetes.io/basic-auth", Optional.of("hunter2")));
        assertEquals("hunter2", effective().peers().getFirst().transport().password());
    }

    @Test
    void anInvalidProfileKeepsItsLastValidVersion() {
        peer("a", 1, "bfdProfile: fast");
        cluster.apply(BFDProfile.class, "fast", "{receiveInterval: 50}");
        BgpConfig good = effective();
        cluster.apply(BFDProfile.class, "fast", "{receiveInterval: 5}");
        assertEquals(good, effective("BFDProfile fast: spec.receiveInterval \"5\" is out of range"));
    }

    @Test
    void aPeerDoesNotTakeTheConnectionOfAnother() {
        peer("a", 1, "");
        peer("b", 2, "");
        BgpConfig good = effective();
        peer("a", 2, "");
        assertEquals(good, effective("BGPPeer a: spec.peerAddress \"192.0.2.2\" is also the router of BGPPeer b"));
    }

    @Test
    void conflictingAdvertisementsBothStayInEffect() {
        cluster.apply(BGPAdvertisement.class, "a", "{localPref: 50}");
        cluster.apply(BGPAdvertisement.class, "b", "{localPref: 200}");
        assertEquals(
                2,
                effective("BGPAdvertisement b: spec.localPref \"200\" differs from 50")
                        .advertisements()
                        .size());
    }

    @Test
    void anAdvertisementThatIsEditedToExceedItsPoolKeepsItsLastValidVersion() {
        cluster.apply(BGPAdvertisement.class, "a", "{aggregationLength: 24}");
        BgpConfig good = effective();
        cluster.apply(BGPAdvertisement.class, "a", "{aggregationLength: 16}");
        assertEquals(good, effective("BGPAdvertisement a: spec.aggregationLength \"16\" would announce more"));
    }

    @Test
    void anAdvertisementWithATooLargeAggregateAndAnotherErrorIsIgnored() {
        cluster.apply(BGPAdvertisement.class, "a", "{aggregationLength: 16, communities: [unknown]}");
        assertEquals(
                BgpConfig.EMPTY,
                effective("BGPAdvertisement a: spec.aggregationLength", "BGPAdvertisement a: spec.communities"));
    }

    /** The API server drops such fields, unless a CRD without a schema is still installed. */
    @Test
    void unknownFieldsAreIgnored() {
        cluster.apply(BGPAdvertisement.class, "a", "{ipAddressPools: [main]}");
        BgpConfig plain = effective();
        cluster.apply(BGPAdvertisement.class, "a", "{ipAddressPools: [main], localpref: 100}\npeers: [tor]");
        assertEquals(plain, effective());
    }

    /** Stored format 1 has no schema, and YAML reads some unquoted communities as numbers. */
    @Test
    void aValueOfTheWrongTypeDoesNotAffectTheOtherNames() {
        cluster.apply(
                Community.class, "names", "{communities: [{name: bad, value: 100}, {name: good, value: '64500:666'}]}");
        cluster.apply(BGPAdvertisement.class, "a", "{communities: [good]}");
        assertEquals(
                "[64500:666]",
                effective("Community names: spec.communities[0].value")
                        .advertisements()
                        .getFirst()
                        .communities()
                        .toString());
    }

    @Test
    void aDefinedNameWinsOverAWellKnownOne() {
        cluster.apply(Community.class, "names", "{communities: [{name: blackhole, value: '64500:666'}]}");
        cluster.apply(BGPAdvertisement.class, "a", "{communities: ['large:1:2:3', no-export, blackhole]}");
        assertEquals(
                "[64500:666, 65535:65281, large:1:2:3]",
                effective().advertisements().getFirst().communities().toString());
    }

    @Test
    void aMalformedStatusIsReadLeniently() {
        ServiceBGPStatus read = ParserFixture.SERIALIZATION.unmarshal(
                "status: {node: a, serviceName: [], peers: 1}", ServiceBGPStatus.class);
        assertEquals(new ServiceBGPStatus.Status("a", "", "", List.of()), read.getStatus());
    }

    private void peer(String name, int host, String more) {
        cluster.apply(
                BGPPeer.class, name, "{myASN: 64500, peerASN: 64501, peerAddress: 192.0.2." + host + ", " + more + "}");
    }

    /** Returns the configuration after asserting that it has exactly the problems with these prefixes. */
    private BgpConfig effective(String... problems) {
        ParsedBgp parsed = cluster.parse();
        assertEquals(problems.length, parsed.problems().size(), parsed::toString);
        for (int i = 0; i < problems.length; i++) {
            assertTrue(parsed.problems().get(i).toString().startsWith(problems[i]), parsed::toString);
        }
        return parsed.config();
    }
}
