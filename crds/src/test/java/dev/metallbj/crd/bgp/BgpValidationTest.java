package dev.metallbj.crd.bgp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.IPAddressPool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which BGP resources the speaker accepts, and which field it reports when it rejects one. */
class BgpValidationTest {
    private static final String PEER = "myASN: 64496, peerASN: 64497, peerAddress: 203.0.113.1";

    private final ParserFixture cluster = new ParserFixture();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            peerASN: 2, peerAddress: 203.0.113.1                                  | myASN
            myASN: 0, peerASN: 2, peerAddress: 203.0.113.1                        | myASN
            myASN: 1, peerAddress: 203.0.113.1                                    | peerASN
            myASN: 1, peerASN: 2, dynamicASN: internal, peerAddress: 203.0.113.1  | dynamicASN
            myASN: 1, dynamicASN: any, peerAddress: 203.0.113.1                   | dynamicASN
            myASN: 1, peerASN: 1, ebgpMultiHop: true, peerAddress: 203.0.113.1    | ebgpMultiHop
            myASN: 1, peerASN: 2                                                  | peerAddress
            myASN: 1, peerASN: 2, peerAddress: router.example                     | peerAddress
            myASN: 1, peerASN: 2, peerAddress: 203.0.113.1, interface: bond0      | interface
            """)
    void aPeerNeedsOneRemoteAsnAndOneEndpoint(String spec, String field) {
        cluster.apply(BGPPeer.class, "tor", "{" + spec + "}");
        assertProblems("BGPPeer tor spec." + field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sourceAddress: 203.0.113.0/24                 | sourceAddress
            routerID: seven                               | routerID
            peerPort: 70000                               | peerPort
            holdTime: 2999ms                              | holdTime
            holdTime: 250ms                               | holdTime
            holdTime: 19h                                 | holdTime
            keepaliveTime: 900ms                          | holdTime
            holdTime: 12s, keepaliveTime: 13s             | keepaliveTime
            connectTime: 2500ms                           | connectTime
            connectTime: 0s                               | connectTime
            password: abc, passwordSecret: {name: md5}    | passwordSecret.name
            nodeSelectors: [{}, {}]                       | nodeSelectors[1]
            """)
    void invalidPeerFieldsAreRejected(String more, String field) {
        peer("tor", more);
        assertProblems("BGPPeer tor spec." + field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                 | 90    | 30
            holdTime: 3s                       | 3     | 1
            holdTime: 65535s                   | 65535 | 21845
            holdTime: 0s                       | 0     | 0
            keepaliveTime: 7s                  | 21    | 7
            holdTime: 24s, keepaliveTime: 0s   | 24    | 8
            holdTime: 24s, keepaliveTime: 24s  | 24    | 24
            """)
    void aMissingTimerIsDerivedFromTheOther(String timers, long hold, long keepalive) {
        peer("tor", timers);
        Peer.Timers parsed = assertProblems().config().peers().getFirst().timers();
        assertEquals(Duration.ofSeconds(hold), parsed.hold());
        assertEquals(Duration.ofSeconds(keepalive), parsed.keepalive());
    }

    @Test
    void dynamicInternalAndMultihopExternalPeersAreAccepted() {
        peer("far", "ebgpMultiHop: true");
        cluster.apply(BGPPeer.class, "near", "{myASN: 64496, dynamicASN: internal, interface: bond0}");
        assertEquals(
                List.of(new Peer.RemoteAsn.Exactly(64497), Peer.RemoteAsn.Dynamic.INTERNAL),
                assertProblems().config().peers().stream().map(Peer::remoteAsn).toList());
    }

    @ParameterizedTest
    @CsvSource({"sourceAddress, 2001:db8::5", "routerID, 2001:db8::5"})
    void anAddressOfTheWrongFamilyIsOnlyAWarning(String field, String value) {
        peer("tor", field + ": '" + value + "'");
        List<ConfigProblem> warnings = assertProblems().warnings();
        assertEquals(1, warnings.size());
        assertEquals("spec." + field, warnings.getFirst().field());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            holdTime: 0s, keepaliveTime: 0s               | [spec.holdTime]
            keepaliveTime: 0s                             | [spec.keepaliveTime]
            holdTime: 0s, bfdProfile: fast                | []
            disableMP: true                               | []
            disableMP: true, dualStackAddressFamily: true | [spec.disableMP]
            """)
    void aDisabledHoldTimerWithoutBfdAndAnIneffectiveDisableMpGetWarnings(String more, String fields) {
        cluster.apply(BFDProfile.class, "fast", "{}");
        peer("tor", more);
        assertEquals(
                fields,
                assertProblems().warnings().stream()
                        .map(ConfigProblem::field)
                        .toList()
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\n\n"})
    void aTrailingLineBreakIsNotPartOfAPassword(String lineBreak) {
        String longest = "x".repeat(79) + " ";
        cluster.secrets.put(
                "md5", new BgpObjects.PasswordSecret("kubernetes.io/basic-auth", Optional.of(longest + lineBreak)));
        peer("from-secret", "passwordSecret: {name: md5}");
        peer(
                "inline",
                "peerPort: 180, password: \"" + longest
                        + lineBreak.replace("\r", "\\r").replace("\n", "\\n") + "\"");
        ParsedBgp parsed = assertProblems();
        assertEquals(
                List.of(longest, longest),
                parsed.config().peers().stream()
                        .map(peer -> peer.transport().password())
                        .toList());
        assertEquals(List.of(), parsed.warnings());
    }

    @Test
    void aPasswordSecretNeedsTheBasicAuthTypeAndThePasswordKey() {
        peer("tor", "passwordSecret: {name: md5}");
        cluster.secrets.put("md5", new BgpObjects.PasswordSecret("Opaque", Optional.of("abc")));
        assertProblems("BGPPeer tor spec.passwordSecret.name");
        cluster.secrets.put("md5", new BgpObjects.PasswordSecret("kubernetes.io/basic-auth", Optional.empty()));
        assertProblems("BGPPeer tor spec.passwordSecret.name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"peerPort: 1790", "vrf: blue", "sourceAddress: 203.0.113.9"})
    void twoPeersCanShareARouterOverDifferentConnections(String difference) {
        peer("first", "");
        peer("second", difference);
        assertEquals(2, assertProblems().config().peers().size());
    }

    @Test
    void theVrfNamedDefaultIsTheSameAsNoVrf() {
        peer("first", "");
        peer("second", "vrf: default");
        assertProblems("BGPPeer second spec.peerAddress");
    }

    @Test
    void twoUnnumberedPeersNeedDifferentInterfaces() {
        cluster.apply(BGPPeer.class, "first", "{myASN: 1, peerASN: 2, interface: swp1}");
        cluster.apply(BGPPeer.class, "second", "{myASN: 1, peerASN: 2, interface: swp2}");
        assertProblems();
        cluster.apply(BGPPeer.class, "second", "{myASN: 1, peerASN: 2, interface: swp1}");
        assertProblems("BGPPeer second spec.interface");
    }

    @ParameterizedTest
    @CsvSource({
        "receiveInterval, 10, 60000",
        "transmitInterval, 10, 60000",
        "echoInterval, 10, 60000",
        "detectMultiplier, 2, 255",
        "minimumTtl, 1, 254"
    })
    void bfdProfileValuesMustBeInRange(String field, int min, int max) {
        for (int value : new int[] {min, max}) {
            cluster.apply(BFDProfile.class, "bfd", "{" + field + ": " + value + "}");
            assertProblems();
        }
        for (int value : new int[] {min - 1, max + 1}) {
            cluster.apply(BFDProfile.class, "bfd", "{" + field + ": " + value + "}");
            assertProblems("BFDProfile bfd spec." + field);
        }
    }

    @Test
    void echoModeIsRejectedOnlyForAPeerThatReceivesIpv6Routes() {
        cluster.apply(BFDProfile.class, "echo", "{echoMode: true}");
        cluster.apply(IPAddressPool.class, "six", "{addresses: ['2001:db8:6::/112']}");
        peer("tor", "bfdProfile: echo");
        advertisement("all", "ipAddressPools: [main]");
        assertProblems();
        advertisement("all", "peers: [spine]");
        assertProblems();
        advertisement("all", "");
        assertProblems("BGPPeer tor spec.bfdProfile");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aggregationLength: 33                               | aggregationLength
            aggregationLength: 23                               | aggregationLength
            aggregationLengthV6: 129                            | aggregationLengthV6
            aggregationLengthV6: 111                            | aggregationLengthV6
            aggregationLength: 28, serviceSelectors: [{}]       | aggregationLength
            asPathPrepend: 0                                    | asPathPrepend
            asPathPrepend: 11                                   | asPathPrepend
            asPathPrepend: twice                                | asPathPrepend
            ipAddressPools: [main, main]                        | ipAddressPools[1]
            ipAddressPoolSelectors: [{}, {}]                    | ipAddressPoolSelectors[1]
            nodeSelectors: [{}, {}]                             | nodeSelectors[1]
            peers: [tor, tor]                                   | peers[1]
            communities: ["1:2", "1:2"]                         | communities[1]
            communities: ["65536:1"]                            | communities[0]
            communities: ["1:2:3"]                              | communities[0]
            communities: ["large:1:2"]                          | communities[0]
            communities: ["large:1:4294967296:3"]               | communities[0]
            communities: [undefined]                            | communities[0]
            """)
    void invalidAdvertisementFieldsAreRejected(String spec, String field) {
        cluster.apply(IPAddressPool.class, "six", "{addresses: ['2001:db8:6::/112']}");
        advertisement("edge", spec);
        assertProblems("BGPAdvertisement edge spec." + field);
    }

    @Test
    void aRangeCanBeAggregatedUpToItsLargestBlock() {
        cluster.apply(IPAddressPool.class, "main", "{addresses: [198.51.100.14-198.51.100.33]}");
        advertisement("edge", "aggregationLength: 28");
        assertProblems();
        advertisement("edge", "aggregationLength: 27");
        assertProblems("BGPAdvertisement edge spec.aggregationLength");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                                                  | [dmz, main]
            ipAddressPools: [main, missing]                                                     | [main]
            ipAddressPoolSelectors: [{matchLabels: {zone: dmz}}]                                | [dmz]
            ipAddressPoolSelectors: [{matchLabels: {zone: lab}}]                                | []
            ipAddressPools: [main], ipAddressPoolSelectors: [{matchLabels: {zone: dmz}}]        | [dmz, main]
            """)
    void anAdvertisementCoversTheUnionOfNamedAndSelectedPools(String spec, String pools) {
        cluster.put(ParserFixture.SERIALIZATION.unmarshal(
                "metadata: {name: dmz, labels: {zone: dmz}}\nspec: {addresses: [192.0.2.0/25]}", IPAddressPool.class));
        advertisement("edge", spec);
        Advertisement parsed = assertProblems().config().advertisements().getFirst();
        assertEquals(pools, new TreeSet<>(parsed.pools()).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                           | localPref: 10
            ''                           | localPref: 20, aggregationLength: 30
            ''                           | localPref: 20, nodeSelectors: [{matchLabels: {rack: z}}]
            ''                           | localPref: 20, serviceSelectors: [{matchLabels: {app: web}}]
            serviceSelectors: [{}]       | localPref: 20
            peers: [tor]                 | localPref: 20, peers: [spine]
            ''                           | localPref: 20, ipAddressPools: [missing]
            ipAddressPools: [missing]    | localPref: 20
            """)
    void localPreferencesDoNotConflictUnlessTheyDifferForTheSameRoute(String first, String second) {
        advertisement("first", "localPref: 10, " + first);
        advertisement("second", second);
        assertProblems();
    }

    @Test
    void localPreferencesConflictOnACommonPeer() {
        advertisement("first", "localPref: 10, peers: [tor, spine]");
        advertisement("second", "localPref: 20, peers: [spine]");
        assertProblems("BGPAdvertisement second spec.localPref");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "asPathPrepend: 10",
                "asPathPrepend: 1, peers: [spine]",
                "aggregationLength: 30",
                "nodeSelectors: [{matchLabels: {rack: z}}]"
            })
    void prependingDoesNotConflictUnlessItDiffersForTheSameRoute(String second) {
        advertisement("first", "asPathPrepend: 10, peers: [tor]");
        advertisement("second", second);
        assertEquals(10, assertProblems().config().advertisements().getFirst().asPathPrepend());
    }

    @Test
    void eachConflictingAttributeIsReported() {
        advertisement("first", "localPref: 10, asPathPrepend: 1");
        advertisement("second", "localPref: 20, asPathPrepend: 2");
        assertProblems("BGPAdvertisement second spec.localPref", "BGPAdvertisement second spec.asPathPrepend");
    }

    @Test
    void communityAliasesNeedValidValuesAndUniqueNames() {
        cluster.apply(Community.class, "a", "{communities: [{name: gold, value: '64496:1'}]}");
        cluster.apply(Community.class, "b", "{communities: [{name: gold, value: '64496:2'}, {name: tin, value: '7'}]}");
        assertProblems("Community b spec.communities[0].name", "Community b spec.communities[1].value");
    }

    private void peer(String name, String more) {
        cluster.apply(BGPPeer.class, name, "{" + PEER + ", " + more + "}");
    }

    private void advertisement(String name, String spec) {
        cluster.apply(BGPAdvertisement.class, name, "{" + spec + "}");
    }

    /** Parses the resources and expects exactly these problems, each given as kind, name and field. */
    private ParsedBgp assertProblems(String... expected) {
        ParsedBgp parsed = cluster.parse();
        assertEquals(
                List.of(expected),
                parsed.problems().stream()
                        .map(problem -> problem.object() + " " + problem.field())
                        .toList(),
                parsed.problems()::toString);
        return parsed;
    }
}
