package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.TwoNetworkCluster.Network.INTERNAL;
import static dev.metallbj.lab.product.TwoNetworkCluster.Network.PUBLIC;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.product.TwoNetworkCluster.Observation;
import dev.metallbj.lab.product.TwoNetworkCluster.ServiceIp;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Splits the cluster network between the first node and the others, while the clients' network keeps working. Checks
 * that the client's IPv4 and IPv6 traffic arrives at a node that can reach a Pod of the Service.
 *
 * <p>The tests write what Kubernetes would: the nodes that have lost the API server become NotReady, and their
 * endpoints unready, although the Pods keep running.
 */
@NeedsLab
@Alone
class SplitClusterNetworkIT {
    private static final String NAMESPACE = "default";

    /** Speakers react to a split within this time. */
    private static final Duration REACTION_TIME = Duration.ofSeconds(10);

    /** Long enough for the speakers to read a change, and for a wrong withdrawal to show. */
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(3);

    /** Covers the controller's grace period for a missing status. */
    private static final Duration DIAGNOSIS_TIME = Duration.ofSeconds(60);

    @AutoClose
    private TwoNetworkCluster cluster;

    private Lab lab;
    private LabNode first;
    private List<LabNode> others;
    private List<ServiceIp> ips;

    /** The nodes of each Service's Pods. */
    private final Map<String, List<LabNode>> pods = new HashMap<>();

    /** Each test needs its own cluster, because TCP's backoff stalls the speakers' watches long after a fault ends. */
    @BeforeEach
    void start() {
        cluster = TwoNetworkCluster.start();
        lab = cluster.product().lab();
        first = lab.nodes().getFirst();
        others = lab.nodes().subList(1, lab.nodes().size());
        ips = cluster.ips(ip -> ip.network() == PUBLIC);
        placePods(cluster.ips(), lab.nodes());
        cluster.reset();
        // As in the gateway guide, no Service is announced on the cluster network.
        cluster.ips(ip -> ip.network() == INTERNAL).forEach(ip -> {
            cluster.deleteService(ip.service());
            pods.remove(ip.service());
        });
    }

    @Test
    void eachIpGoesToTheSideOfItsPodsWithoutAChangeInTheApi() {
        placePods(ipsOf(first), others);
        placePods(ipsOf(others.getFirst()), List.of(first));
        assertStayHome(ips, WATCH_PERIOD);

        first.host().port(INTERNAL.interfaceName).unplug();
        cluster.await("the client reaches a Pod", ips, REACTION_TIME, this::reachesPod);
        assertStayHome(ipsOf(others.getLast()), WATCH_PERIOD);
        assertReachPods();

        markNotReady(List.of(first));
        assertReachPods();
    }

    /** The first change in the API is the one that makes the first node withdraw its IPs. */
    @Test
    void aWorkerAnnouncesTheIpsWhenAFirewallCutsOffTheOnlyControlPlaneNode() {
        placePods(ips, others);
        assertStayHome(ips, Duration.ofSeconds(1));

        lab.segment().blockIpBetweenNodes(first.host());
        others.forEach(node -> lab.segment().cutFromControlPlane(node.host()));
        assertStayHome(ipsOf(others.getFirst()), WATCH_PERIOD);
        markNotReady(others);
        cluster.await("the client reaches a Pod", ips, REACTION_TIME, this::reachesPod);
        assertReachPods();
    }

    @Test
    @Tag("slow")
    void aNodeBehindAFirewallAnnouncesTheIpsOfWhichItHasTheOnlyPod() {
        placePods(ipsOf(others.getFirst()), List.of(first));
        placePods(ipsOf(first), others);
        assertStayHome(ips, Duration.ofSeconds(1));

        lab.segment().blockIpBetweenNodes(first.host());
        lab.segment().cutFromControlPlane(first.host());
        assertStayHome(ipsOf(others.getLast()), WATCH_PERIOD);
        makeUnrelatedChange();
        cluster.await("the client reaches a Pod", ips, REACTION_TIME, this::reachesPod);
        markNotReady(List.of(first));
        assertReachPods();
    }

    @Test
    @Tag("slow")
    void oneOfTwoSpeakersLosesItsIpsWithItsCableToThePodsOnAThirdNode() {
        others.subList(1, others.size()).forEach(cluster.product()::removeSpeaker);
        cluster.product().awaitMembers(2);
        placePods(ips, List.of(others.getLast()));
        assertStayHome(ipsOf(first), WATCH_PERIOD);

        first.host().port(INTERNAL.interfaceName).unplug();
        cluster.await("the client reaches a Pod", ips, REACTION_TIME, this::reachesPod);
        assertReachPods();
    }

