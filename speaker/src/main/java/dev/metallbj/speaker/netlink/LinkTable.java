package dev.metallbj.speaker.netlink;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage.AddressRemoved;
import dev.metallbj.speaker.netlink.wire.RouteMessage.AddressState;
import dev.metallbj.speaker.netlink.wire.RouteMessage.LinkState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the node's interfaces and addresses from netlink messages. Does no I/O and is not thread-safe.
 */
public final class LinkTable {
    private static final String OPEN_VSWITCH = "openvswitch";

    /** The kinds of Open vSwitch ports that lead to Pods, virtual machines and overlay networks. */
    private static final Set<String> WORKLOAD_PORTS = Set.of("veth", "tun", "geneve", "vxlan");

    private record Row(LinkState state, boolean excluded, int listing) {}

    /** An interface can have the same IPv4 address with several prefix lengths, each added and removed separately. */
    private record AddressKey(IpAddress ip, int prefixLength) {}

    private record Address(AddressState state, int listing) {}

    private final InterfaceExcludes excludes;
    // Both maps are sorted by index, so that an address on two interfaces always resolves to the same one.
    private final Map<Integer, Row> links = new TreeMap<>();
    private final Map<Integer, Map<AddressKey, Address>> addresses = new TreeMap<>();
    private int listing;
    private boolean changed;

    public LinkTable(InterfaceExcludes excludes) {
        this.excludes = excludes;
    }

    public void put(LinkState state) {
        Row before = links.get(state.index());
        // A node has hundreds of excluded interfaces, so match each name against the expressions only once.
        boolean excluded = before != null && before.state.name().equals(state.name())
                ? before.excluded
                : excludes.excludes(state.name());
        Row now = new Row(state, excluded, listing);
        links.put(state.index(), now);
        changed |= isRelevant(before, now);
    }

    private boolean isRelevant(@Nullable Row before, Row now) {
        boolean seen = affectsLinks(now) || affectsLinks(before) || addresses.containsKey(now.state.index());
        return seen && (before == null || !before.state.equals(now.state));
    }

    private boolean affectsLinks(@Nullable Row row) {
        return row != null && (!row.excluded || isOpenVswitchPort(row.state));
    }

    /** Removes an interface and its addresses. */
    void removeLink(int index) {
        Row before = links.remove(index);
        boolean hadAddresses = addresses.remove(index) != null;
        changed |= hadAddresses || affectsLinks(before);
    }

    public void put(AddressState state) {
        // The kernel lists IPv4 addresses in the order in which they were added.
        Address before = addresses
                .computeIfAbsent(state.index(), _ -> new LinkedHashMap<>())
                .put(new AddressKey(state.ip(), state.prefixLength()), new Address(state, listing));
        changed |= (before == null || !before.state.equals(state)) && isRelevant(state);
    }

    void remove(AddressRemoved removed) {
        Map<AddressKey, Address> ofLink = addresses.getOrDefault(removed.index(), Map.of());
        AddressKey key = new AddressKey(removed.ip(), removed.prefixLength());
        Address before = ofLink.get(key);
        if (before != null) {
            ofLink.remove(key);
            if (ofLink.isEmpty()) {
                addresses.remove(removed.index());
            }
            changed |= isRelevant(before.state);
        }
    }

    // Ignore the link-local addresses of excluded interfaces: a node has hundreds of them, and they are never used.
    private boolean isRelevant(AddressState state) {
        Row row = links.get(state.index());
        return row == null || !row.excluded || !isLinkLocal(state.ip());
    }

    /** Starts a full listing. */
    void beginListing() {
        listing++;
    }

    /** Ends a full listing, and removes the entries that it did not include. */
    void endListing() {
        List<Integer> removed = new ArrayList<>();
        links.forEach((index, row) -> {
            if (row.listing != listing) {
                removed.add(index);
            }
        });
        removed.forEach(this::removeLink);
        for (Map<AddressKey, Address> ofLink : addresses.values()) {
            changed |= ofLink.values().removeIf(address -> address.listing != listing);
        }
        addresses.values().removeIf(Map::isEmpty);
    }

