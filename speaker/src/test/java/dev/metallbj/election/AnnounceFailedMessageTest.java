package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnnounceFailedMessageTest {
    private static final ServiceView WEB = new ServiceView(
            "default",
            "web",
            Map.of(),
            TrafficPolicy.CLUSTER,
            false,
            List.of(IpAddress.parse("198.51.100.7")),
            new Endpoints(true, Set.of()));

    @Test
    void everyRuleIsNamedWithItsNodes() {
        assertEquals(
                "no node can announce LB IP \"198.51.100.7\": no live speaker: a, b; label"
                        + " node.kubernetes.io/exclude-from-external-load-balancers: c (to use them anyway, remove the label"
                        + " or start the speakers with --ignore-exclude-lb); not selected by any L2Advertisement for the"
                        + " service: d, e, f, g, h and 17 more (label a node, or change spec.nodeSelectors)",
                text(
                        new Excluded(Exclusion.NO_LIVE_SPEAKER, List.of("a", "b")),
                        new Excluded(Exclusion.EXCLUDED_BY_LABEL, List.of("c")),
                        new Excluded(
                                Exclusion.NOT_SELECTED,
                                List.of(
                                        "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n", "o", "p", "q", "r", "s",
                                        "t", "u", "v", "w", "x", "y"))));
        assertEquals("no node can announce LB IP \"198.51.100.7\": the cluster has no nodes", text());
    }

    @Test
    void longNodeListsAreShortenedToFitAnEvent() {
        for (int length : List.of(1, 20, 63, 100, 253)) {
            List<String> nodes = IntStream.range(0, 1000)
                    .mapToObj(i -> "n".repeat(length) + i)
                    .toList();
            List<Excluded> all = new ArrayList<>();
            for (Exclusion rule : Exclusion.values()) {
                all.add(new Excluded(rule, nodes));
                String text = text(all.toArray(Excluded[]::new));
                assertTrue(text.length() <= AnnounceFailedMessage.MAX_LENGTH, () -> text.length() + ": " + text);
                all.forEach(one -> assertTrue(text.contains(one.rule().toString()), text));
                assertTrue(text.contains("and 995 more") || length > 1, text);
            }
        }
    }

    @Test
    void otherReasonsSuggestAFix() {
        Optional<Placement> placed = Optional.of(new Placement("main", List.of()));
        String none =
                AnnounceFailedMessage.of(WEB, placed, new Unannounced(Reason.NO_MATCHING_ADVERTISEMENT, List.of()));
        assertEquals(
                "no advertisement covers LB IP \"198.51.100.7\" of pool \"main\": add the pool to spec.ipAddressPools"
                        + " of an L2Advertisement or a BGPAdvertisement, or create one that selects it; BGP also needs"
                        + " a BGPPeer",
                none);
        String shared = AnnounceFailedMessage.of(
                WEB, placed, new Unannounced(Reason.SHARED_IP_WITH_SERVICE_SELECTOR, List.of()));
        assertTrue(shared.contains("allow-shared-ip") && shared.contains("serviceSelectors"), shared);
    }

    @Test
    void wrongInterfaceNamesTheAdvertisementTheInterfaceAndTheFix() throws InvalidTextException {
        assertEquals(
                "no node can announce LB IP \"198.51.100.7\": none of the allowed interfaces is up: n1, n2"
                        + " (L2Advertisement \"big\" allows only interface ens192 or ens224: create the interface or"
                        + " bring it up, or change spec.interfaces)",
                text(
                        excluding(Exclusion.NO_INTERFACE),
                        advertisement("big", List.of(), List.of("ens192", "ens224"), List.of()),
                        advertisement("for-other-services", List.of(), List.of("eth0"), selector("app", "db"))));
    }

    @Test
    void selectorsThatMatchNothingAreQuoted() throws InvalidTextException {
        assertEquals(
                "no node can announce LB IP \"198.51.100.7\": not selected by any L2Advertisement for the service: n1,"
                        + " n2 (L2Advertisement \"edge\" selects only nodes with \"rack=7\": label a node, or change"
                        + " spec.nodeSelectors)",
                text(
                        excluding(Exclusion.NOT_SELECTED),
                        advertisement("edge", selector("rack", "7"), List.of(), List.of())));
        assertEquals(
                "no L2Advertisement covers LB IP \"198.51.100.7\" of pool \"main\" for this service: L2Advertisement"
                        + " \"db\" selects only services with \"app=db\": label the service, or change"
                        + " spec.serviceSelectors",
                text(
                        new Unannounced(Reason.NO_MATCHING_ADVERTISEMENT, List.of()),
                        advertisement("db", List.of(), List.of(), selector("app", "db"))));
    }

    @Test
    void aServiceThatSharesItsIpIsNotAdvisedToMatchASelector() throws InvalidTextException {
        var sharing =
                new ServiceView("default", "web", Map.of(), TrafficPolicy.CLUSTER, true, WEB.ips(), WEB.endpoints());
        var placement =
                new Placement("main", List.of(advertisement("db", List.of(), List.of(), selector("app", "db"))));
        String text = AnnounceFailedMessage.of(
                sharing, Optional.of(placement), new Unannounced(Reason.NO_MATCHING_ADVERTISEMENT, List.of()));
        assertTrue(text.contains("\"app=db\": remove spec.serviceSelectors, which cannot select"), text);
    }

    @Test
    void longAdvertisementsAreShortenedToFitAnEvent() throws InvalidTextException {
        for (int length : List.of(1, 63, 253, 5_000)) {
            Layer2Advertisement[] advertisements = new Layer2Advertisement[50];
            List<LabelSelector> selector = selector("k".repeat(63), "v".repeat(63));
            Arrays.fill(
                    advertisements, advertisement("a".repeat(253), selector, List.of("e".repeat(length)), selector));
            for (Unannounced decision : List.of(
                    excluding(Exclusion.values()),
                    new Unannounced(Reason.NO_MATCHING_ADVERTISEMENT, List.of()),
                    new Unannounced(Reason.SHARED_IP_WITH_SERVICE_SELECTOR, List.of()))) {
                String text = text(decision, advertisements);
                assertTrue(text.length() <= AnnounceFailedMessage.MAX_LENGTH && text.contains(" spec."), text);
            }
        }
    }

    private static Unannounced excluding(Exclusion... rules) {
        return new Unannounced(
                Reason.NO_CANDIDATE,
                Arrays.stream(rules)
                        .map(rule -> new Excluded(rule, List.of("n1", "n2")))
                        .toList());
    }

    private static List<LabelSelector> selector(String key, String value) throws InvalidTextException {
        return List.of(new LabelSelector(List.of(LabelSelector.Requirement.ofLabel(key, value))));
    }

    private static Layer2Advertisement advertisement(
            String name, List<LabelSelector> nodes, List<String> interfaces, List<LabelSelector> services) {
        return new Layer2Advertisement(name, List.of(), List.of(), nodes, interfaces, services, List.of());
    }

    private static String text(Unannounced decision, Layer2Advertisement... advertisements) {
        return AnnounceFailedMessage.of(WEB, Optional.of(new Placement("main", List.of(advertisements))), decision);
    }

    private static String text(Excluded... excluded) {
        return AnnounceFailedMessage.of(
                WEB, Optional.empty(), new Unannounced(Reason.NO_CANDIDATE, Arrays.asList(excluded)));
    }
}
