package dev.metallbj.controller.doctor;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.seen.Installation;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenPool;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.controller.overview.seen.SeenState.SeenProblem;
import dev.metallbj.election.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A sound cluster of three nodes, to be made ill. */
final class Ward {
    static final Instant NOW = Instant.parse("2026-01-01T10:00:00Z");
    private static final Instant LONG_AGO = NOW.minus(Duration.ofHours(5));

    final Map<String, SeenNode> nodes = new TreeMap<>();
    final Map<String, SeenSpeaker> speakers = new TreeMap<>();
    final Map<String, SeenState> states = new TreeMap<>();
    final Map<ServiceKey, List<SeenAnnouncement>> announcements = new HashMap<>();
    final List<String> problems = new ArrayList<>();
    Map<String, String> namespaceLabels = Map.of("pod-security.kubernetes.io/enforce", "privileged");
    List<Pool> pools = List.of(pool("home", "192.0.2.100", "192.0.2.110"));
    List<L2Advertisement> advertisements = List.of(advertisement("all", List.of(), List.of()));
    Examination examination = Examination.NOTHING;

    Ward() {
        for (int i = 1; i <= 3; i++) {
            String name = "node-" + i;
            node(name, "192.0.2." + i, Map.of());
            speaker(name, true, LONG_AGO, "");
            state(name, "1.0.0");
        }
    }

    static Pool pool(String name, String first, String last) {
        IpRange range = new IpRange(IpAddress.parse(first), IpAddress.parse(last));
        return new Pool(name, Map.of(), List.of(range), true, false, Optional.empty());
    }

    static L2Advertisement advertisement(String name, List<String> pools, List<LabelSelector> nodes) {
        return new L2Advertisement(name, pools, List.of(), nodes, List.of(), List.of(), List.of());
    }

    void node(String name, String address, Map<String, String> labels) {
        List<IpAddress> addresses = List.of(IpAddress.parse(address));
        nodes.put(name, new SeenNode(new NodeView(name, labels, false, false, addresses), true, addresses));
    }

    void turnOff(String node) {
        nodes.computeIfPresent(node, (_, known) -> new SeenNode(known.view(), false, known.addresses()));
    }

    void speaker(String node, boolean isReady, Instant since, String problem) {
        speakers.put(node, new SeenSpeaker("speaker-" + node, node, "v1", isReady, problem, since));
    }

    void state(String node, String version, SeenProblem... found) {
        states.put(
                node,
                new SeenState(
                        "speaker-" + node, node, Optional.of(true), "", List.of(), version, List.of(), List.of(found)));
    }

    List<Finding> findings() {
        Observed seen = new Observed(
                NOW,
                new Installation("1.0.0", "metallb-system", namespaceLabels, problems),
                nodes,
                speakers,
                new Config(pools, advertisements),
                Map.of("home", new SeenPool(1, 10, 0, 0)),
                Map.of(),
                announcements,
                states,
                List.of(),
                Map.of(),
                List.of(),
                SeenBgp.NONE);
        return new Doctor(() -> examination).findings(seen);
    }

    /** Each as {@code level id}. */
    List<String> ids() {
        return findings().stream().map(one -> one.level() + " " + one.id()).toList();
    }
}
