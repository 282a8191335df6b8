package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.diagnosis.model.NodeHealth;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.ShellCommand;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the election for a Service, and names the object and value at fault if no node is eligible. Not thread-safe. */
final class Layer2Causes {
    /** The causes that follow from the configuration alone, without endpoints or statuses. */
    static final Set<ProblemCode> CONFIGURATION_CODES =
            Set.of(ProblemCode.NO_NODE, ProblemCode.EXCLUDED, ProblemCode.NO_INTERFACE);

    private static final String EXCLUSION_HINT =
            ". If the interface exists, the speakers exclude its name: see the chart value speaker.excludeInterfaces";

    /** The inputs that decide whether any node is eligible. They are equal for thousands of Services. */
    private record Inputs(
            String pool,
            List<Layer2Advertisement> advertisements,
            boolean isLocal,
            boolean sharesIp,
            @Nullable Endpoints endpoints,
            List<String> nodeAddresses) {
        String names() {
            return Phrases.l2Advertisements(advertisements);
        }

        /** Returns the object at fault. An advertisement may cover many pools, and must still be one problem. */
        ObjectName about() {
            return ObjectName.l2Advertisement(advertisements.getFirst().name());
        }

        /** Records the objects that the fix for this rule edits. */
        Cause withEdits(Exclusion rule, Cause cause) {
            return switch (rule) {
                case NOT_SELECTED -> cause.editing(advertisements);
                case ADDRESS_OF_ANOTHER_NODE -> cause.editing(ObjectName.pool(pool));
                default -> cause;
            };
        }
    }

