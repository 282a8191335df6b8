package dev.metallbj.lab.product;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.NetworkEmulator;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs one of three speakers in a {@link LinuxGuest}, on a VLAN of a real active-backup bond. The guest is slow, so the
 * failover time is raised, and the test measures no times.
 */
@NeedsLab
@Alone
@Tag("slow")
class BondAndVlanIT {
    /**
     * The guest's NIC has no carrier to lose. So the guest contains a switch, whose ports {@code p0} and {@code p1} carry
     * the lab's segment as VLAN 20, and the node is a namespace with two cables to that switch.
     */
    private static final String DEVICES = """
            ip netns add node
            node() { ip -n node "$@"; }
            ip netns exec node sysctl -q net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
            ip netns exec node sysctl -q net.ipv6.conf.default.accept_dad=0
            ip link add switch up type bridge vlan_filtering 1 mcast_snooping 0
            ip link set vec0 master switch up && bridge vlan add dev vec0 vid 20 pvid untagged
            for i in 0 1; do ip link add p$i master switch up type veth peer name eth$i netns node; done
            bridge vlan add dev p0 vid 20 && bridge vlan add dev p1 vid 20
            node link add bond0 address NODE_MAC type bond mode active-backup miimon 100
            node link set eth0 master bond0 && node link set eth1 master bond0
            node link set bond0 up && node link set lo up
            node link add link bond0 name bond0.20 up type vlan id 20
            node address add NODE_V4/24 dev bond0.20 && node address add NODE_V6/64 dev bond0.20
            """;

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: ["V4", "V6"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            """;

    private static final DualStackService ON_GUEST = service("on-guest", 128);
    private static final DualStackService ON_HOST = service("on-host", 129);

    @AutoClose
    private Lab lab;

    private LinuxGuest guest;
    private LabNode guestNode;
    private LabNode hostNode;
    private GuestCluster cluster;

    private static DualStackService service(String name, int number) {
        return new DualStackService(
                "default", name, IpAddress.parse("198.51.100." + number), IpAddress.parse("2001:db8:51::1:" + number));
    }

    @BeforeEach
    void start() {
        UnpackedPackages packages = UnpackedPackages.of("uml");
        lab = Lab.withSharedApiServer().withoutDataPath().start();
        guestNode = lab.nodes().get(0);
        hostNode = lab.nodes().get(1);
        guest = new LinuxGuest(lab, guestNode, packages);
        AddressPlan.Addresses addresses = guestNode.addresses();
        guest.run(DEVICES.replace("NODE_MAC", addresses.mac())
                .replace("NODE_V4", addresses.v4())
                .replace("NODE_V6", addresses.v6()));
        // Only the guest replies to pings for its Service.
        ON_GUEST.ips().forEach(ip -> guest.run("node address add " + ip + " dev lo"));

        cluster = new GuestCluster(lab, guest);
        Map<String, String> pools = Map.of("V4", NetworkEmulator.POOL_V4, "V6", NetworkEmulator.POOL_V6);
        lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), pools);
    }

    @Test
    void noIpMovesWhenAPortFailsOrASpeakerRestarts() {
        try (ServiceMonitor monitor = ServiceMonitor.start(lab, lab.client(), DualStackService.PORT)) {
            announce(ON_GUEST, guestNode, monitor);
            announce(ON_HOST, hostNode, monitor);
            cluster.settle();
            // Forget the samples from before the IPs were at their nodes.
            List.of(ON_GUEST, ON_HOST).forEach(service -> service.ips().forEach(monitor::watch));
            assertGuestIsReachable("at first");

            guest.run("ip netns exec node grep -q 'Currently Active Slave: eth0' /proc/net/bonding/bond0");
            guest.run("ip link set p0 down");
            assertGuestIsReachable("after the bond's active port failed");

            cluster.restartGuestSpeaker(() -> assertGuestIsReachable("while its speaker restarts"));
            cluster.restartHostSpeaker();
            assertGuestIsReachable("in the end");

            ON_GUEST.ips().forEach(ip -> cluster.assertStayed(monitor.history(ip), guestNode));
            ON_HOST.ips().forEach(ip -> cluster.assertStayed(monitor.history(ip), hostNode));
        }
        cluster.assertNoWarningEvents();
    }

    private void announce(DualStackService service, LabNode node, ServiceMonitor monitor) {
        service.create(lab, "Cluster");
        ServiceHome.set(lab.kubernetes(), service.namespace(), service.name(), node);
        lab.endpoints().setReady(service.namespace(), service.name(), lab.nodes());
        service.ips().forEach(ip -> cluster.awaitAnnouncement(monitor, ip, node));
    }

    private void assertGuestIsReachable(String when) {
        cluster.assertReachable(lab.client(), ON_GUEST.ips(), when);
    }
}
