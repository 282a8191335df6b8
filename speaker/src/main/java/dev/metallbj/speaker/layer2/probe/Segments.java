package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.speaker.netlink.OwnAddresses;
import dev.metallbj.speaker.netlink.ReversePathFilter;
import dev.metallbj.speaker.netlink.SparePorts;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locates other nodes on the segments of this node's interfaces, from their gossip metadata; see {@link #peer}. Owned by
 * the announcer's loop thread.
 */
public final class Segments {
    private record Place(String node, String interfaceName) {}

    /** Thousands of Services ask for the same nodes in a row. */
    private final Map<Place, Optional<MemberMeta.Interface>> located = new HashMap<>();

    private final Set<String> shared = new HashSet<>();
    private final Set<String> withClients = new HashSet<>();

    /** For each interface, the MAC addresses of this node's other interfaces whose frames have arrived on it. */
    private final Map<String, Set<MacAddress>> heardOwn = new HashMap<>();

    private final String self;
    private final Function<String, List<IpAddress>> nodeAddresses;
    private GroupSnapshot group = GroupSnapshot.OFF;
    private OpenInterfaces open = OpenInterfaces.NONE;
    private Links present = Links.NONE;
    private ReversePathFilter reversePath = ReversePathFilter.OFF;
    private Map<String, Link> links = Map.of();

    /** @param nodeAddresses returns a Node's InternalIP addresses */
    public Segments(String self, Function<String, List<IpAddress>> nodeAddresses) {
        this.self = self;
        this.nodeAddresses = nodeAddresses;
    }

    /** Applies the current group, the open interfaces, and all of this node's interfaces, addresses and routes. */
    public void follow(GroupSnapshot current, OpenInterfaces interfaces, Links all, Gateways gateways) {
        located.clear();
        // A cable may return to another switch. An interface is forgotten one call late, so that its loss can be
        // handled.
        List<MacAddress> macs = links.values().stream().map(Link::mac).toList();
        heardOwn.keySet().retainAll(links.keySet());
        heardOwn.values().forEach(heard -> heard.retainAll(macs));
        group = current;
        open = interfaces;
        present = all;
        reversePath = gateways.reversePath();
        links = new TreeMap<>();
        open.byFamily().values().forEach(ofFamily -> ofFamily.forEach(link -> links.put(link.name(), link)));
        shared.retainAll(links.keySet());
        withClients.retainAll(links.keySet());
    }

    public GroupSnapshot group() {
        return group;
    }

    /** Returns the interfaces that are open for any IP family, by name. */
    public Map<String, Link> links() {
        return links;
    }

    /** Returns this node's spare ports, given the interfaces that have failed. */
    public SparePorts sparePorts(Set<String> failed) {
        return SparePorts.find(open.of(IpFamily.IPV4), present.withIpv4(), reversePath, failed);
    }

    /** Records that another node was heard on the interface, which is therefore not a local bridge. */
    void heardNode(String interfaceName) {
        shared.add(interfaceName);
    }

    /** Records that a frame from one of this node's interfaces has arrived on another. */
    public void heardOwnFrame(MacAddress source, String interfaceName) {
        heardOwn.computeIfAbsent(interfaceName, _ -> new HashSet<>()).add(source);
    }

    /** Returns whether an interface reaches the clients of another one, which may have just closed. */
    public boolean areOnSameSwitch(Link working, Link other) {
        return !Collections.disjoint(working.networks(), other.networks())
                || heardOwn.getOrDefault(working.name(), Set.of()).contains(other.mac());
    }

    /**
     * Records a client's request. For an IP outside this node's subnets, nothing else shows where the clients are.
     *
     * @return whether {@link #towardsClients} may have changed
     */
    public boolean heardClient(IpAddress ip, String interfaceName) {
        return isOutsideSubnets(ip) && withClients.add(interfaceName);
    }

    /** Returns whether the IP is in none of this node's subnets, so that its clients may be on any interface. */
    public boolean isOutsideSubnets(IpAddress ip) {
        return links.values().stream().noneMatch(link -> isInSubnet(ip, link));
    }

    /** Returns whether {@link #heardClient} has shown clients on the interface. */
    public boolean hasClients(String interfaceName) {
        return withClients.contains(interfaceName);
    }

    /** Returns whether another node was heard on any open interface other than this one. */
    public boolean leadsToNodesWithout(String interfaceName) {
        return shared.stream().anyMatch(name -> !name.equals(interfaceName));
    }

    /**
     * Returns the allowed interfaces through which clients presumably reach the IPs: those in their subnets, or for a
     * routed pool those on which other nodes or clients were heard, or else all.
     */
    public Set<String> towardsClients(List<IpAddress> ips, Interfaces allowed) {
        Set<String> names = select(allowed, link -> ips.stream().anyMatch(ip -> isInSubnet(ip, link)));
        names = names.isEmpty() ? select(allowed, link -> leadsToHosts(link.name())) : names;
        return names.isEmpty() ? select(allowed, _ -> true) : names;
    }

