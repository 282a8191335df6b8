package dev.metallbj.controller.diagnosis.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo.NodeChange;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.BgpObjects;
import dev.metallbj.crd.bgp.BgpParser;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.NodeReport;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Reads objects that old builds stored, by commit. docs/development/releasing.md lists the formats. */
class RecordedObjectsTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final JsonNode RECORDED =
            YAML.unmarshal(RecordedObjectsTest.class.getResourceAsStream("recorded-objects.yaml"), JsonNode.class);

    @Test
    void formatFourHasTheVersionLinksAndMoves() {
        assertEquals(
                new NodeReport("0.1.0", List.of(new NodeReport.Link("eth0", "02:00:c6:33:64:0b", true)), List.of()),
                report("f5da388b"));
        assertEquals(
                List.of(new NodeChange("", "node-b", "new", 0), new NodeChange("node-b", "node-a", "asked", 0)),
                moves("f5da388b"));
    }

    @Test
    void formatFiveHasTheBgpConfiguration() {
        var objects =
                new BgpObjects(read("f5da388b", "BGPPeer", BGPPeer.class), List.of(), List.of(), List.of(), Map.of());
        Peer peer = BgpParser.parse(objects, List.of(), Map.of(), BgpConfig.EMPTY)
                .config()
                .peers()
                .getFirst();
        var advertisement = BgpParser.readLeniently(
                read("f5da388b", "BGPAdvertisement", BGPAdvertisement.class).getFirst(), List.of());

        assertEquals("198.51.100.101:179", peer.transport().toString());
        assertEquals(64512, peer.localAsn());
        assertEquals(new Peer.RemoteAsn.Exactly(64513), peer.remoteAsn());
        assertEquals(32, advertisement.aggregationLength());
        assertEquals(0, advertisement.asPathPrepend());
    }

    @Test
    void formatFiveHasTheRoutesAndSessions() {
        var routes = ServiceIndex.ofRoutes();
        read("f5da388b", "ServiceBGPStatus", ServiceBGPStatus.class).forEach(routes::put);
        var session = read("f5da388b", "BGPSessionState", BGPSessionState.class).getFirst();

        assertEquals(
                Map.of(new ServiceKey("shop", "routed"), List.of(new Route("node-a", List.of("router")))),
                routes.all());
        assertEquals(new BGPSessionState.Status("node-a", "198.51.100.101", "", "Active", "N/A"), session.getStatus());
        assertEquals("router", session.getMetadata().getAnnotations().get(BGPSessionState.PEER_ANNOTATION));
    }

    @Test
    void formatSevenHasTheElectionSettings() {
        var networks = List.of(
                new NetworkDigest(IpFamily.IPV4, 24, 0xc6336400), new NetworkDigest(IpFamily.IPV6, 64, 0xb1a5822a));
        var eth0 = new ElectionReport.UsableInterface("eth0", Set.of(IpFamily.IPV4, IpFamily.IPV6), networks);

        assertEquals(
                new ElectionReport(
                        5,
                        false,
                        7946,
                        false,
                        true,
                        List.of(eth0),
                        Map.of(),
                        Set.of(),
                        Optional.empty(),
                        Optional.of(Duration.ofMillis(300))),
                report("01b32dc6").election().orElseThrow());
    }

    @Test
    void formatEightHasTheSubnets() {
        var subnets = Set.of(
                Cidr.containing(IpAddress.parse("198.51.100.0"), 24),
                Cidr.containing(IpAddress.parse("2001:db8:51::"), 64));

        assertEquals(Map.of("eth0", subnets), report("b59c54a6").subnets().byInterface());
    }

    @Test
    void formatNineHasTheAsPathPrepend() {
        var stored =
                read("b59c54a6", "BGPAdvertisement", BGPAdvertisement.class).getFirst();

        assertEquals(3, BgpParser.readLeniently(stored, List.of()).asPathPrepend());
    }

    @Test
    void formatTenHasTheOutage() {
        assertEquals(
                List.of(new NodeChange("node-b", "", "rules", 3016), new NodeChange("", "node-b", "rules", 3143)),
                moves("b59c54a6"));
    }

    @Test
    void formatElevenHasTheDefaultGateways() {
        NodeReport report = report("e288d439");

        assertEquals(Set.of(IpAddress.parse("198.51.100.254"), IpAddress.parse("2001:db8:51::fe")), report.gateways());
        assertEquals(List.of(), report.problems());
    }

    private static NodeReport report(String commit) {
        return NodeReport.of(read(commit, "ConfigurationState", ConfigurationState.class)
                .getFirst()
                .getStatus());
    }

    private static List<NodeChange> moves(String commit) {
        return read(commit, "Event", SlimEvent.class).stream()
                .map(event -> event.info().move().orElseThrow())
                .toList();
    }

    private static <T> List<T> read(String commit, String kind, Class<T> type) {
        return RECORDED.path(commit)
                .valueStream()
                .filter(object -> object.path("kind").asText().equals(kind))
                .map(object -> YAML.convertValue(object, type))
                .toList();
    }
}
