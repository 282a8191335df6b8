package dev.metallbj.controller.status.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.controller.status.model.NodeHealth;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.status.snapshot.DataGap;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.controller.status.snapshot.SpeakerReport;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Exclusion;
import dev.metallbj.election.NodeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the election for a Service, and names the object and value at fault if no node is eligible. Not thread-safe. */
final class Layer2Causes {
    /** The inputs that decide whether any node is eligible. They are equal for thousands of Services. */
    private record Inputs(
            String pool,
            List<L2Advertisement> advertisements,
            boolean isLocal,
            boolean sharesIp,
            @Nullable Endpoints endpoints,
            List<String> nodeAddresses) {}

    private final CheckContext context;
    private final ClusterSnapshot snapshot;
    private final Set<String> nodeAddresses;
    private final Map<Inputs, Optional<Cause>> known = new HashMap<>();

    Layer2Causes(CheckContext context) {
        this.context = context;
        snapshot = context.snapshot;
        nodeAddresses = snapshot.nodes().values().stream()
                .flatMap(node -> node.addresses().stream())
                .map(IpAddress::toString)
                .collect(Collectors.toSet());
    }

    /** Returns empty if a node is eligible, or will be when its speaker has restarted. */
    Optional<Cause> find(ServiceInfo service) {
        Inputs inputs = new Inputs(
                service.pool(),
                context.election.advertisements(service),
                service.isLocal(),
                service.sharesIp(),
                snapshot.endpoints().get(service.key()),
                service.addresses().stream().filter(nodeAddresses::contains).toList());
        return known.computeIfAbsent(
                inputs,
                _ -> context.election.decideAlone(service) instanceof Decision.Nobody outcome
                        ? explain(service, inputs, outcome)
                        : Optional.empty());
    }

    private Optional<Cause> explain(ServiceInfo service, Inputs inputs, Decision.Nobody outcome) {
        ObjectName pool = ObjectName.pool(inputs.pool);
        return switch (outcome.reason()) {
            case NO_ENDPOINTS -> Optional.empty();
            case IP_NOT_ALLOWED ->
                Optional.of(Cause.error(
                                ProblemCode.NO_ELIGIBLE_NODE,
                                ObjectName.CLUSTER,
                                "no IPAddressPool contains the IP",
                                "add the IP to a pool")
                        .groupedBy("no-pool"));
            case NO_MATCHING_ADVERTISEMENT ->
                snapshot.onDemand().knows(DataGap.Topic.BGP)
                        ? Optional.of(ConfigurationChecks.noAdvertisement(snapshot, inputs.pool))
                        : Optional.empty();
            case SHARED_IP_WITH_SERVICE_SELECTOR ->
                Optional.of(Cause.error(
                                ProblemCode.NO_ELIGIBLE_NODE,
                                pool,
                                "metallb.io/allow-shared-ip cannot be combined with the serviceSelectors of "
                                        + names(inputs.advertisements),
                                "remove spec.serviceSelectors, or give the Service its own IP")
                        .groupedBy(inputs.pool + "/shared-ip"));
            case NO_CANDIDATE -> noCandidate(service, inputs, outcome.excluded());
        };
    }

    private Optional<Cause> noCandidate(ServiceInfo service, Inputs inputs, List<Decision.Excluded> excluded) {
        Set<String> selected = new TreeSet<>();
        for (NodeInfo node : snapshot.nodes().values()) {
            if (inputs.advertisements.stream()
                    .anyMatch(advertisement ->
                            advertisement.selectsNode(node.view().labels()))) {
                selected.add(node.name());
            }
        }
        if (selected.isEmpty()) {
            return Optional.of(noNode(
                    inputs.pool,
                    names(inputs.advertisements),
                    inputs.advertisements.stream()
                            .flatMap(advertisement -> advertisement.nodeSelectors().stream())
                            .toList()));
        }
        // Only the nodes on which the user expects the announcement explain the fault.
        Set<String> expected = inputs.isLocal && inputs.endpoints != null ? inputs.endpoints.servingNodes() : selected;
        TreeMap<Exclusion, List<String>> byRule = new TreeMap<>();
        for (Decision.Excluded group : excluded) {
            group.nodes().stream()
                    .filter(expected::contains)
                    .forEach(node -> byRule.computeIfAbsent(group.rule(), _ -> new ArrayList<>())
                            .add(node));
        }
        for (String node : byRule.getOrDefault(Exclusion.NO_LIVE_SPEAKER, List.of())) {
            NodeHealth.State state = context.nodes.state(node);
            boolean isBetweenPods =
                    state == NodeHealth.State.NO_SPEAKER && byRule.size() == 1 && !context.hasPersisted(node);
            if (state == NodeHealth.State.RESTARTING || isBetweenPods) {
                return Optional.empty();
            }
        }
        Exclusion last = byRule.isEmpty() ? Exclusion.NO_LOCAL_ENDPOINT : byRule.lastKey();
        if (last == Exclusion.NO_INTERFACE) {
            return Optional.of(noInterface(inputs, byRule.lastEntry().getValue()));
        }
        if (service.isLocal() && inputs.endpoints != null) {
            return Optional.of(noLocalEndpoint(byRule, inputs));
        }
        return Optional.of(Cause.error(
                last == Exclusion.EXCLUDED_BY_LABEL ? ProblemCode.EXCLUDED : ProblemCode.NO_ELIGIBLE_NODE,
                ObjectName.pool(inputs.pool),
                "no node of " + names(inputs.advertisements) + " is eligible: " + describe(byRule, inputs),
                remedy(last)));
    }

