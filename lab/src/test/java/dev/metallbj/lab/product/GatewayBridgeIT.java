package dev.metallbj.lab.product;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.manual.Manual;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.ClientHost;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the layout of {@code docs/guides/gateway.md}: a floating IP on a public network in which no node has an address.
 * The public interface of one node, a {@link LinuxGuest}, is a bridge of Open vSwitch's kernel datapath.
 */
@NeedsLab
@Alone
@Tag("slow")
class GatewayBridgeIT {
    private static final String PUBLIC_INTERFACE = "ens3";
    private static final IpAddress FLOATING_IP = IpAddress.parse("203.0.113.10");

    /**
     * The bridge has the name that the guide uses for the public interface, and the MAC address of its uplink. The
     * database server needs a writable {@code /tmp}. Open vSwitch 3.1 counts no CPUs during the first 10 s after boot,
     * and a switch daemon that starts then creates no thread to receive packets.
     *
     * <p>The guest's NIC has no carrier to lose, so the uplinks lead to the ports {@code p0} and {@code p1} of a switch
     * in the guest. They are VLANs, which the speaker can tell from a Pod's veth.
     */
    private static final String DEVICES = """
            modprobe --all openvswitch overlay
            ip netns add node
            node() { ip -n node "$@"; }
            ovs() { ip netns exec node OVS_ENVIRONMENT "$@"; }
            ip netns exec node sysctl -q net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
            ip netns exec node sysctl -q net.ipv6.conf.default.accept_dad=0
            ip link set vec0 netns node name eth0 address NODE_MAC up && node link set lo up
            node address add NODE_V4/24 dev eth0
            ip link add switch up type bridge vlan_filtering 1 mcast_snooping 0
            ip link set vec1 master switch up && bridge vlan add dev vec1 vid 20 pvid untagged
            for i in 0 1; do ip link add p$i master switch up type veth peer name veth$i netns node; done
            for i in 0 1; do bridge vlan add dev p$i vid 20 && node link set veth$i up; done
            node link add link veth0 name uplink address PUBLIC_MAC up type vlan id 20
            node link add link veth1 name spare type vlan id 20
            node link add pod_h up type veth peer name pod netns 1 && ip link set pod up
            ovs ovsdb-tool create /run/conf.db OVS_ROOT/usr/share/openvswitch/vswitch.ovsschema
            mkdir /run/upper /run/work
            overlay='mount -t overlay -o lowerdir=/tmp,upperdir=/run/upper,workdir=/run/work none /tmp && exec "$@"'
            ovs sh -c "$overlay" overlay ovsdb-server /run/conf.db --remote=punix:/run/db.sock --detach
            while [ "$(cut -d . -f 1 /proc/uptime)" -le 10 ]; do sleep 0.2; done
            ovs ovs-vsctl --no-wait init && ovs ovs-vswitchd --detach
            ovs ovs-vsctl add-br ens3 -- set bridge ens3 other-config:hwaddr=PUBLIC_MAC -- add-port ens3 uplink
            ovs ovs-vsctl add-br br-int -- add-port br-int pod_h
            node link set ens3 up
            node -details link show ens3 | grep -qw openvswitch
            node route add VISITOR dev ens3
            node address add FLOATING_IP dev lo
            """;

