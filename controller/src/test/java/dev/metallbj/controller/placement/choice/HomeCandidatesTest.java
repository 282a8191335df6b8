package dev.metallbj.controller.placement.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.election.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HomeCandidatesTest {
    private static final Map<String, String> NO_LABELS = Map.of();

    private final Map<String, NodeFacts> nodes = new HashMap<>();
    private Set<String> speaking = Set.of("a", "b", "c");

    @BeforeEach
    void threeNodes() throws Exception {
        for (String name : List.of("a", "b", "c")) {
            nodes.put(name, new NodeFacts(name, Map.of("name", name), true));
        }
    }

    @Test
    void everyNodeWithASpeakerIsACandidate() throws Exception {
        assertEquals(Set.of("a", "b", "c"), of(NO_LABELS, advertisement(List.of(), List.of(), List.of())));
        speaking = Set.of("a", "gone");
        assertEquals(Set.of("a"), of(NO_LABELS, advertisement(List.of(), List.of(), List.of())));
        assertEquals(Set.of(), of(NO_LABELS));
    }

    @Test
    void aCordonedOrNotReadyNodeIsNoCandidate() throws Exception {
        nodes.put("b", new NodeFacts("b", NO_LABELS, false));
        assertEquals(Set.of("a", "c"), of(NO_LABELS, advertisement(List.of(), List.of(), List.of())));
    }

    @Test
    void aNodeWithTheExclusionLabelIsALastResort() throws Exception {
        Layer2Advertisement prefersB =
                advertisement(List.of(), List.of(), List.of(new Layer2Advertisement.PreferredNodes(100, named("b"))));
        nodes.put("b", new NodeFacts("b", Map.of("name", "b", NodeView.EXCLUDE_LABEL, ""), true));
        assertEquals(Set.of("a", "c"), of(NO_LABELS, prefersB));
        speaking = Set.of("b");
        assertEquals(Set.of("b"), of(NO_LABELS, prefersB), "the speakers may be configured to ignore that label");
    }

    @Test
    void advertisementsSelectAndPrefer() throws Exception {
        Layer2Advertisement notC = advertisement(List.of(named("a"), named("b")), List.of(), List.of());
        assertEquals(Set.of("a", "b"), of(NO_LABELS, notC));
        Layer2Advertisement prefersB = advertisement(
                List.of(named("a"), named("b")),
                List.of(),
                List.of(
                        new Layer2Advertisement.PreferredNodes(1, named("a")),
                        new Layer2Advertisement.PreferredNodes(2, named("b")),
                        new Layer2Advertisement.PreferredNodes(100, named("c"))));
        assertEquals(Set.of("b"), of(NO_LABELS, prefersB));
        nodes.put("b", new NodeFacts("b", NO_LABELS, false));
        assertEquals(Set.of("a"), of(NO_LABELS, prefersB));
    }

    @Test
    void onlyAdvertisementsThatSelectTheServiceApply() throws Exception {
        Layer2Advertisement forShop = advertisement(List.of(named("a")), List.of(label("app", "shop")), List.of());
        Layer2Advertisement forAll = advertisement(List.of(named("b")), List.of(), List.of());
        assertEquals(Set.of("a", "b"), of(Map.of("app", "shop"), forShop, forAll));
        assertEquals(Set.of("b"), of(Map.of("app", "web"), forShop, forAll));
        assertEquals(Set.of(), of(Map.of("app", "web"), forShop));
    }

    private Set<String> of(Map<String, String> labels, Layer2Advertisement... advertisements) throws Exception {
        Pool pool = new Pool(
                "green", NO_LABELS, List.of(AddressEntry.parse("192.0.2.0/24")), true, false, Optional.empty());
        HomeCandidates candidates =
                new HomeCandidates(List.of(pool), new Announcers(nodes, speaking, List.of(advertisements)));
        assertEquals(candidates.of("green", labels), candidates.of("green", labels));
        assertEquals(List.of(), candidates.of("blue", labels));
        return new TreeSet<>(candidates.of("green", labels));
    }

    private static Layer2Advertisement advertisement(
            List<LabelSelector> nodes,
            List<LabelSelector> services,
            List<Layer2Advertisement.PreferredNodes> preferred) {
        return new Layer2Advertisement("one", List.of("green"), List.of(), nodes, List.of(), services, preferred);
    }

    private static LabelSelector named(String node) throws Exception {
        return label("name", node);
    }

    private static LabelSelector label(String key, String value) throws Exception {
        return new LabelSelector(List.of(LabelSelector.Requirement.ofLabel(key, value)));
    }
}
