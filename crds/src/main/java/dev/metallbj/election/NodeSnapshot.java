package dev.metallbj.election;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.NodeReachability.AddressKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * The nodes at one moment, with all other election inputs that do not depend on the Service. It is recreated when a
 * node, the membership or a setting changes.
 */
public final class NodeSnapshot {
    /** More distinct sets of advertisements are rare, and searching a longer cache would cost more than recomputing. */
    private static final int MAX_CACHED_CANDIDATES = 32;

    /**
     * The nodes according to the API.
     *
     * @param owners the node of each Node address
     * @param notReady see {@link #withNotReady}
     */
    private record Nodes(
            Map<String, NodeView> byName, Set<String> names, Map<IpAddress, String> owners, Set<String> notReady) {}

    /** The speakers' metadata by node name. Nodes that have published none are missing. */
    private record Metadata(Map<String, Interfaces> up, Map<String, NodeReachability> reach, NodeNetworks networks) {
        static final Metadata NOTHING = new Metadata(Map.of(), Map.of(), NodeNetworks.NONE);
    }

    private final Nodes nodes;
    private final Members members;
    private final boolean ignoreExcludeLabel;
    private final RuleSet rules;
    private final Metadata metadata;
    private final Set<Integer> servicesFirst;

    /** A cache that is replaced as a whole, so that threads can share it. At worst, one of them repeats some work. */
    private volatile List<Candidates> candidatesCache = List.of();

    /**
     * Creates a snapshot in which all interfaces count as up; see {@link #withInterfacesUp}.
     *
     * @param nodes all nodes of the cluster, in any order
     * @param members the nodes with a live speaker
     * @param ignoreExcludeLabel {@code --ignore-exclude-lb}: {@link NodeView#EXCLUDE_LABEL} has no effect
     * @param rules the rule set in use
     */
    public NodeSnapshot(Collection<NodeView> nodes, Members members, boolean ignoreExcludeLabel, RuleSet rules) {
        Map<String, NodeView> byName = HashMap.newHashMap(nodes.size());
        Map<IpAddress, String> owners = new HashMap<>();
        for (NodeView node : nodes) {
            byName.put(node.name(), node);
            for (IpAddress address : node.addresses()) {
                // If two nodes have the same address, all speakers pick the same one.
                owners.merge(address, node.name(), BinaryOperator.minBy(Comparator.naturalOrder()));
            }
        }
        this(
                new Nodes(Map.copyOf(byName), Set.copyOf(byName.keySet()), Map.copyOf(owners), Set.of()),
                members,
                ignoreExcludeLabel,
                rules,
                Metadata.NOTHING,
                Set.of());
    }

    private NodeSnapshot(
            Nodes nodes,
            Members members,
            boolean ignoreExcludeLabel,
            RuleSet rules,
            Metadata metadata,
            Set<Integer> servicesFirst) {
        this.nodes = nodes;
        this.members = members;
        this.ignoreExcludeLabel = ignoreExcludeLabel;
        this.rules = rules;
        this.metadata = metadata;
        this.servicesFirst = servicesFirst;
    }

    /** Returns a copy with other members, for example to count a speaker that is known only from its frames as live. */
    public NodeSnapshot withMembers(Members other) {
        return new NodeSnapshot(nodes, other, ignoreExcludeLabel, rules, metadata, servicesFirst);
    }

