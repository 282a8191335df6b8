package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static dev.metallbj.lab.product.ProductFixture.mac;
import static dev.metallbj.lab.product.WebService.IP;
import static dev.metallbj.lab.product.WebService.IPV6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.probe.ArpPacket;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs three nodes that have a {@link SparePort} and systemd's default of {@code rp_filter=2} (behaviour 6.3). */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SparePortIT {
    private static final String ROUTED_IP = "192.0.2.1";
    private static final String VLAN_IP = "203.0.113.200";
    private static final String VLAN = "eth0.20";
    private static final int CONNECTIONS = 24;

    @AutoClose
    private ProductFixture product;

    @AutoClose
    private PacketCapture capture;

    private Lab lab;
    private LabNode owner;

    @BeforeAll
    void start() {
        lab = Lab.withSharedApiServer().interfaces("eth0", SparePort.NAME).start();
        for (LabNode node : lab.nodes()) {
            SparePort.unconfigure(node);
            node.host().namespace().sysctl("ipv4/conf/all/rp_filter", "2");
        }
        capture = PacketCapture.onBridge(lab.segment(), "arp");
        product = ProductFixture.startIn(lab);
        WebService.create(product);
        product.awaitMembers(3);
        owner = product.awaitAnnouncer(IP, lab.nodes());
    }

    @Test
    @Order(1)
    void everyConnectionWorks() throws IOException {
        assertServedBy(owner);
        assertNoSparePortWasAdvertised();
        awaitReplies(IPV6, mac(owner, "eth0"), mac(owner, SparePort.NAME));
    }

    @Test
    @Order(2)
    void thePluginListsOnlyTheAnnouncingInterface() throws IOException {
        String spare = mac(owner, SparePort.NAME).toString();
        assertTrue(Await.until(TIMEOUT, () -> plugin("doctor").out().contains("No problems found")));
        assertFalse(plugin("doctor").out().contains("rp_filter"));
        assertFalse(plugin("who " + IP).expect(0, "eth0").out().contains(spare));
        plugin("who " + IPV6).expect(0, spare);
        plugin("test " + IP).expect(0, mac(owner, "eth0") + " belongs to " + owner.name());

        Namespace client = lab.client().host().namespace();
        client.ip("neigh", "replace", IP, "lladdr", spare, "dev", "eth0");
        plugin("test " + IP).expect(1, "The interface with " + spare + " does not announce the IP");
        client.ip("neigh", "del", IP, "dev", "eth0");
        assertServedBy(owner);
    }

    @Test
    @Order(3)
    void aPoolInNoSubnetGetsANote() {
        createServiceInOwnPool("routed", ROUTED_IP);
        awaitReplies(ROUTED_IP, mac(owner, "eth0"), mac(owner, SparePort.NAME));

        assertTrue(Await.until(TIMEOUT, () -> plugin("doctor").out().contains("eth1 has no IPv4 address")));
        plugin("doctor").expect(0, "pool routed", "list the clients' interfaces in the L2Advertisement");
    }

    /** Because of the routed IP, the stand-in also uses its own spare port. */
    @Test
    @Order(4)
    void aStandInNamesNoSparePort() throws IOException {
        owner.terminateSpeakerPod(lab.namespace());
        assertEquals(0, product.speaker(owner).stop());
        awaitReplies(ROUTED_IP, mac(owner, "eth0"), mac(owner, SparePort.NAME));
        assertServedBy(owner);

        product.startSpeaker(owner).awaitReady(Duration.ofSeconds(60));
        product.awaitMembers(3);
        assertServedBy(owner);
        assertNoSparePortWasAdvertised();
    }

    @Test
    @Order(5)
    void aClientReturnsFromAPortThatLosesItsAddress() throws IOException {
        Namespace node = owner.host().namespace();
        MacAddress spare = mac(owner, SparePort.NAME);
        // The node's own address: with a route, this is how a node reaches its macvlan Pods.
        node.ip("addr", "add", owner.addresses().v4() + "/32", "dev", SparePort.NAME);
        awaitReplies(IP, mac(owner, "eth0"), spare);
        awaitEndOfClaims();
        lab.client()
                .host()
                .namespace()
                .ip("neigh", "replace", IP, "lladdr", spare.toString(), "nud", "stale", "dev", "eth0");

        SparePort.unconfigure(owner);

        assertTrue(Await.until(TIMEOUT, () -> lab.client().neighbor(IP).equals(Optional.of(mac(owner, "eth0")))));
        awaitReplies(IP, mac(owner, "eth0"));
        assertServedBy(owner);
    }

    /** This follows the manual's advice for a node that loses only its main interface. */
    @Test
    @Order(6)
    void withANamedInterfaceTheIpFailsOverAlthoughTheSparePortStaysUp() throws IOException {
        var advertisement = lab.kubernetes()
                .resources(L2Advertisement.class)
                .inNamespace(lab.namespace())
                .withName("first");
        advertisement.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"interfaces\": [\"eth0\"]}}");
        awaitReplies(ROUTED_IP, mac(owner, "eth0"));

        owner.host().port("eth0").unplug();
        assertServedBy(awaitSuccessor());

        owner.host().plugIn();
        product.awaitMembers(3);
        advertisement.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"interfaces\": null}}");
        product.moveIpTo(IP, owner);
    }

    @Test
    @Order(7)
    void aFailoverUsesNoSparePort() throws IOException {
        capture.clear();
        owner.host().unplug();
        assertServedBy(awaitSuccessor());
        assertNoSparePortWasAdvertised();

        owner.host().plugIn();
        product.awaitMembers(3);
        product.moveIpTo(IP, owner);
    }

    @Test
    @Order(8)
    void aStoragePortIsSilentOnlyInStrictMode() throws IOException {
        for (int i = 0; i < lab.nodes().size(); i++) {
            namespace(i).ip("addr", "add", "203.0.113." + (11 + i) + "/25", "dev", SparePort.NAME);
        }
        awaitReplies(IP, mac(owner, "eth0"), mac(owner, SparePort.NAME));
        assertServedBy(owner);

        setRpFilter(1);
        awaitReplies(IP, mac(owner, "eth0"));
        assertServedBy(owner);

        setRpFilter(2);
        lab.nodes().forEach(SparePort::unconfigure);
    }

    @Test
    @Order(9)
    void aVlanWithoutAddressesOrAFilterWorksAlthoughALocalBridgeCoversThePool() throws IOException {
        addVlanAndLocalBridges();
        createServiceInOwnPool("vlan", VLAN_IP);

        // The speaker's status updates are batched.
        String silent = "On " + owner.name() + ", " + VLAN + " and " + SparePort.NAME + " do not announce the IP";
        assertTrue(Await.until(TIMEOUT, () -> plugin("test " + VLAN_IP).out().contains(silent)));
        plugin("test " + VLAN_IP).expect(1, "no ARP reply.\n" + silent, "net.ipv4.conf.all.rp_filter to 0");

        // A client behind a router sees only that the connection fails.
        Namespace client = lab.client().host().namespace();
        client.ip("route", "replace", VLAN_IP, "via", "198.51.100.249");
        plugin("test " + VLAN_IP).expect(1, "breaks at 80/TCP", silent);
        routeThroughVlan();

        setRpFilter(0);
        assertTrue(Await.until(TIMEOUT, () -> plugin("test " + VLAN_IP).exit() == 0));
        assertServedBy(owner, VLAN_IP);
    }

    private void addVlanAndLocalBridges() {
        NetworkSegment vlan = NetworkSegment.createAdditional(lab.run(), "vlan");
        for (int i = 0; i < lab.nodes().size(); i++) {
            vlan.addInterface(lab.nodes().get(i).host(), VLAN, AddressPlan.node(i, 2));
            namespace(i)
                    .ipBatch(List.of(
                            "addr flush dev " + VLAN + " scope global",
                            "link add br-app up type bridge",
                            "link add veth-app up master br-app type veth peer name veth-container",
                            "link set veth-container up",
                            "addr add 203.0.113.129/25 dev br-app"));
        }
        vlan.addInterface(lab.client().host(), "eth1", AddressPlan.client(2));
        routeThroughVlan();
    }

    /** The replies return through eth0, as they do through a router. */
    private void routeThroughVlan() {
        Host client = lab.client().host();
        client.namespace()
                .ip(
                        "route",
                        "replace",
                        VLAN_IP,
                        "dev",
                        "eth1",
                        "src",
                        client.addresses().v4());
    }

    private Namespace namespace(int node) {
        return lab.nodes().get(node).host().namespace();
    }

    private void setRpFilter(int mode) {
        lab.nodes().forEach(node -> node.host().namespace().sysctl("ipv4/conf/all/rp_filter", String.valueOf(mode)));
    }

    private LabNode awaitSuccessor() {
        LabNode successor =
                product.owners(product.awaitFirstReplies(IP)).iterator().next();
        assertNotEquals(owner, successor);
        return successor;
    }

    private void createServiceInOwnPool(String name, String ip) {
        WebService.createInOwnPool(product, name, ip, "Cluster");
        product.serveEverywhere("default", name);
        product.setHome("default", name, owner);
    }

    private Plugin.Result plugin(String arguments) {
        return Plugin.runOn(lab, lab.client().host(), arguments);
    }

    private void assertServedBy(LabNode node) throws IOException {
        assertServedBy(node, IP);
    }

    private void assertServedBy(LabNode node, String ip) throws IOException {
        for (int i = 0; i < CONNECTIONS; i++) {
            lab.client().flushNeighbors();
            assertEquals(node.name(), lab.client().http(ip, 80).body());
        }
    }

    private void awaitReplies(String ip, MacAddress... expected) {
        ProductFixture.awaitReplies(Set.of(expected), () -> Set.copyOf(product.replyMacs(ip)), () -> ip);
    }

    /** Otherwise, the claims of the restarted speaker would correct the client. */
    private void awaitEndOfClaims() {
        Await.settled(Duration.ofMillis(1_500), TIMEOUT, () -> advertisedMacs().count());
    }

    private void assertNoSparePortWasAdvertised() {
        Set<MacAddress> spare =
                lab.nodes().stream().map(node -> mac(node, SparePort.NAME)).collect(Collectors.toSet());
        assertTrue(advertisedMacs().findAny().isPresent());
        assertEquals(List.of(), advertisedMacs().filter(spare::contains).toList());
    }

    private Stream<MacAddress> advertisedMacs() {
        return capture.frames().stream()
                .flatMap(frame -> frame.arp().stream())
                .filter(packet -> packet.senderIp().equals(IpAddress.parse(IP)))
                .map(ArpPacket::senderMac);
    }
}