    private Cause noLocalEndpoint(TreeMap<Exclusion, List<String>> byRule, Inputs inputs) {
        List<String> nodes =
                byRule.values().stream().flatMap(List::stream).sorted().toList();
        String where = nodes.isEmpty()
                ? "no ready endpoint is on a known node"
                : nodes.size() == 1
                        ? "the only node with a ready Pod is " + nodes.getFirst() + ", which "
                                + predicate(byRule.firstKey(), nodes, inputs)
                        : "no node with a ready Pod is eligible: " + describe(byRule, inputs);
        return Cause.error(
                        ProblemCode.NO_LOCAL_ENDPOINT,
                        nodes.size() == 1 ? ObjectName.node(nodes.getFirst()) : ObjectName.CLUSTER,
                        "externalTrafficPolicy is Local and " + where,
                        "run a Pod on another node" + (byRule.isEmpty() ? "" : ", or " + remedy(byRule.lastKey())))
                .withValue(String.join(",", nodes))
                .groupedBy(byRule.keySet().stream()
                        .map(Exclusion::name)
                        .collect(Collectors.joining("+"))
                        .toLowerCase(Locale.ROOT));
    }

    private Cause noInterface(Inputs inputs, List<String> nodes) {
        List<String> allowed = inputs.advertisements.stream()
                .flatMap(advertisement -> advertisement.interfaces().stream())
                .distinct()
                .sorted()
                .toList();
        Map<String, List<String>> byInterfaces = new TreeMap<>();
        boolean exists = false;
        for (String node : nodes) {
            List<SpeakerReport.Link> links = snapshot.links(node);
            exists |= links.stream().map(SpeakerReport.Link::name).anyMatch(allowed::contains);
            String present = Phrases.list(links.stream()
                    .map(link -> link.name() + (link.up() ? "" : " down"))
                    .toList());
            byInterfaces
                    .computeIfAbsent(present.isEmpty() ? "none" : present, _ -> new ArrayList<>())
                    .add(node);
        }
        String actual = byInterfaces.entrySet().stream()
                .limit(3)
                .map(entry -> Phrases.and(entry.getValue(), "has ", "have ") + entry.getKey())
                .collect(Collectors.joining("; ", " (", ")"));
        String objects = names(inputs.advertisements);
        if (allowed.isEmpty()) {
            return Cause.error(
                    ProblemCode.NO_INTERFACE,
                    ObjectName.pool(inputs.pool),
                    "no eligible node has a usable interface" + actual,
                    "check the nodes' network links");
        }
        String text = objects + (inputs.advertisements.size() == 1 ? " allows" : " allow") + " only interface"
                + (allowed.size() == 1 ? " " : "s ") + Phrases.and(allowed)
                + (exists
                        ? ", which no eligible node can use"
                        : nodes.size() == snapshot.nodes().size()
                                ? ", which no node has"
                                : ", which no eligible node has")
                + actual;
        return Cause.error(
                        ProblemCode.NO_INTERFACE,
                        new ObjectName(
                                "L2Advertisement",
                                inputs.advertisements.getFirst().name()),
                        text,
                        (exists ? "restore the link, or " : "") + "change spec.interfaces of " + objects)
                .withValue(String.join(",", allowed));
    }

    /** @param advertisements their kind and names, for the message */
    static Cause noNode(String pool, String advertisements, List<LabelSelector> selectors) {
        String value =
                selectors.stream().map(LabelSelector::toString).distinct().collect(Collectors.joining(" or "));
        return Cause.error(
                        ProblemCode.NO_NODE,
                        ObjectName.pool(pool),
                        "no node matches the nodeSelectors of " + advertisements + " (" + value + ")",
                        "change spec.nodeSelectors, or label a node: `kubectl get nodes --show-labels`")
                .withValue(value);
    }

    private String describe(Map<Exclusion, List<String>> byRule, Inputs inputs) {
        return byRule.entrySet().stream()
                .map(entry -> Phrases.and(entry.getValue()) + " " + predicate(entry.getKey(), entry.getValue(), inputs))
                .collect(Collectors.joining("; "));
    }

    /** Returns the rest of a sentence whose subject is the nodes. */
    private String predicate(Exclusion rule, List<String> nodes, Inputs inputs) {
        String is = nodes.size() == 1 ? "is " : "are ";
        String has = nodes.size() == 1 ? "has " : "have ";
        return switch (rule) {
            case NO_LIVE_SPEAKER ->
                nodes.stream().allMatch(node -> context.nodes.state(node) == NodeHealth.State.DOWN)
                        ? is + "down"
                        : has + "no live speaker";
            case EXCLUDED_BY_LABEL -> has + "the label " + NodeView.EXCLUDE_LABEL;
            case NETWORK_UNAVAILABLE -> has + "the condition NetworkUnavailable";
            case NOT_SELECTED -> is + "not selected by " + names(inputs.advertisements);
            default -> is + "excluded (" + rule + ")";
        };
    }

    private static String remedy(Exclusion rule) {
        return switch (rule) {
            case NO_LIVE_SPEAKER -> "restore the node and its speaker";
            case EXCLUDED_BY_LABEL -> "remove the label, or set the chart value speaker.ignoreExcludeLB=true";
            case NETWORK_UNAVAILABLE -> "repair the node's network plugin";
            default -> rule.remedy().isEmpty() ? "change spec.nodeSelectors of the L2Advertisement" : rule.remedy();
        };
    }

    private static String names(List<L2Advertisement> advertisements) {
        return Phrases.objects(
                "L2Advertisement",
                advertisements.stream().map(L2Advertisement::name).toList());
    }
}