    private final CheckContext context;
    private final ClusterSnapshot snapshot;
    private final Set<String> nodeAddresses;
    private final Map<Inputs, Optional<Cause>> cache = new HashMap<>();
    private final Map<Inputs, List<String>> eligible = new HashMap<>();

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
        return cache.computeIfAbsent(inputs(service), inputs -> explain(context.election.decideAlone(service), inputs));
    }

    /** Returns the nodes that can announce the Service, in no particular order. */
    List<String> eligibleNodes(ServiceInfo service) {
        return eligible.computeIfAbsent(
                inputs(service),
                _ -> context.election.decideAlone(service) instanceof Decision.Announce decision
                        ? decision.ranking()
                        : List.of());
    }

    private Inputs inputs(ServiceInfo service) {
        return new Inputs(
                service.pool(),
                context.election.advertisements(service),
                service.isLocal(),
                service.sharesIp(),
                snapshot.endpointsOf(service.key()),
                service.addresses().stream().filter(nodeAddresses::contains).toList());
    }

    private Optional<Cause> explain(Decision decision, Inputs inputs) {
        if (!(decision instanceof Decision.Unannounced outcome)) {
            return Optional.empty();
        }
        return switch (outcome.reason()) {
            case NO_ENDPOINTS -> Optional.empty();
            case NO_MATCHING_ADVERTISEMENT ->
                ConfigurationChecks.noAdvertisement(snapshot, inputs.pool, inputs.sharesIp);
            case NO_CANDIDATE -> noCandidate(inputs, outcome.excluded());
            case IP_NOT_ALLOWED ->
                Optional.of(
                        inputs.nodeAddresses.isEmpty()
                                ? Cause.error(ProblemCode.NO_ELIGIBLE_NODE, "no IPAddressPool contains the IP")
                                        .fix("add the IP to a pool")
                                        .editing(ObjectName.ANY_POOL)
                                : serviceLb());
            case SHARED_IP_WITH_SERVICE_SELECTOR -> {
                List<Layer2Advertisement> selective = inputs.advertisements.stream()
                        .filter(one -> !one.serviceSelectors().isEmpty())
                        .toList();
                String names = Phrases.l2Advertisements(selective);
                String text = "a shared IP cannot be announced with the serviceSelectors of " + names;
                yield Optional.of(Cause.error(ProblemCode.NO_ELIGIBLE_NODE, ObjectName.pool(inputs.pool), text)
                        .fix(
                                "change spec.serviceSelectors of " + names
                                        + " so that they do not match the Service, if another L2Advertisement announces it. Otherwise, remove those selectors, or remove the Service's annotation metallb.io/allow-shared-ip, which can change its IP")
                        .editing(selective)
                        .groupedBy(inputs.pool + "/shared-ip"));
            }
        };
    }

    private static Cause serviceLb() {
        String text =
                "the Service's status has node addresses that are in no pool, which is what k3s's ServiceLB assigns";
        return Cause.error(ProblemCode.ANOTHER_CONTROLLER, text)
                .fix("start every k3s server with --disable servicelb, or remove the other load balancer. Its Services"
                        + " then get IPs from the pools, and are no longer reachable on the nodes' addresses");
    }

    private Optional<Cause> noCandidate(Inputs inputs, List<Decision.Excluded> excluded) {
        List<List<LabelSelector>> selectors = inputs.advertisements.stream()
                .map(Layer2Advertisement::nodeSelectors)
                .toList();
        Set<String> selected = snapshot.nodes().values().stream()
                .filter(node -> node.matchesAny(selectors))
                .map(NodeInfo::name)
                .collect(Collectors.toSet());
        if (selected.isEmpty()) {
            return Optional.of(noNode(inputs.about(), inputs.names(), selectors).editing(inputs.advertisements));
        }
        // Only the nodes on which the user expects the announcement explain the fault.
        Set<String> expected = inputs.isLocal && inputs.endpoints != null ? inputs.endpoints.servingNodes() : selected;
        TreeMap<Exclusion, List<String>> byRule = new TreeMap<>();
        for (Decision.Excluded group : excluded) {
            byRule.put(
                    group.rule(),
                    group.nodes().stream().filter(expected::contains).toList());
        }
        byRule.values().removeIf(List::isEmpty);
        for (String node : byRule.getOrDefault(Exclusion.NO_LIVE_SPEAKER, List.of())) {
            NodeHealth.State state = context.nodes.state(node);
            boolean isBetweenPods =
                    state == NodeHealth.State.NO_SPEAKER && byRule.size() == 1 && !context.hasPersisted(node);
            if (context.nodes.isInTransition(node) || isBetweenPods) {
                return Optional.empty();
            }
        }
        Exclusion last = byRule.isEmpty() ? Exclusion.NO_LOCAL_ENDPOINT : byRule.lastKey();
        List<String> withoutSpeaker = byRule.getOrDefault(Exclusion.NO_LIVE_SPEAKER, List.of());
        if (last == Exclusion.NO_LIVE_SPEAKER
                && context.speakerFailures.keySet().containsAll(withoutSpeaker)) {
            return Optional.ofNullable(context.speakerFailures.get(withoutSpeaker.getFirst()));
        }
        if (last == Exclusion.NO_INTERFACE) {
            return Optional.of(noInterface(inputs, byRule.lastEntry().getValue()));
        }
        if (inputs.isLocal && inputs.endpoints != null) {
            return Optional.of(inputs.withEdits(last, noLocalEndpoint(byRule, inputs)));
        }
        ProblemCode code = last == Exclusion.EXCLUDED_BY_LABEL ? ProblemCode.EXCLUDED : ProblemCode.NO_ELIGIBLE_NODE;
        String text = "no node of " + inputs.names() + " is eligible: " + describe(byRule, inputs);
        return Optional.of(inputs.withEdits(
                last, Cause.error(code, inputs.about(), text).fix(remedy(last, byRule.getOrDefault(last, List.of())))));
    }

    private Cause noLocalEndpoint(SortedMap<Exclusion, List<String>> byRule, Inputs inputs) {
        List<String> nodes = byRule.values().stream().flatMap(List::stream).toList();
        String where = switch (nodes.size()) {
            case 0 -> "no ready endpoint is on a known node";
            case 1 ->
                "the only node with a ready Pod is " + nodes.getFirst() + ", which "
                        + predicate(byRule.firstKey(), nodes, inputs);
            default -> "no node with a ready Pod is eligible: " + describe(byRule, inputs);
        };
        ObjectName about = nodes.size() == 1 ? ObjectName.node(nodes.getFirst()) : ObjectName.CLUSTER;
        return Cause.error(ProblemCode.NO_LOCAL_ENDPOINT, about, "externalTrafficPolicy is Local and " + where)
                .fix(
                        byRule.isEmpty()
                                ? "set externalTrafficPolicy: Cluster, which endpoints without a node need, such as those of Cilium's Ingress and Gateway"
                                : "run a Pod on an eligible node, or "
                                        + remedy(
                                                byRule.lastKey(),
                                                byRule.lastEntry().getValue()))
                .withValue(String.join(",", nodes))
                .groupedBy(byRule.isEmpty() ? "" : byRule.lastKey().name().toLowerCase(Locale.ROOT));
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
            List<SpeakerReport.Link> links = snapshot.report(node).links();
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
        if (allowed.isEmpty()) {
            String text = "no eligible node has a usable interface" + actual;
            return Cause.error(ProblemCode.NO_INTERFACE, ObjectName.pool(inputs.pool), text)
                    .fix("check the nodes' network links");
        }
        // A speaker does not report the interfaces that it excludes, so they look like missing ones.
        String which = exists
                ? "no eligible node can use"
                : (allowed.size() == 1 ? "is" : "are") + " missing or excluded on every "
                        + (nodes.size() == snapshot.nodes().size() ? "node" : "eligible node");
        String text = inputs.names() + (inputs.advertisements.size() == 1 ? " allows" : " allow") + " only interface"
                + (allowed.size() == 1 ? " " : "s ") + Phrases.and(allowed) + ", which " + which + actual;
        return Cause.error(ProblemCode.NO_INTERFACE, inputs.about(), text)
                .fix(interfaceRemedy(inputs, allowed, nodes, exists) + (exists ? "" : EXCLUSION_HINT))
                .editing(inputs.advertisements)
                .withValue(String.join(",", allowed));
    }

    /** Allowing another interface ends the problem, but helps only if that interface reaches the clients. */
    private String interfaceRemedy(Inputs inputs, List<String> allowed, List<String> nodes, boolean exists) {
        if (!isOnAnyNode(allowed) && !isOutsideSubnets(inputs.pool)) {
            return "change spec.interfaces of " + inputs.names() + patchInterfaces(inputs, nodes);
        }
        String which = allowed.size() == 1 ? "interface " + allowed.getFirst() : "one of these interfaces";
        return (exists ? "restore the link of " : "create ") + which + " on " + Phrases.and(nodes)
                + ". If another interface reaches the clients, add it to spec.interfaces of " + inputs.names()
                + " instead";
    }

    /** Returns whether no node is known to be on the pool's network, as when a VLAN interface is missing. */
    private boolean isOutsideSubnets(String pool) {
        return context.networks.knowsAllSubnets()
                && snapshot.config().pools().stream()
                        .filter(one -> one.name().equals(pool))
                        .flatMap(one -> one.ranges().stream())
                        .allMatch(range ->
                                context.networks.of(range.first()).subnets().isEmpty());
    }

    /** Returns whether any node has one of the interfaces, so that removing them could withdraw other Services. */
    private boolean isOnAnyNode(List<String> interfaces) {
        return snapshot.reports().values().stream()
                .flatMap(report -> report.links().stream())
                .anyMatch(link -> interfaces.contains(link.name()));
    }

    /** Returns a command if there is only one choice: one advertisement, and the same single interface on all nodes. */
    private String patchInterfaces(Inputs inputs, List<String> nodes) {
        List<String> names = nodes.stream()
                .flatMap(node -> snapshot.report(node).links().stream())
                .map(SpeakerReport.Link::name)
                .distinct()
                .toList();
        // The controller would revert an edit of an object from the chart values.
        boolean isFromValues = snapshot.installation()
                .valuesObjects()
                .contains("L2Advertisement " + inputs.about().name());
        if (names.size() != 1 || inputs.advertisements.size() != 1 || isFromValues) {
            return "";
        }
        String advertisement = ShellCommand.quote(inputs.about().name());
        return ": "
                + context.kubectl(SuggestedCommand.SET_INTERFACE, advertisement, ShellCommand.json(names.getFirst()));
    }

    static Cause noNode(ObjectName about, String advertisements, List<List<LabelSelector>> selectors) {
        String value = selectors.stream()
                .flatMap(List::stream)
                .map(LabelSelector::toString)
                .collect(Collectors.joining(" or "));
        String text = "no node matches the nodeSelectors of " + advertisements + " (" + value + ")";
        return Cause.error(ProblemCode.NO_NODE, about, text)
                .fix("change spec.nodeSelectors, or label a node: " + SuggestedCommand.LIST_NODE_LABELS.format())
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
            case NO_LIVE_SPEAKER -> {
                if (areAll(nodes, NodeHealth.State.NO_SPEAKER)) {
                    List<String> taints = taints(nodes);
                    yield has + "no speaker Pod"
                            + (taints.isEmpty()
                                    ? ""
                                    : " and " + has + (taints.size() == 1 ? "the taint " : "the taints ")
                                            + Phrases.and(taints));
                }
                yield areAll(nodes, NodeHealth.State.DOWN) ? is + "down" : has + "no live speaker";
            }
            case EXCLUDED_BY_LABEL -> has + "the label " + NodeView.EXCLUDE_LABEL;
            case NETWORK_UNAVAILABLE -> has + "the condition NetworkUnavailable";
            case NOT_SELECTED -> is + "not selected by " + inputs.names();
            default -> is + "excluded (" + rule + ")";
        };
    }

    private boolean areAll(List<String> nodes, NodeHealth.State state) {
        return nodes.stream().allMatch(node -> context.nodes.state(node) == state);
    }

    private List<String> taints(List<String> nodes) {
        return nodes.stream()
                .flatMap(node -> Stream.ofNullable(snapshot.nodes().get(node)))
                .flatMap(node -> node.taints().stream())
                .distinct()
                .toList();
    }

    private String remedy(Exclusion rule, List<String> nodes) {
        return switch (rule) {
            case NO_LIVE_SPEAKER -> {
                if (!areAll(nodes, NodeHealth.State.NO_SPEAKER)) {
                    yield "restore the node and its speaker";
                }
                yield taints(nodes).isEmpty()
                        ? "check why the speaker DaemonSet skips the node, starting with the chart value speaker.nodeSelector"
                        : "add a toleration to the chart value speaker.tolerations";
            }
            case EXCLUDED_BY_LABEL -> {
                String names = nodes.stream().sorted().map(ShellCommand::quote).collect(Collectors.joining(" "));
                yield "set the chart value speaker.ignoreExcludeLB=true, or remove the label: "
                        + SuggestedCommand.REMOVE_NODE_LABEL.format(names, NodeView.EXCLUDE_LABEL);
            }
            case NETWORK_UNAVAILABLE -> "repair the node's network plugin";
            default ->
                rule.remedy().isEmpty() ? "add the node to spec.nodeSelectors of the L2Advertisement" : rule.remedy();
        };
    }
}