    private boolean leadsToHosts(String interfaceName) {
        return shared.contains(interfaceName) || withClients.contains(interfaceName);
    }

    /**
     * Returns whether the interface is expected to lead to other nodes or to the IP's clients. An equal name or subnet on
     * other nodes shows nothing, because local bridges and NAT interfaces are alike on every node.
     */
    public boolean shouldLeadToHosts(IpAddress ip, String interfaceName, Interfaces allowed) {
        return allowed instanceof Interfaces.Named
                || leadsToHosts(interfaceName)
                || networks(interfaceName).anyMatch(network -> network.range().contains(ip));
    }

    private Set<String> select(Interfaces allowed, Predicate<Link> rule) {
        Set<String> names = new TreeSet<>();
        for (Link link : links.values()) {
            if (allowed.contains(link.name()) && rule.test(link)) {
                names.add(link.name());
            }
        }
        return names;
    }

    /** Returns the interface, and the other open ones that share a subnet with it. */
    Set<String> onSameSegment(String interfaceName) {
        return links.values().stream()
                .filter(link -> link.name().equals(interfaceName)
                        || networks(interfaceName).anyMatch(link.networks()::contains))
                .map(Link::name)
                .collect(Collectors.toSet());
    }

    /** Returns the node's MAC address on the segment of the interface. */
    public Optional<MacAddress> mac(String node, String interfaceName) {
        return peer(node, interfaceName).map(MemberMeta.Interface::mac);
    }

    /**
     * Returns the node's MAC address to which the IP's clients on the interface should send. Instead of that of a spare
     * port, it is that of the node's working interface in the IP's subnet.
     */
    public Optional<MacAddress> clientMac(String node, String interfaceName, IpAddress ip, Interfaces allowed) {
        return peer(node, interfaceName)
                .filter(remote -> ip.isV4()
                        && allowed.isImplicit(remote.name())
                        && !hasSubnetOf(ip, remote)
                        && isSpare(remote, interfaceName))
                .flatMap(_ -> interfacesOf(node).stream()
                        .filter(remote -> !remote.hasFailed() && hasSubnetOf(ip, remote))
                        .findFirst())
                .or(() -> peer(node, interfaceName))
                .map(MemberMeta.Interface::mac);
    }

    /** The metadata shows no routes and no {@code rp_filter}, so the local interface stands for the other node's. */
    private boolean isSpare(MemberMeta.Interface remote, String interfaceName) {
        Link local = links.get(interfaceName);
        return local != null
                && (reversePath.acceptsOnlyOwnSubnets(local, present.withIpv4())
                        || (local.hasIpv4Subnet()
                                && subnets(remote).noneMatch(subnet -> subnet.family() == IpFamily.IPV4)));
    }

    /** Returns whether a node's metadata shows that its interface with the MAC address is not in the IP's subnet. */
    static boolean lacksSubnetOf(IpAddress ip, MacAddress mac, List<MemberMeta.Interface> listed) {
        List<MemberMeta.Interface> matching =
                listed.stream().filter(remote -> remote.mac().equals(mac)).toList();
        return !matching.isEmpty()
                && matching.stream().allMatch(remote -> remote.reach().isPresent() && !hasSubnetOf(ip, remote));
    }

    private static boolean hasSubnetOf(IpAddress ip, MemberMeta.Interface remote) {
        return subnets(remote)
                .anyMatch(subnet -> subnet.family() == ip.family()
                        && subnet.equals(NetworkDigest.containing(ip, subnet.prefixLength())));
    }

    /** Returns an address of the node itself that can be probed on the interface, if the two share a subnet. */
    public Optional<IpAddress> address(String node, String interfaceName) {
        return peerInSubnet(node, interfaceName).stream()
                .flatMap(remote -> Stream.concat(
                        remote.address().stream(),
                        nodeAddresses.apply(node).stream()
                                .filter(ip -> isInSubnet(ip, Objects.requireNonNull(links.get(interfaceName))))))
                .filter(ip -> canProbe(ip, interfaceName))
                .findFirst();
    }

    /**
     * Returns an address to probe where {@link #address} has none. The node's kernel may ignore the request: by default
     * Linux replies for the Node's IPv4 address on every interface, but not with {@code arp_ignore}.
     */
    public Optional<IpAddress> addressWithoutSubnet(String node, String interfaceName) {
        return peer(node, interfaceName)
                .flatMap(MemberMeta.Interface::address)
                .filter(ip -> canProbe(ip, interfaceName))
                .or(() -> nodeAddresses.apply(node).stream()
                        .filter(IpAddress::isV4)
                        .findFirst());
    }