    @Test
    @Tag("slow")
    void theOtherNodesAnnounceTheirServicesWhenTheNodeOfTheApiServerIsCutOff() {
        placePods(ipsOf(first), others.subList(0, 2));
        placePods(ipsOf(others.getFirst()), others.subList(0, 2));
        assertStayHome(ips, Duration.ofSeconds(1));

        lab.segment().cutFromNodes(first.host());
        others.forEach(node -> lab.segment().cutFromControlPlane(node.host()));
        assertStayHome(ipsOf(others.getFirst()), WATCH_PERIOD);
        cluster.await("the client reaches a Pod", ips, REACTION_TIME, this::reachesPod);
        assertDoctorAllowsForTheSplit();
        markNotReady(others);
        assertReachPods();
    }

    /** The nodes that announce the IPs cannot write their statuses. */
    private void assertDoctorAllowsForTheSplit() {
        Supplier<String> doctor =
                () -> ProductFixture.statusPage(lab, "/doctor").replaceAll("\\s+", " ");
        assertTrue(
                Await.until(
                        DIAGNOSIS_TIME,
                        () -> doctor.get().contains("a node without access to the API server may be announcing")),
                doctor);
        String text = doctor.get();
        assertTrue(text.contains("ERROR") && text.contains("VPN"), text);
        assertFalse(text.contains("not announced"), text);
    }

    @Test
    @Tag("slow")
    void blockedGossipAloneMovesNothing() {
        placePods(ipsOf(first), others);
        placePods(ipsOf(others.getFirst()), List.of(first));

        lab.segment().block(first.host(), GossipSetup.PORT);

        assertStayHomeWhileTheApiChanges();
    }

    @Test
    @Tag("slow")
    void aNodeThatLosesOnlyTheApiServerKeepsItsIps() {
        lab.segment().cutFromControlPlane(first.host());

        assertStayHomeWhileTheApiChanges();
    }

    @Test
    @Tag("slow")
    void anApiOutageAloneMovesNothing() {
        lab.nodes().forEach(node -> lab.segment().cutFromControlPlane(node.host()));

        assertStayHomeWhileTheApiChanges();
    }

    private void assertStayHomeWhileTheApiChanges() {
        makeUnrelatedChange();
        assertStayHome(ips, WATCH_PERIOD);
        makeUnrelatedChange();
        assertStayHome(ips, REACTION_TIME);
    }

    private void assertStayHome(List<ServiceIp> checked, Duration period) {
        cluster.assertHolds("the IPs stay at their home nodes", checked, period, Observation::isAtHome);
    }

    private void assertReachPods() {
        cluster.assertHolds("the client reaches a Pod", ips, WATCH_PERIOD, this::reachesPod);
    }

    /** Every lab node responds to the client, but a real one would need a Pod on its side of the split. */
    private boolean reachesPod(Observation seen) {
        return seen.isServed()
                && Objects.requireNonNull(pods.get(seen.ip().service())).stream()
                        .anyMatch(node -> node.equals(first) == seen.isServedBy(first));
    }

    private List<ServiceIp> ipsOf(LabNode home) {
        return ips.stream().filter(ip -> ip.home().equals(home)).toList();
    }

    private void placePods(List<ServiceIp> serviceIps, List<LabNode> nodes) {
        serviceIps.stream().map(ServiceIp::service).distinct().forEach(service -> {
            pods.put(service, nodes);
            lab.endpoints().setReady(NAMESPACE, service, nodes);
        });
    }

    /** Objects change all the time in a busy cluster, which shows a speaker that its view is outdated. */
    private void makeUnrelatedChange() {
        others.getLast().label("example.com/changed-at", Long.toString(System.currentTimeMillis()));
    }

    private void markNotReady(List<LabNode> unreachable) {
        unreachable.forEach(node -> node.setCondition("Ready", "Unknown"));
        pods.forEach((service, nodes) -> lab.endpoints()
                .set(
                        NAMESPACE,
                        service,
                        nodes.stream()
                                .map(node -> unreachable.contains(node)
                                        ? ServiceEndpoint.notReady(node)
                                        : ServiceEndpoint.ready(node))
                                .toList()));
    }
}