    /** The Service that Envoy Gateway creates for the guide's Gateway. */
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: envoy, annotations: {metallb.io/loadBalancerIPs: 203.0.113.10}}
            spec:
              type: LoadBalancer
              loadBalancerClass: metallb
              externalTrafficPolicy: Cluster
              ports: [{name: http, port: 80}]
            """;

    @AutoClose
    private Lab lab;

    private ClientHost visitor;
    private LinuxGuest guest;
    private GuestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        UnpackedPackages uml = UnpackedPackages.of("uml");
        UnpackedPackages ovs = UnpackedPackages.of("ovn");
        lab = Lab.withSharedApiServer().withoutDataPath().start();
        NetworkSegment publicNetwork = NetworkSegment.createAdditional(lab.run(), "public");
        visitor = new ClientHost(publicNetwork.addClient("visitor", 1), lab.run());
        for (int i = 0; i < lab.nodes().size(); i++) {
            Host host = lab.nodes().get(i).host();
            publicNetwork.addInterface(host, PUBLIC_INTERFACE, AddressPlan.node(i, 1));
            host.namespace().ip("addr", "flush", "dev", PUBLIC_INTERFACE, "scope", "global");
        }
        LabNode guestNode = lab.nodes().getFirst();
        guest = new LinuxGuest(lab, guestNode, uml);
        guest.run(DEVICES.replace("NODE_MAC", guestNode.addresses().mac())
                .replace("NODE_V4", guestNode.addresses().v4())
                .replace(
                        "PUBLIC_MAC",
                        guestNode.host().port(PUBLIC_INTERFACE).addresses().mac())
                .replace("VISITOR", visitor.host().addresses().v4())
                .replace("FLOATING_IP", FLOATING_IP.toString())
                .replace("OVS_ROOT", ovs.root().toString())
                .replace("OVS_ENVIRONMENT", String.join(" ", ovs.command(List.of("OVS_RUNDIR=/run")))));
        cluster = new GuestCluster(lab, guest, "--lb-class=metallb");

        Manual.examples().stream()
                .filter(example -> example.page().equals("docs/guides/gateway.md"))
                .flatMap(example -> example.objects().stream())
                .filter(object -> object.path("apiVersion").asText().startsWith("metallb.io/"))
                .forEach(object -> lab.apiServer().manifests().applyText(object.toString(), lab.namespace(), Map.of()));
        lab.apiServer().manifests().applyText(SERVICE, "default", Map.of());
        lab.endpoints().setReady("default", "envoy", lab.nodes());
    }

    @Test
    void theFloatingIpStaysWhenItsSpeakerRestarts() {
        LabNode guestNode = lab.nodes().get(0);
        LabNode hostNode = lab.nodes().get(1);
        try (ServiceMonitor monitor = ServiceMonitor.start(lab, visitor, DualStackService.PORT)) {
            moveTo(guestNode, monitor);
            assertGuestIsReachable("at first");
            cluster.restartGuestSpeaker(() -> assertGuestIsReachable("while its speaker restarts"));
            assertGuestIsReachable("after its speaker has restarted");
            cluster.assertStayed(monitor.history(FLOATING_IP), guestNode);

            moveTo(hostNode, monitor);
            cluster.restartHostSpeaker();
            cluster.assertStayed(monitor.history(FLOATING_IP), hostNode);
        }
        cluster.assertNoWarningEvents();
    }

    @Test
    void theFloatingIpMovesOnlyWhenTheBridgeHasNoUplinkLeft() {
        LabNode guestNode = lab.nodes().get(0);
        LabNode hostNode = lab.nodes().get(1);
        lab.nodes().get(2).setUnschedulable(true);
        try (ServiceMonitor monitor = ServiceMonitor.start(lab, visitor, DualStackService.PORT)) {
            moveTo(guestNode, monitor);
            guest.run("ip link set p0 down");
            cluster.awaitAnnouncement(monitor, FLOATING_IP, hostNode);

            guest.run("""
                    ovs ovs-vsctl del-port uplink -- add-bond ens3 bond0 uplink spare
                    node link set spare up && ip link set p0 up
                    """);
            cluster.settle();
            moveTo(guestNode, monitor);
            guest.run("ip link set p0 down");
            cluster.settle();
            assertGuestIsReachable("after the bond has lost the member with the bridge's MAC address");
            cluster.assertStayed(monitor.history(FLOATING_IP), guestNode);

            guest.run("ovs ovs-vsctl del-port bond0 -- add-port ens3 uplink -- add-port ens3 spare");
            cluster.settle();
            assertGuestIsReachable("through the bridge's second NIC");

            guest.run("ip link set p1 down");
            cluster.awaitAnnouncement(monitor, FLOATING_IP, hostNode);
        }
    }

    private void moveTo(LabNode node, ServiceMonitor monitor) {
        ServiceHome.set(lab.kubernetes(), "default", "envoy", node);
        cluster.awaitAnnouncement(monitor, FLOATING_IP, node);
        cluster.settle();
        // Forget the samples from before the IP was at the node.
        monitor.watch(FLOATING_IP);
    }

    /** Only the guest replies to pings for the floating IP. */
    private void assertGuestIsReachable(String when) {
        cluster.assertReachable(visitor, List.of(FLOATING_IP), when);
    }
}