    /** Returns whether a request for the address can be sent. Local bridges have the same address on every node. */
    boolean canProbe(IpAddress ip, String interfaceName) {
        return !present.local().containsKey(ip)
                && open.of(ip.family()).stream().anyMatch(link -> link.name().equals(interfaceName))
                && (!ip.isV4() || ownAddress(interfaceName, ip).isPresent());
    }

    /**
     * Returns whether this node or the other one has no IPv4 address on the segment of the gossip interface, although its
     * Node does.
     *
     * @param sender the address in the other node's frame; 0.0.0.0 if its interface has none
     */
    boolean eitherLacksAddress(String node, IpAddress sender, String gossipInterface) {
        if (!present.withIpv4().contains(gossipInterface)) {
            return nodeAddresses(self).stream().limit(1).anyMatch(IpAddress::isV4);
        }
        return sender.v4Bits() == 0
                && nodeAddresses(node).stream()
                        .limit(1)
                        .anyMatch(ip -> ip.isV4()
                                && networks(gossipInterface)
                                        .anyMatch(network -> network.range().contains(ip)));
    }

    /** Returns a Node's InternalIP addresses. */
    List<IpAddress> nodeAddresses(String node) {
        return nodeAddresses.apply(node);
    }

    /** Returns the addresses that stay on this node. */
    public OwnAddresses ownAddresses() {
        return new OwnAddresses(present, nodeAddresses.apply(self));
    }

    /** As {@link OwnAddresses#sender}, for an open interface. */
    public Optional<IpAddress> ownAddress(String interfaceName, IpAddress destination) {
        return Optional.ofNullable(links.get(interfaceName))
                .flatMap(link -> ownAddresses().sender(link, destination));
    }

    private Stream<Cidr> networks(String interfaceName) {
        return Optional.ofNullable(links.get(interfaceName)).stream().flatMap(link -> link.networks().stream());
    }

    /**
     * Returns the node's interface on the segment of one of this node's interfaces. That is one in a common
     * subnet, or else the one with the same name if either has no subnet. Only an anti-spoofing check confirms it.
     */
    public Optional<MemberMeta.Interface> peer(String node, String interfaceName) {
        return located.computeIfAbsent(new Place(node, interfaceName), _ -> locate(node, interfaceName));
    }

    private Optional<MemberMeta.Interface> locate(String node, String interfaceName) {
        List<MemberMeta.Interface> all = interfacesOf(node);
        boolean hasSubnet = networks(interfaceName).findAny().isPresent();
        Predicate<MemberMeta.Interface> lacksSubnet = remote -> remote.reach()
                .filter(reach -> !hasSubnet || reach.networks().isEmpty())
                .isPresent();
        // Every port on a switch gets an IPv6 subnet from SLAAC, including one that drops IPv4 packets.
        Comparator<MemberMeta.Interface> preference = Comparator.comparing(
                        (MemberMeta.Interface remote) -> commonSubnets(remote, interfaceName)
                                .noneMatch(network -> network.base().isV4()))
                .thenComparing(remote ->
                        remote.address().filter(nodeAddresses(node)::contains).isEmpty());
        return all.stream()
                .filter(remote -> sharesSubnet(remote, interfaceName))
                .min(preference)
                .or(() -> all.stream()
                        .filter(remote -> remote.name().equals(interfaceName) && lacksSubnet.test(remote))
                        .findFirst());
    }

    private Optional<MemberMeta.Interface> peerInSubnet(String node, String interfaceName) {
        return peer(node, interfaceName).filter(remote -> sharesSubnet(remote, interfaceName));
    }

    private boolean sharesSubnet(MemberMeta.Interface remote, String interfaceName) {
        return commonSubnets(remote, interfaceName).findAny().isPresent();
    }

    private Stream<Cidr> commonSubnets(MemberMeta.Interface remote, String interfaceName) {
        List<NetworkDigest> theirs = subnets(remote).toList();
        return networks(interfaceName)
                .filter(network -> theirs.contains(NetworkDigest.containing(network.base(), network.prefixLength())));
    }

    List<MemberMeta.Interface> interfacesOf(String node) {
        return group.meta(node).map(MemberMeta::interfaces).orElse(List.of());
    }

    private static Stream<NetworkDigest> subnets(MemberMeta.Interface remote) {
        return remote.reach().stream().flatMap(reach -> reach.networks().stream());
    }

    /** Returns whether the interface has an address in the IP's subnet. */
    public static boolean isInSubnet(IpAddress ip, Link link) {
        return link.networks().stream().anyMatch(network -> network.range().contains(ip));
    }
}