    /**
     * Returns a copy with the interfaces on which each node reports it can announce.
     *
     * @param up the interfaces by node name; all interfaces of a missing node count as up
     */
    public NodeSnapshot withInterfacesUp(Map<String, Interfaces> up) {
        Metadata more = new Metadata(Map.copyOf(up), metadata.reach, metadata.networks);
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules, more, servicesFirst);
    }

    /**
     * Returns a copy with the IPs that each node reports it can announce.
     *
     * @param reach the reports by node name; all are ignored while any candidate is missing
     */
    public NodeSnapshot withReach(Map<String, NodeReachability> reach) {
        Metadata more = new Metadata(metadata.up, Map.copyOf(reach), new NodeNetworks(reach.values()));
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules, more, servicesFirst);
    }

    /**
     * Returns a copy in which the Node addresses that a Service had first are not tied to their nodes.
     *
     * @param digests the addresses' digests, from {@link NetworkDigest#of}
     */
    public NodeSnapshot withServicesFirst(Set<Integer> digests) {
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules, metadata, Set.copyOf(digests));
    }

    /** Returns a copy in which exactly these nodes rank as {@link Forwarding#NOT_READY}, if the rule set allows it. */
    public NodeSnapshot withNotReady(Set<String> names) {
        Nodes marked = new Nodes(nodes.byName, nodes.names, nodes.owners, Set.copyOf(names));
        return new NodeSnapshot(marked, members, ignoreExcludeLabel, rules, metadata, servicesFirst);
    }

    /**
     * Returns the snapshot without soft demotions, which keep new IPs from a node but do not justify moving its IPs: no
     * node is starting, and only the given ones are NotReady.
     *
     * @return empty if that changes no ranking
     */
    public Optional<NodeSnapshot> withoutSoftDemotions(Set<String> lastinglyNotReady) {
        Map<String, NodeReachability> started = new HashMap<>(metadata.reach);
        started.replaceAll((_, reach) -> reach.started());
        return rules.isClassic() || (started.equals(metadata.reach) && lastinglyNotReady.equals(nodes.notReady))
                ? Optional.empty()
                : Optional.of(withNotReady(lastinglyNotReady).withReach(started));
    }

    /** Returns how the node ranks by its ability to forward. */
    public Forwarding forwarding(NodeView node) {
        return forwarding(node, reach(node.name()));
    }

    /** @param report the node's metadata, if that counts */
    Forwarding forwarding(NodeView node, Optional<NodeReachability> report) {
        if (node.networkUnavailable()) {
            return Forwarding.NETWORK_UNAVAILABLE;
        }
        if (!rules.isClassic() && nodes.notReady.contains(node.name())) {
            return Forwarding.NOT_READY;
        }
        return report.filter(NodeReachability::isStarting).isPresent() ? Forwarding.STARTING : Forwarding.EXPECTED;
    }

    public Members members() {
        return members;
    }

    public RuleSet rules() {
        return rules;
    }

    /** Returns the names of all nodes, including those that are not candidates. The set is always the same object. */
    public Set<String> nodeNames() {
        return nodes.names;
    }

    public Optional<NodeView> node(String name) {
        return Optional.ofNullable(nodes.byName.get(name));
    }

    /** Returns the Nodes' own addresses, regardless of the rule set. */
    public Set<IpAddress> addressesOfNodes() {
        return nodes.owners.keySet();
    }

    /**
     * Returns the node that owns the address and alone may announce it; empty if none does or the rule set ignores it.
     */
    public Optional<String> ownerOf(IpAddress address) {
        String owner = rules.isClassic() ? null : nodes.owners.get(address);
        boolean isServiceIp = owner != null
                && !servicesFirst.isEmpty()
                && servicesFirst.contains(NetworkDigest.of(address).digest());
        return isServiceIp ? Optional.empty() : Optional.ofNullable(owner);
    }

    /** Returns the owner of the first of these addresses that has one. */
    Optional<String> ownerOf(List<IpAddress> addresses) {
        for (IpAddress address : addresses) {
            Optional<String> owner = ownerOf(address);
            if (owner.isPresent()) {
                return owner;
            }
        }
        return Optional.empty();
    }

    Optional<NodeReachability> reach(String node) {
        return Optional.ofNullable(metadata.reach.get(node));
    }

    /** Returns the candidates for Services with these advertisements and IPs. */
    Candidates candidates(List<Layer2Advertisement> advertisements, List<IpAddress> addresses) {
        List<AddressKind> kinds = rules.isClassic()
                ? List.of()
                : addresses.stream().map(metadata.networks::of).toList();
        List<Candidates> present = candidatesCache;
        for (Candidates one : present) {
            if (one.appliesTo(advertisements, kinds)) {
                return one;
            }
        }
        Candidates created = new Candidates(this, advertisements, kinds);
        List<Candidates> more = new ArrayList<>(present.size() < MAX_CACHED_CANDIDATES ? present : List.of());
        more.add(created);
        candidatesCache = List.copyOf(more);
        return created;
    }

    /** Returns whether the node can announce on one of these interfaces, as far as is known. */
    boolean isAnyUp(String node, Interfaces allowed) {
        return metadata.up.getOrDefault(node, Interfaces.ALL).intersects(allowed);
    }

    boolean isExcluded(NodeView node) {
        return !ignoreExcludeLabel && node.isExcludedByLabel();
    }

    /** The subnets of all nodes, for looking up those that contain an IP. Immutable. */
    private static final class NodeNetworks {
        static final NodeNetworks NONE = new NodeNetworks(List.of());

        private final Set<NetworkDigest> all = new HashSet<>();
        private final List<Integer> lengthsV4;
        private final List<Integer> lengthsV6;

        NodeNetworks(Collection<NodeReachability> nodes) {
            for (NodeReachability node : nodes) {
                for (NodeReachability.ReachableInterface place : node.interfaces()) {
                    all.addAll(place.networks());
                }
            }
            this.lengthsV4 = lengths(IpFamily.IPV4);
            this.lengthsV6 = lengths(IpFamily.IPV6);
        }

        private List<Integer> lengths(IpFamily family) {
            Set<Integer> lengths = new TreeSet<>();
            for (NetworkDigest network : all) {
                if (network.family() == family) {
                    lengths.add(network.prefixLength());
                }
            }
            return List.copyOf(lengths);
        }

        /** Returns the properties of the IP that matter in the election. */
        AddressKind of(IpAddress address) {
            List<NetworkDigest> networks = new ArrayList<>(1);
            for (int length : address.isV4() ? lengthsV4 : lengthsV6) {
                NetworkDigest network = NetworkDigest.containing(address, length);
                if (all.contains(network)) {
                    networks.add(network);
                }
            }
            return new AddressKind(address.family(), networks);
        }
    }
}
