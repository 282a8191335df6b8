package dev.metallbj.speaker.datapath.analysis;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.SparePorts;
import dev.metallbj.text.AddressAdvice;
import dev.metallbj.text.ProblemFormats;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the kernel settings that drop a pool's packets on an interface that announces it. The findings are only hints,
 * because eBPF programs and Open vSwitch take packets before these settings apply.
 */
final class DroppedPacketCheck {
    private static final String UNLESS_BYPASSED = ", unless eBPF or Open vSwitch handles them";
    private static final int MAX_LISTED_INTERFACES = 5;

    private final NetworkSnapshot snapshot;
    private final Map<IpFamily, Set<String>> routed;
    private final Set<String> withIpv4 = new HashSet<>();
    private final SparePorts sparePorts;

    DroppedPacketCheck(NetworkSnapshot snapshot) {
        this.snapshot = snapshot;
        routed = Map.of(
                IpFamily.IPV4, snapshot.routes().interfaces(IpFamily.IPV4),
                IpFamily.IPV6, snapshot.routes().interfaces(IpFamily.IPV6));
        snapshot.addresses().stream()
                .filter(address -> address.ip().isV4())
                .forEach(address -> withIpv4.add(address.interfaceName()));
        sparePorts = SparePorts.find(snapshot.links(), withIpv4, snapshot.reversePath(), Set.of());
    }

    /** Returns at most one finding for each setting and IP family. Its subject is that family's part of the pool. */
    List<Finding> check(Pool pool, Interfaces allowed) {
        List<Finding> findings = new ArrayList<>();
        List<String> filtered = announcing(pool, IpFamily.IPV4, allowed)
                .filter(link -> failsReversePathCheck(link, pool, allowed))
                .map(Link::name)
                .toList();
        if (!filtered.isEmpty()) {
            findings.add(reversePath(pool, filtered, allowed));
        }
        for (IpFamily family : IpFamily.values()) {
            List<String> names = withoutForwarding(pool, family, allowed);
            if (!names.isEmpty()) {
                findings.add(forwarding(pool, family, names));
            }
        }
        return findings;
    }

    /** Returns the interfaces on which the speaker replies for any of the pool's IPs of this family. */
    private Stream<Link> announcing(Pool pool, IpFamily family, Interfaces allowed) {
        return snapshot.links().stream()
                .filter(link -> link.carries(family) && allowed.contains(link.name()))
                .filter(link -> pool.ranges().stream()
                        .filter(range -> range.family() == family)
                        .flatMap(range -> Stream.of(range.first(), range.last()))
                        .anyMatch(ip -> !sparePorts.excludes(link.name(), ip, allowed)));
    }

    /**
     * Without an address, even the loose mode accepts only the senders that are routed through the interface. Strict
     * mode on an interface with an address in the pool's subnet is left to {@link DataPathAnalyzer}.
     */
    private boolean failsReversePathCheck(Link link, Pool pool, Interfaces allowed) {
        String name = link.name();
        KernelSettings settings = snapshot.settings(name);
        if (settings.rpFilter() == 0 || name.equals(snapshot.routes().defaultInterface())) {
            return false;
        }
        boolean isNamed = !allowed.isImplicit(name);
        if (withIpv4.contains(name)) {
            return settings.isStrict()
                    && (isNamed || (!link.hasIpv4Subnet() && hasRouteInSubnetOf(pool, name)))
                    && !snapshot.isOnLink(name, pool, IpFamily.IPV4);
        }
        // An unnamed interface with only a route elsewhere usually leads to a Pod.
        return isNamed
                || !routed(IpFamily.IPV4).contains(name)
                || hasRouteInSubnetOf(pool, name)
                || snapshot.isOnLink(name, pool, IpFamily.IPV4);
    }

