package dev.metallbj.controller.doctor;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.config.PoolReach;
import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenPool;
import dev.metallbj.controller.overview.seen.SeenRoute;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.election.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether pools and advertisements mean what they are meant to. */
final class PoolCheck {
    private PoolCheck() {}

    static void look(Patient patient) {
        configuration(patient);
        Config config = patient.seen().config();
        Map<String, Map<String, String>> labels = Config.labels(config.pools());
        for (L2Advertisement one : config.advertisements()) {
            missingPools(patient, PoolReach.of(one, labels));
        }
        SeenBgp bgp = patient.seen().bgp();
        for (Pool pool : config.pools()) {
            Level level = isUsed(patient.seen().pools().get(pool.name())) ? Level.ERROR : Level.WARNING;
            Map<String, List<LabelSelector>> advertisements = new TreeMap<>();
            config.advertisementsOf(pool.name())
                    .forEach(one -> advertisements.put("L2Advertisement " + one.name(), one.nodeSelectors()));
            bgp.advertisementsOf(pool.name())
                    .forEach(one -> advertisements.put("BGPAdvertisement " + one.name(), one.nodeSelectors()));
            if (advertisements.isEmpty()) {
                patient.has(
                        level,
                        "no-advertisement",
                        About.pool(pool.name()),
                        "No advertisement for pool " + pool.name(),
                        "No " + bgp.advertisementKinds() + " selects it, so nobody answers for its addresses",
                        "Create an " + bgp.advertisementKinds() + " with spec.ipAddressPools: [" + pool.name() + "]");
            } else {
                announcers(patient, pool, advertisements, level);
            }
        }
        nodesIn(patient, config);
    }

    private static boolean isUsed(@Nullable SeenPool pool) {
        return pool != null && pool.usedIpv4() + pool.usedIpv6() > 0;
    }

    /** One that cannot be used leaves the last good one in force, so that the rest of the checks is about that. */
    private static void configuration(Patient patient) {
        SeenState controller = patient.seen().states().get("");
        if (controller != null && controller.isValid().filter(valid -> !valid).isPresent()) {
            patient.has(
                    Level.ERROR,
                    "configuration",
                    About.CLUSTER,
                    "Pools or advertisements cannot be used",
                    controller.problem() + ". What was in force before holds until this is corrected",
                    "Correct the object that is named: " + patient.kubectl() + " get ipaddresspools,l2advertisements");
        }
    }

    private static void missingPools(Patient patient, PoolReach reach) {
        if (!reach.missing().isEmpty()) {
            String name = reach.advertisement().name();
            patient.has(
                    Level.WARNING,
                    "unknown-pool",
                    new About("L2Advertisement", name),
                    "L2Advertisement " + name + " names a pool that does not exist",
                    "spec.ipAddressPools has " + Words.sorted(reach.missing())
                            + ", and there is no IPAddressPool of that name in this namespace",
                    "Correct the name, or create the pool");
        }
    }

    /** Whether any node may announce the pool's addresses, as far as labels and speakers decide that. */
    private static void announcers(
            Patient patient, Pool pool, Map<String, List<LabelSelector>> nodeSelectors, Level level) {
        List<SeenNode> speaking = patient.seen().nodes().values().stream()
                .filter(node -> patient.speaker(node.name()).isPresent())
                .toList();
        List<SeenNode> selected = speaking.stream()
                .filter(node -> nodeSelectors.values().stream()
                        .anyMatch(
                                one -> LabelSelector.anyOrNone(one, node.view().labels())))
                .toList();
        if (speaking.isEmpty()) {
            return; // said of the speakers
        }
        if (selected.isEmpty()) {
            patient.has(
                    level,
                    "no-node",
                    About.pool(pool.name()),
                    "No node may announce pool " + pool.name(),
                    "The nodeSelectors of " + Words.sorted(nodeSelectors.keySet())
                            + " select no node with a ready speaker",
                    "Correct spec.nodeSelectors, or label a node so that it is selected: kubectl get nodes --show-labels");
        } else if (!patient.more().ignoresExclusion()
                && selected.stream().allMatch(PoolCheck::isExcluded)
                && !announcesFromExcluded(patient)) {
            patient.has(
                    level,
                    "excluded",
                    About.pool(pool.name()),
                    "All nodes for pool " + pool.name() + " are excluded",
                    "Node "
                            + Words.sorted(selected.stream().map(SeenNode::name).toList()) + ": label "
                            + NodeView.EXCLUDE_LABEL + " keeps load balancers away, and there is no other one",
                    "kubectl label node " + selected.getFirst().name() + " " + NodeView.EXCLUDE_LABEL
                            + "- ; or set the chart's value speaker.ignoreExcludeLB=true");
        }
    }

    private static boolean isExcluded(SeenNode node) {
        return node.view().labels().containsKey(NodeView.EXCLUDE_LABEL);
    }

    /** Then speakers are told to, whether the DaemonSet can be read or not. */
    private static boolean announcesFromExcluded(Patient patient) {
        return Stream.concat(
                        patient.seen().announcements().values().stream()
                                .flatMap(List::stream)
                                .map(SeenAnnouncement::node),
                        patient.seen().bgp().routes().values().stream()
                                .flatMap(List::stream)
                                .map(SeenRoute::node))
                .map(patient.seen().nodes()::get)
                .anyMatch(node -> node != null && isExcluded(node));
    }

    private static void nodesIn(Patient patient, Config config) {
        Map<String, List<String>> found = new TreeMap<>();
        for (SeenNode node : patient.seen().nodes().values()) {
            for (IpAddress address : node.addresses()) {
                config.poolOf(address)
                        .ifPresent(pool -> found.computeIfAbsent(pool.name(), _ -> new ArrayList<>())
                                .add(address + " of " + node.name()));
            }
        }
        found.forEach((pool, addresses) -> patient.has(
                Level.WARNING,
                "nodes-in-pool",
                About.pool(pool),
                "Pool " + pool + " contains addresses of nodes",
                "spec.addresses contains " + Words.sorted(addresses)
                        + ". They are assigned only on request or when no other is free",
                "Remove them from spec.addresses"));
    }
}
