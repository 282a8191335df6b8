package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.metallbj.config.Config;
import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.EndpointView.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins complete election results, which must equal those of a MetalLB speaker in the same cluster. */
final class ElectionResultsTest {
    private static final List<String> NODES = List.of("alpha", "bravo", "charlie", "delta", "echo");
    private static final Config CONFIG = new Config(
            List.of(pool("lan", "203.0.113.40", "2001:db8::a:0:0:1"), pool("other", "2001:db8::2")),
            List.of(new Layer2Advertisement("all", List.of(), List.of(), List.of(), List.of(), List.of(), List.of())));

    /** To reproduce a ranking, sort the nodes by the output of {@code printf 'NODE#IP' | sha256sum}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            203.0.113.40                    | echo delta charlie bravo alpha
            2001:db8::a:0:0:1               | echo delta bravo charlie alpha
            2001:0DB8:0:0:000A:0:0:1        | echo delta bravo charlie alpha
            203.0.113.40 2001:db8::a:0:0:1  | echo delta charlie bravo alpha
            2001:db8::a:0:0:1 203.0.113.40  | echo delta bravo charlie alpha
            """)
    void theCanonicalTextOfTheFirstIpDecidesTheRanking(String ips, String ranking) {
        Decision.Announce announce = assertInstanceOf(Decision.Announce.class, decide(ips));
        assertEquals(ranking, String.join(" ", announce.ranking()));
        assertEquals("lan", announce.pool());
    }

    @ParameterizedTest
    @ValueSource(strings = {"203.0.113.41", "203.0.113.40 2001:db8::3", "203.0.113.40 2001:db8::2"})
    void allIpsMustBeInOnePool(String ips) {
        assertEquals(new Decision.Unannounced(Reason.IP_NOT_ALLOWED, List.of()), decide(ips));
    }

    @Test
    void preferencesOfEqualAdvertisementsAddUp() throws InvalidTextException {
        List<Layer2Advertisement> advertisements = List.of(
                preferring("one", "alpha", 30), preferring("two", "alpha", 30), preferring("three", "bravo", 50));
        Decision decision = decide(new Config(CONFIG.pools(), advertisements), "203.0.113.40");
        assertEquals(
                List.of("alpha", "bravo", "echo", "delta", "charlie"),
                assertInstanceOf(Decision.Announce.class, decision).ranking());
    }

    @Test
    void reasonsAreLoggedWithTheNamesThatMetalLbUses() {
        assertEquals("ipNotAllowed", Reason.IP_NOT_ALLOWED.toString());
        assertEquals("noMatchingAdvertisement", Reason.NO_MATCHING_ADVERTISEMENT.toString());
        assertEquals("sharedIPWithServiceSelector", Reason.SHARED_IP_WITH_SERVICE_SELECTOR.toString());
    }

    @Test
    void aTerminatingEndpointServesButIsNotReady() {
        EndpointView terminating = new EndpointView(Optional.of("alpha"), Condition.FALSE, Condition.TRUE);
        assertEquals(new Endpoints(true, Set.of("alpha"), Set.of()), Endpoints.of(List.of(terminating)));
    }

    private static Layer2Advertisement preferring(String name, String node, int weight) throws InvalidTextException {
        LabelSelector selector = new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("host", node)));
        return new Layer2Advertisement(
                name,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new Layer2Advertisement.PreferredNodes(weight, selector)));
    }

    private static Decision decide(String ips) {
        return decide(CONFIG, ips);
    }

    private static Decision decide(Config config, String ips) {
        ServiceView service = new ServiceView(
                "shop",
                "web",
                Map.of(),
                ServiceView.TrafficPolicy.CLUSTER,
                false,
                Stream.of(ips.split(" ")).map(IpAddress::parse).toList(),
                new Endpoints(true, Set.of()));
        List<NodeView> nodes = NODES.stream()
                .map(name -> new NodeView(name, Map.of("host", name), false, false))
                .toList();
        NodeSnapshot snapshot = new NodeSnapshot(nodes, Members.EVERY_NODE, false, RuleSet.CLASSIC);
        return Election.decide(service, config, snapshot, NodeOrder.of(service.rankingIp(), NODES));
    }

    private static Pool pool(String name, String... ips) {
        List<IpRange> ranges = Stream.of(ips)
                .map(IpAddress::parse)
                .map(ip -> new IpRange(ip, ip))
                .toList();
        return new Pool(name, Map.of(), ranges, true, false, Optional.empty());
    }
}
