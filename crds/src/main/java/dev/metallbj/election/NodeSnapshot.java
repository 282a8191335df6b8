package dev.metallbj.election;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.NodeReach.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * The nodes at one moment, with everything else that counts in the election of any Service. Made anew when a node, the members or a setting changes.
 */
public final class NodeSnapshot {
    /** More different sets of advertisements than this are seldom, and looking through many would take longer than working one out. */
    private static final int MOST_KNOWN = 32;

    /**
     * What the API says of the nodes.
     *
     * @param owners of the nodes' own addresses
     */
    private record Nodes(Map<String, NodeView> byName, Set<String> names, Map<IpAddress, String> owners) {}

    /** What speakers say of their nodes, by node name; nothing of those that have not said it. */
    private record Said(Map<String, Interfaces> up, Map<String, NodeReach> reach, NodeNetworks networks) {
        static final Said NOTHING = new Said(Map.of(), Map.of(), NodeNetworks.NONE);
    }

    private final Nodes nodes;
    private final Members members;
    private final boolean ignoreExcludeLabel;
    private final RuleSet rules;
    private final Said said;
    private final Set<Integer> servicesFirst;

    /** Worked out so far; replaced as a whole, so that several threads may ask: at worst one of them works for nothing. */
    private volatile List<Candidates> known = List.of();

    /**
     * All interfaces count as up until {@link #withInterfacesUp} says otherwise.
     *
     * @param nodes all nodes of the cluster; their order does not matter
     * @param members whose speakers live
     * @param ignoreExcludeLabel {@code --ignore-exclude-lb}: {@link NodeView#EXCLUDE_LABEL} has no effect
     * @param rules in force
     */
    public NodeSnapshot(Collection<NodeView> nodes, Members members, boolean ignoreExcludeLabel, RuleSet rules) {
        Map<String, NodeView> byName = HashMap.newHashMap(nodes.size());
        Map<IpAddress, String> owners = new HashMap<>();
        for (NodeView node : nodes) {
            byName.put(node.name(), node);
            for (IpAddress address : node.addresses()) {
                // Should two have it, all speakers name the same one.
                owners.merge(address, node.name(), BinaryOperator.minBy(Comparator.naturalOrder()));
            }
        }
        this(
                new Nodes(Map.copyOf(byName), Set.copyOf(byName.keySet()), Map.copyOf(owners)),
                members,
                ignoreExcludeLabel,
                rules,
                Said.NOTHING,
                Set.of());
    }

    private NodeSnapshot(
            Nodes nodes,
            Members members,
            boolean ignoreExcludeLabel,
            RuleSet rules,
            Said said,
            Set<Integer> servicesFirst) {
        this.nodes = nodes;
        this.members = members;
        this.ignoreExcludeLabel = ignoreExcludeLabel;
        this.rules = rules;
        this.said = said;
        this.servicesFirst = servicesFirst;
    }

    /** The same cluster with other members, as for the question who would win if a speaker met on the wire were live. */
    public NodeSnapshot withMembers(Members other) {
        return new NodeSnapshot(nodes, other, ignoreExcludeLabel, rules, said, servicesFirst);
    }

    /**
     * The same cluster, where these nodes say which of their interfaces they can announce on.
     *
     * @param up by node name; of a node that is not in it nothing is known, and all count as up
     */
    public NodeSnapshot withInterfacesUp(Map<String, Interfaces> up) {
        Said more = new Said(Map.copyOf(up), said.reach, said.networks);
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules, more, servicesFirst);
    }

    /**
     * The same cluster, where these nodes say for which addresses they can answer.
     *
     * @param reach by node name; as long as one candidate is missing, nobody's counts
     */
    public NodeSnapshot withReach(Map<String, NodeReach> reach) {
        Said more = new Said(said.up, Map.copyOf(reach), new NodeNetworks(reach.values()));
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules, more, servicesFirst);
    }

    /**
     * The same cluster, where some addresses of nodes were a Service's before, and so are nobody's in particular.
     *
     * @param digests of the addresses, as {@link NetworkDigest#of} gives them
     */
    public NodeSnapshot withServicesFirst(Set<Integer> digests) {
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules, said, Set.copyOf(digests));
    }

    public Members members() {
        return members;
    }

    public RuleSet rules() {
        return rules;
    }

    /** Names of all nodes, candidates or not; always the same object. */
    public Set<String> nodeNames() {
        return nodes.names;
    }

    public Optional<NodeView> node(String name) {
        return Optional.ofNullable(nodes.byName.get(name));
    }

    /** The addresses that nodes have themselves, whatever the rules. */
    public Set<IpAddress> addressesOfNodes() {
        return nodes.owners.keySet();
    }

    /** The node that alone may announce the address, because it has it itself; empty if there is none, or the rules do not ask. */
    public Optional<String> ownerOf(IpAddress address) {
        String owner = rules.addressesOfNodes() ? nodes.owners.get(address) : null;
        boolean isServices = owner != null
                && !servicesFirst.isEmpty()
                && servicesFirst.contains(NetworkDigest.of(address).digest());
        return isServices ? Optional.empty() : Optional.ofNullable(owner);
    }

    /** The owner of the first of these addresses that has one. */
    Optional<String> ownerOf(List<IpAddress> addresses) {
        for (IpAddress address : addresses) {
            Optional<String> owner = ownerOf(address);
            if (owner.isPresent()) {
                return owner;
            }
        }
        return Optional.empty();
    }

    Optional<NodeReach> reach(String node) {
        return Optional.ofNullable(said.reach.get(node));
    }

    /** Who may announce Services to which these advertisements apply, and that have these addresses. */
    Candidates candidates(List<L2Advertisement> advertisements, List<IpAddress> addresses) {
        List<Kind> kinds = rules.bestReachFirst()
                ? addresses.stream().map(said.networks::of).toList()
                : List.of();
        List<Candidates> present = known;
        for (Candidates one : present) {
            if (one.holdFor(advertisements, kinds)) {
                return one;
            }
        }
        Candidates made = new Candidates(this, advertisements, kinds);
        List<Candidates> more = new ArrayList<>(present.size() < MOST_KNOWN ? present : List.of());
        more.add(made);
        known = List.copyOf(more);
        return made;
    }

    /** Whether the node can announce on one of these interfaces, as far as is known. */
    boolean isAnyUp(String node, Interfaces allowed) {
        return said.up.getOrDefault(node, Interfaces.ALL).meets(allowed);
    }

    boolean isExcluded(NodeView node) {
        return !ignoreExcludeLabel && node.isExcludedByLabel();
    }
}