    /** Such an interface is probably on the clients' segment, as a macvlan interface is. */
    private boolean hasRouteInSubnetOf(Pool pool, String name) {
        List<IpRange> subnets = snapshot.links().stream()
                .flatMap(link -> link.networks().stream().map(Cidr::range))
                .filter(subnet -> subnet.family() == IpFamily.IPV4
                        && pool.ranges().stream().anyMatch(subnet::overlaps))
                .toList();
        return snapshot.routes().onLink().stream()
                .filter(route -> route.interfaceName().equals(name))
                .anyMatch(route -> subnets.stream().anyMatch(route.network().range()::overlaps));
    }

    private Finding reversePath(Pool pool, List<String> names, Interfaces allowed) {
        String name = names.getFirst();
        String subject = ProblemFormats.formatPoolFamily(pool.name(), false);
        String loose = "set " + KernelSettings.key(name, "rp_filter") + "=2";
        String cause = withIpv4.contains(name)
                ? "rp_filter is strict (1) on " + name
                : name + " has no IPv4 address and its rp_filter is "
                        + snapshot.settings(name).rpFilter();
        String remedy;
        if (withIpv4.contains(name)) {
            remedy = "If connections fail, " + loose;
        } else if (allowed.isImplicit(name)) {
            // A list of interfaces also applies to the advertisement's other pools, and to nodes with other names.
            // A node's report has no room for the fix without an address as well.
            remedy = "If connections fail and no client uses " + name + ", list the clients' interfaces in the"
                    + " L2Advertisement, for all of its pools and nodes: an omitted one stops announcing."
                    + " If clients use it, give it an address and " + loose;
        } else {
            remedy = "If connections fail, give it an address and " + loose
                    + ". Or set both that and net.ipv4.conf.all.rp_filter to 0. " + AddressAdvice.BEFORE_LOWERING_ALL;
        }
        return new Finding(
                Risk.REVERSE_PATH_RISK,
                subject,
                cause + ", so the kernel drops packets for " + subject + " from clients that are not routed through "
                        + name + UNLESS_BYPASSED + describeOthers(names),
                remedy + ". " + AddressAdvice.RETURN_PATH);
    }

    private List<String> withoutForwarding(Pool pool, IpFamily family, Interfaces allowed) {
        List<String> announcing =
                announcing(pool, family, allowed).map(Link::name).toList();
        Predicate<String> isOnLink = name -> snapshot.isOnLink(name, pool, family);
        return announcing.stream()
                .filter(name -> !snapshot.settings(name).forwards(family))
                // Without a route through another interface, the node has no Pod to forward packets to.
                .filter(name -> routed(family).stream().anyMatch(other -> !other.equals(name)))
                .filter(name -> !allowed.isImplicit(name)
                        || isOnLink.test(name)
                        || announcing.stream().noneMatch(isOnLink))
                .toList();
    }

    private static Finding forwarding(Pool pool, IpFamily family, List<String> names) {
        boolean isIpv6 = family == IpFamily.IPV6;
        String subject = ProblemFormats.formatPoolFamily(pool.name(), isIpv6);
        String setting = isIpv6 ? "net.ipv6.conf.all.forwarding" : KernelSettings.key(names.getFirst(), "forwarding");
        // The Pods' interfaces must forward the replies. Setting ip_forward enables them, but only if it was 0.
        String fix = isIpv6
                ? "set " + setting + "=1. If the kernel learns routes from router advertisements, set accept_ra=2 on"
                        + " those interfaces first, or the node loses these routes"
                : "set net.ipv4.ip_forward=1 and " + setting + "=1. If the node must not route between all of its"
                        + " networks, enable forwarding only on the clients' and the Pods' interfaces instead";
        return new Finding(
                Risk.FORWARDING_DISABLED,
                subject,
                setting + " is 0, so packets for " + subject + " that arrive on " + names.getFirst()
                        + " do not reach the Pods" + UNLESS_BYPASSED + describeOthers(names),
                "If connections fail, " + fix);
    }

    private static String describeOthers(List<String> names) {
        List<String> listed =
                names.stream().skip(1).limit(MAX_LISTED_INTERFACES).toList();
        return listed.isEmpty() ? "" : ". This also affects " + Truncation.list(listed, names.size() - 1, ", ");
    }

    private Set<String> routed(IpFamily family) {
        return routed.getOrDefault(family, Set.of());
    }
}
