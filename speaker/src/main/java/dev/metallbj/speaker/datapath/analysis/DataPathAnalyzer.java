package dev.metallbj.speaker.datapath.analysis;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.LocalAddress;
import dev.metallbj.text.AddressAdvice;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds data path problems in a {@link NetworkSnapshot}. */
public final class DataPathAnalyzer {
    /** The number of addresses that a message lists. */
    private static final int MAX_LISTED_ADDRESSES = 3;

    private final NetworkSnapshot snapshot;
    private final Map<String, Finding> findings = new LinkedHashMap<>();

    private DataPathAnalyzer(NetworkSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Returns all findings, without duplicates. */
    public static List<Finding> analyze(NetworkSnapshot snapshot) {
        DataPathAnalyzer analyzer = new DataPathAnalyzer(snapshot);
        analyzer.checkLocalAddresses();
        DroppedPacketCheck drops = new DroppedPacketCheck(snapshot);
        for (AdvertisedPool advertised : snapshot.pools()) {
            advertised.interfaces().ifPresent(on -> {
                analyzer.checkPool(advertised.pool(), on);
                drops.check(advertised.pool(), on).forEach(finding -> analyzer.findings.put(finding.key(), finding));
            });
        }
        return List.copyOf(analyzer.findings.values());
    }

    // Group the addresses by interface, because kube-ipvs0 can have thousands.
    private void checkLocalAddresses() {
        Map<String, List<LocalAddress>> ofPools = new LinkedHashMap<>();
        for (LocalAddress address : snapshot.addresses()) {
            if (poolOf(address.ip()) != null && !snapshot.exclusiveIps().contains(address.ip())) {
                ofPools.computeIfAbsent(address.interfaceName(), _ -> new ArrayList<>())
                        .add(address);
            }
        }
        ofPools.forEach(this::checkAddressesOf);
    }

    private void checkAddressesOf(String owner, List<LocalAddress> addresses) {
        List<LocalAddress> replied = new ArrayList<>();
        TreeSet<String> on = new TreeSet<>();
        for (LocalAddress address : addresses) {
            boolean any = false;
            for (Link link : snapshot.links()) {
                if (replies(link, address)) {
                    on.add(link.name());
                    any = true;
                }
            }
            if (any) {
                replied.add(address);
            }
        }
        if (replied.isEmpty()) {
            return;
        }
        LocalAddress first = replied.getFirst();
        if (first.isOnNoArp()) {
            add(
                    Risk.IPVS_WITHOUT_STRICT_ARP,
                    owner,
                    "the kernel replies to ARP on "
                            + String.join(", ", on)
                            + " for "
                            + named(replied)
                            + ", because the address is assigned to "
                            + owner
                            + " and arp_ignore is "
                            + snapshot.settings(on.first()).arpIgnore()
                            + ": every node with these settings replies, so clients may reach any of them",
                    "Set ipvs.strictARP: true in kube-proxy's configuration, or net.ipv4.conf.all.arp_ignore=1");
        } else {
            add(
                    Risk.KERNEL_ANSWERS,
                    owner,
                    "the kernel itself replies on "
                            + String.join(", ", on)
                            + " for "
                            + named(replied)
                            + ", because the address is assigned to "
                            + owner
                            + ": two nodes reply when another node announces it",
                    (on.contains(owner)
                                    ? "If you are moving the IP's Service here from another load balancer, finish the move"
                                    : "If no client depends on these replies, set net.ipv4.conf.all.arp_ignore=1")
                            + ". Otherwise, " + AddressAdvice.usedBy("the node"));
        }
    }

    // For IPv6, the kernel replies only on the interface that has the address.
    private boolean replies(Link link, LocalAddress address) {
        boolean here = link.name().equals(address.interfaceName());
        return switch (address.ip().family()) {
            case IPV4 -> link.carriesArp() && snapshot.settings(link.name()).replies(here, address.isOnLoopback());
            case IPV6 -> link.carriesNdp() && here;
        };
    }

    private String named(List<LocalAddress> addresses) {
        List<String> texts = new ArrayList<>();
        for (LocalAddress address : addresses.subList(0, Math.min(MAX_LISTED_ADDRESSES, addresses.size()))) {
            Pool pool = poolOf(address.ip());
            texts.add(address.ip() + (pool == null ? "" : " of pool " + pool.name()));
        }
        return Truncation.list(texts, addresses.size(), ", ");
    }

    private @Nullable Pool poolOf(IpAddress ip) {
        for (AdvertisedPool one : snapshot.pools()) {
            if (one.pool().contains(ip)) {
                return one.pool();
            }
        }
        return null;
    }

    // This checks only IPv4, because an IPv6 interface always has an address and IPv6 has no rp_filter.
    private void checkPool(Pool pool, Interfaces advertisedOn) {
        List<Link> on = snapshot.links().stream()
                .filter(link -> link.carriesArp() && advertisedOn.contains(link.name()))
                .toList();
        if (!hasV4(pool) || on.isEmpty()) {
            return;
        }
        List<Link> inSubnet = on.stream()
                .filter(link -> snapshot.isOnLink(link.name(), pool, IpFamily.IPV4))
                .toList();
        inSubnet.forEach(this::checkReturnPath);
        if (inSubnet.isEmpty()) {
            addSubnetHint(pool, on);
        }
    }

    // Strict rp_filter drops a packet if the route to its sender uses another interface than the one it arrived on.
    // This affects clients in other subnets if the pool's interface does not have the default route. It does not affect
    // the interface with the default route, or clients in the pool's own subnet.
    private void checkReturnPath(Link link) {
        String out = snapshot.routes().defaultInterface();
        if (!out.isEmpty()
                && !out.equals(link.name())
                && snapshot.settings(link.name()).isStrict()) {
            add(
                    Risk.REVERSE_PATH_FILTER,
                    link.name(),
                    "rp_filter is strict (1) on " + link.name() + ", and the default route leaves through " + out
                            + ": packets from clients in other subnets that arrive on " + link.name()
                            + " are dropped",
                    "Set " + KernelSettings.key(link.name(), "rp_filter") + "=2. " + AddressAdvice.RETURN_PATH
                            + ", or route the replies through " + link.name() + " by connection mark");
        }
    }

    private void addSubnetHint(Pool pool, List<Link> on) {
        TreeSet<String> names = new TreeSet<>();
        boolean anyAddress = false;
        for (Link link : on) {
            names.add(link.name());
            anyAddress |= hasV4(link);
        }
        String where = "pool " + pool.name() + " is announced on " + String.join(", ", names);
        if (anyAddress) {
            add(
                    Risk.OTHER_NETWORK,
                    pool.name(),
                    where
                            + ", but its addresses are outside the subnets configured there: clients can reach them"
                            + " only if their router has a route for them to that segment",
                    "If there is no such route, check the VLAN and the interfaces in the L2Advertisement");
        } else {
            add(
                    Risk.NO_ADDRESS,
                    pool.name(),
                    where + ", which has no IPv4 address: replies to clients leave through another interface",
                    "Give the interface an address, unless there is a route for the replies");
        }
    }

    private boolean hasV4(Link link) {
        return snapshot.addresses().stream()
                .anyMatch(address -> address.interfaceName().equals(link.name())
                        && address.ip().isV4());
    }

    private static boolean hasV4(Pool pool) {
        return pool.ranges().stream().anyMatch(range -> range.family() == IpFamily.IPV4);
    }

    private void add(Risk risk, String subject, String text, String remedy) {
        Finding finding = new Finding(risk, subject, text, remedy);
        findings.putIfAbsent(finding.key(), finding);
    }
}
