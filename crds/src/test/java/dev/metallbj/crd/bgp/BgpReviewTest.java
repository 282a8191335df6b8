package dev.metallbj.crd.bgp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.Pool;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which conflicts with stored BGP resources make the webhook reject a new one. */
class BgpReviewTest {
    private static final String PEER = "myASN: 64496, peerASN: 64497, peerAddress: 203.0.113.1";
    private static final List<Map<String, String>> NODES = List.of(Map.of("rack", "a"), Map.of("rack", "b"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            holdTime: 30s     | [spec.peerAddress]
            vrf: blue         | []
            holdTime: 1s      | []
            """)
    void aPeerConflictsWithAValidPeerOnTheSameConnection(String stored, String fields) {
        BgpReview review = BgpReview.of(
                resource(BGPPeer.class, "new", PEER), List.of(resource(BGPPeer.class, "stored", PEER + ", " + stored)));
        assertEquals(fields, fields(review));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localPref: 20                                               | [spec.localPref]
            localPref: 20, nodeSelectors: [{matchLabels: {rack: b}}]    | [spec.localPref]
            localPref: 20, nodeSelectors: [{matchLabels: {rack: z}}]    | []
            localPref: 10                                               | []
            localPref: 20, peers: [tor, tor]                            | []
            """)
    void anAdvertisementConflictsWithAValidOneOnACommonNode(String stored, String fields) {
        List<Pool> pools = assertInstanceOf(
                        ParsedConfig.Valid.class,
                        ConfigParser.parse(
                                List.of(resource(IPAddressPool.class, "main", "addresses: [192.0.2.0/26]")), List.of()))
                .config()
                .pools();
        BgpReview review = BgpReview.of(
                resource(BGPAdvertisement.class, "new", "localPref: 10"),
                List.of(resource(BGPAdvertisement.class, "stored", stored)),
                pools,
                List.of());
        assertEquals(fields, fields(review));
    }

    @Test
    void aCommunityCannotRedefineAStoredAlias() {
        String spec = "communities: [{name: gold, value: '64496:1'}]";
        BgpReview review = BgpReview.of(
                resource(Community.class, "new", spec), List.of(resource(Community.class, "stored", spec)));
        assertEquals("[spec.communities[0].name]", fields(review));
    }

    private static String fields(BgpReview review) {
        return review.problemsOn(NODES).stream()
                .map(ConfigProblem::field)
                .toList()
                .toString();
    }

    private static <T> T resource(Class<T> kind, String name, String spec) {
        return ParserFixture.SERIALIZATION.unmarshal("metadata: {name: " + name + "}\nspec: {" + spec + "}", kind);
    }
}