    /** Returns whether anything relevant changed since the last call. */
    boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    public NodeNetwork snapshot() {
        List<Link> all = new ArrayList<>();
        Map<String, List<IpAddress>> primary = new HashMap<>();
        for (Row row : links.values()) {
            if (!row.excluded) {
                link(row.state).ifPresent(all::add);
                primary.put(row.state.name(), primary(row.state.index()));
            }
        }
        Map<IpAddress, String> local = new HashMap<>();
        List<LocalAddress> list = new ArrayList<>();
        addresses.forEach((index, ofLink) -> {
            Row row = links.get(index);
            if (row != null) {
                collect(row.state, ofLink, local, list);
            }
        });
        Set<String> withIpv4 = list.stream()
                .filter(address -> address.ip().isV4())
                .map(LocalAddress::interfaceName)
                .collect(Collectors.toSet());
        return new NodeNetwork(new Links(all, local, primary, withIpv4), list);
    }

    private static void collect(
            LinkState link, Map<AddressKey, Address> ofLink, Map<IpAddress, String> local, List<LocalAddress> list) {
        for (Address address : ofLink.values()) {
            AddressState state = address.state;
            if (!isLinkLocal(state.ip()) && !state.isDuplicate()) {
                local.putIfAbsent(state.ip(), link.name());
                list.add(new LocalAddress(
                        link.name(), link.flags(), state.ip(), state.prefixLength(), state.isSecondaryOrDeprecated()));
            }
        }
    }

    // Returns empty unless the hardware address has six bytes.
    private Optional<Link> link(LinkState state) {
        return state.mac()
                .map(mac -> new Link(
                        state.index(),
                        state.name(),
                        mac,
                        state.flags(),
                        state.hasCarrier() && !hasLostUplink(state),
                        state.master() != 0,
                        state.isEthernet(),
                        linkLocal(state.index()),
                        networks(state.index())));
    }

    /**
     * An Open vSwitch bridge keeps its carrier when its NIC loses it, and the interface check needs a subnet. The NIC
     * is the port that has the bridge's MAC address. The kernel does not know which ports form a bridge or a bond, so
     * any other NIC with carrier may be an uplink too.
     */
    private boolean hasLostUplink(LinkState bridge) {
        if (!bridge.kind().equals(OPEN_VSWITCH) || !networks(bridge.index()).isEmpty()) {
            return false;
        }
        List<LinkState> ports = links.values().stream()
                .map(Row::state)
                .filter(this::isOpenVswitchPort)
                .toList();
        Set<String> nicKinds = ports.stream()
                .filter(port -> port.mac().equals(bridge.mac()))
                .map(LinkState::kind)
                .collect(Collectors.toSet());
        return !nicKinds.isEmpty()
                && ports.stream()
                        .filter(port -> nicKinds.contains(port.kind()) || !WORKLOAD_PORTS.contains(port.kind()))
                        .noneMatch(LinkState::hasCarrier);
    }

    private boolean isOpenVswitchPort(LinkState state) {
        Row master = links.get(state.master());
        return master != null && master.state.kind().equals(OPEN_VSWITCH);
    }

    private Stream<AddressState> addressesOf(int index) {
        return addresses.getOrDefault(index, Map.of()).values().stream()
                .map(Address::state)
                .filter(state -> !state.isDuplicate());
    }

    private Set<Cidr> networks(int index) {
        return addressesOf(index)
                .filter(state -> !isLinkLocal(state.ip()) && !state.isHostAddress())
                .map(state -> Cidr.containing(state.ip(), state.prefixLength()))
                .collect(Collectors.toSet());
    }

    private List<IpAddress> primary(int index) {
        return addressesOf(index)
                .filter(state -> state.ip().isV4() && !state.isHostAddress() && !state.isSecondaryOrDeprecated())
                .map(AddressState::ip)
                .toList();
    }

    /** VRRP moves a short link-local address such as fe80::1 between hosts, whereas a generated one fills 64 bits. */
    private Optional<IpAddress> linkLocal(int index) {
        return addressesOf(index)
                .filter(state -> isLinkLocal(state.ip()) && !state.isTentative())
                .max(Comparator.comparing((AddressState state) -> !state.isSecondaryOrDeprecated())
                        .thenComparing(AddressState::ip))
                .map(AddressState::ip);
    }

    // fe80::/10, RFC 4291 section 2.4.
    private static boolean isLinkLocal(IpAddress ip) {
        return ip.high() >>> 54 == 0xfe80L >>> 6;
    }
}
