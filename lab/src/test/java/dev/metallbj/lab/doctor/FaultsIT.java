package dev.metallbj.lab.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.election.NodeView;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.ApiServerFirewall;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Causes faults from {@link Faults}, and checks that every view names their cause, exits with the right code and
 * returns to healthy after the fix. It also checks that routine maintenance causes no warning.
 *
 * <p>It runs a few rows of each kind, and {@link AllFaultsIT} runs all. {@code -Dfaults=wrong-interface,drain} or
 * {@code -Dfaults=all} selects others. The row {@code combinations} runs {@code -Dcombinations=N} random {@link
 * FaultCombination}s, whose seeds count up from each one in {@code -Dcombinations.seed}.
 */
@NeedsLab
@Tag("router")
class FaultsIT {
    static final String ALL = "all";

    private static final int COMBINATIONS = Integer.getInteger("combinations", 2);
    private static final String FIRST_SEEDS = System.getProperty("combinations.seed", "1");

    @AutoClose
    private final FaultRunner runner = new FaultRunner(serviceCount());

    /** Failsafe would not report a failed assumption in the test factory as a skip. */
    @BeforeAll
    static void assumeToolsAreInstalled() {
        Optional<String> missing = Router.unavailable();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        assumeTrue(Commands.find("prometheus").isPresent(), "the command prometheus is missing; install Prometheus");
    }

    /** Returns the rows to run if the property {@code faults} is not set. */
    List<String> defaultRows() {
        return List.of(
                "wrong-interface",
                "missing-advertisement",
                "misspelt-pool-in-advertisement",
                "overlapping-pools",
                "overlap-with-pool-in-use",
                "excluded-nodes",
                "wrong-interface-in-subnet",
                "exhausted-pool",
                "selector-without-namespace",
                "skipped-ips",
                "no-endpoints",
                "dead-node",
                "not-ready-node-with-speaker",
                "bgp-wrong-asn",
                "oom-killed-speakers",
                "client-network-without-carrier",
                "drain",
                "scale-to-zero",
                "ignored-requests",
                "stuck-deletion",
                "combinations");
    }

    /** Returns how many Services the faults affect. */
    int serviceCount() {
        return 1;
    }

    @TestFactory
    List<DynamicTest> everyViewReportsTheSameDiagnosis() {
        List<DynamicTest> tests = new ArrayList<>();
        Stream.of(
                        Faults.inObjects(),
                        Faults.inNetwork(),
                        Faults.slow(),
                        serviceCount() == 1 ? Faults.onTwoNetworks() : List.<List<Fault>>of(),
                        serviceCount() == 1 ? Faults.standalone() : List.<List<Fault>>of())
                .flatMap(List::stream)
                .map(faults ->
                        faults.stream().filter(fault -> isSelected(fault.name)).toList())
                .filter(faults -> !faults.isEmpty())
                .forEach(faults -> tests.add(runner.diagnose(faults)));
        Stream.of(
                        runner.maintain("rolling-restart", (cluster, _) -> cluster.rollSpeakers()),
                        runner.maintain("drain", FaultsIT::drain),
                        runner.test("scale-to-zero", FaultsIT::scaleToZero),
                        runner.test("overlap-with-pool-in-use", FaultsIT::overlapPoolInUse),
                        runner.test("wrong-interface-in-subnet", FaultsIT::patchWrongInterface),
                        runner.test("ignored-requests", FaultsIT::requestIpsWithoutEffect),
                        runner.test("node-address-as-ip", FaultsIT::serveOnNodeAddress),
                        runner.test("skipped-ips", FaultsIT::countSkippedIps),
                        runner.test("stuck-deletion", FaultsIT::deleteWithFinalizer),
                        runner.test("cilium-ingress", FaultsIT::serveLikeCiliumIngress),
                        runner.test("bgp-last-route", FaultsIT::loseBgpRoutes),
                        runner.test("bgp-last-node", FaultsIT::loseLastBgpNode),
                        runner.test("firewalled-idle-node", FaultsIT::firewallIdleNode),
                        runner.test("unreplaced-speaker", FaultsIT::deleteSpeakerWithoutReplacement),
                        runner.test("controller-cut-off", FaultsIT::cutOffController),
                        runner.test("hung-speaker", FaultsIT::pauseSpeaker),
                        runner.test("flapping-member", FaultsIT::flapCable),
                        runner.test("repeated-doctor", FaultsIT::repeatDoctor))
                .filter(test -> isSelected(test.getDisplayName()))
                .forEach(tests::add);
        if (isSelected("combinations") && serviceCount() == 1) {
            Stream.of(FIRST_SEEDS.split(",", -1))
                    .mapToLong(Long::parseLong)
                    .flatMap(first -> LongStream.range(first, first + COMBINATIONS))
                    .forEach(seed -> tests.add(runner.compare(FaultCombination.of(seed))));
        }
        assertFalse(tests.isEmpty(), () -> "no row is named " + selectedRows());
        return tests;
    }

    /** Drains a node that announces IPs, and uncordons it once they have moved. */
    private static void drain(FaultCluster cluster, StatusViews views) {
        String node = views.announcingNode();
        cluster.node(node).setUnschedulable(true);
        cluster.runPodsOn(Stream.of("node-a", "node-b", "node-c")
                .filter(name -> !name.equals(node))
                .toArray(String[]::new));
        StatusViews.await(
                Fault.DEFAULT_TIMEOUT,
                () -> assertEquals(
                        "[]",
                        views.json("services?node=" + node, 0).path("items").toString()));
        cluster.node(node).setUnschedulable(false);
        cluster.runPodsOn("node-a", "node-b", "node-c");
    }

    /** The stand-in keeps the node's IPs announced, although the DaemonSet creates no new Pod there. */
    private static void deleteSpeakerWithoutReplacement(FaultCluster cluster, StatusViews views) {
        String node = views.announcingNode();
        Runnable isAnnounced = () -> {
            assertEquals(List.of(), views.page().path("findings").findValuesAsText("id"));
            assertFalse(views.json("services?node=" + node, 0).path("items").isEmpty());
        };
        try {
            cluster.node(node).terminateSpeakerPod(cluster.lab.namespace());
            cluster.removeSpeaker(cluster.node(node));
            StatusViews.await(Fault.DEFAULT_TIMEOUT, isAnnounced);
            StatusViews.assertThroughout(Fault.DEFAULT_TIMEOUT, isAnnounced);
        } finally {
            cluster.restartSpeaker(node, Map.of());
        }
    }

    /** The controller's caches still show every IP as announced. */
    private static void cutOffController(FaultCluster cluster, StatusViews views) {
        try (var _ = new ApiServerFirewall(cluster.lab.segment())) {
            StatusViews.await(
                    Duration.ofSeconds(60),
                    () -> assertEquals(
                            List.of("api-unreachable"),
                            views.page().path("findings").findValuesAsText("id")));
            assertEquals(
                    Set.of("unknown"), Set.copyOf(views.page().path("services").findValuesAsText("level")));
            for (String command : List.of("status?", "doctor?", "why?service=default/" + FaultCluster.BYSTANDER)) {
                views.assertText(command, 1, "has not reached the API server since");
            }
        }
    }

    /** Whether a stand-in replies or the IPs move, clients reach them, and only the hung speaker's node is blamed. */
    private static void pauseSpeaker(FaultCluster cluster, StatusViews views) {
        String node = views.announcingNode();
        try {
            cluster.speaker(node).pause();
            Await.pause(FaultRunner.LATE_REPORT_PERIOD);
            StatusViews.await(statusTimeout(cluster), () -> {
                assertEquals(Set.of(), ClientView.probe(cluster).missing());
                views.assertText("why?service=default/" + cluster.services.getLast(), 0, "is announced by");
                assertEquals(
                        List.of(node),
                        views.page()
                                .path("findings")
                                .valueStream()
                                .map(problem -> problem.at("/about/name").asText())
                                .toList());
            });
        } finally {
            cluster.speaker(node).resume();
        }
    }

    /** The node is a live member whenever the views are checked, but it has left too often. */
    private static void flapCable(FaultCluster cluster, StatusViews views) {
        for (int i = 0; i < 4; i++) {
            cluster.node("node-c").host().unplug();
            StatusViews.await(
                    Fault.DEFAULT_TIMEOUT,
                    () -> assertEquals(1, cluster.speaker("node-a").members("dead")));
            cluster.node("node-c").host().plugIn();
            StatusViews.await(
                    Fault.DEFAULT_TIMEOUT,
                    () -> assertEquals(3, cluster.speaker("node-a").members("alive")));
        }
        StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> {
            assertEquals(
                    List.of("gossip-flapping"), views.page().path("findings").findValuesAsText("id"));
            views.assertText("status?", 1, "node-c", "leaving and rejoining");
        });
    }

    /** A single call must outwait the grace period, even if earlier calls opened the watches long ago. */
    private static void repeatDoctor(FaultCluster cluster, StatusViews views) {
        Fault fault = Faults.taintedNode();
        try {
            // The watches close a minute after the last call, so the slow writes to each Service come before it.
            Faults.runLocalPodsOnNodeB(cluster);
            StatusViews.await(statusTimeout(cluster), views::assertHealthy);
            Faults.evictSpeakerOfNodeB(cluster);
            Await.pause(statusTimeout(cluster));
            views.assertText("doctor?", 1, "gpu=true:NoSchedule", "speaker.tolerations");
        } finally {
            fault.fix.andThen(fault.cleanup).accept(cluster);
        }
    }

    /** A node without IPs replies to no probe. Its firewall must still be one error, also across a speaker restart. */
    private static void firewallIdleNode(FaultCluster cluster, StatusViews views) {
        Runnable isBlocked = () -> assertEquals(
                List.of("gossip-blocked"), views.page().path("findings").findValuesAsText("id"));
        try {
            cluster.node("node-b").label(NodeView.EXCLUDE_LABEL, "");
            StatusViews.await(
                    statusTimeout(cluster),
                    () -> assertEquals(
                            "[]",
                            views.json("services?node=node-b", 0).path("items").toString()));
            Faults.blockGossipOfNodeB(cluster);
            StatusViews.await(Fault.DEFAULT_TIMEOUT, isBlocked);
            StatusViews.assertThroughout(Fault.DEFAULT_TIMEOUT, isBlocked);

            cluster.restartSpeaker("node-b", Map.of());
            StatusViews.await(Fault.DEFAULT_TIMEOUT, isBlocked);
            StatusViews.assertThroughout(Fault.DEFAULT_TIMEOUT, isBlocked);

            cluster.node("node-b").host().unplug();
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> views.assertText("status?", 0, "Node node-b is down"));
        } finally {
            cluster.lab.segment().heal();
            cluster.node("node-b").host().plugIn();
            cluster.node("node-b").unlabel(NodeView.EXCLUDE_LABEL);
        }
    }

    private static void scaleToZero(FaultCluster cluster, StatusViews views) {
        cluster.runPodsOn();
        try {
            StatusViews.await(
                    Fault.DEFAULT_TIMEOUT,
                    () -> views.assertText("doctor?", 0, "no Pods", "No problems found.", "NOTE"));
            views.runOfferedCommands();
        } finally {
            cluster.runPodsOn("node-a", "node-b", "node-c");
        }
        // The pool lan is in the nodes' subnet.
        StatusViews.await(
                Fault.DEFAULT_TIMEOUT,
                () -> assertEquals(
                        List.of("not-on-link/main"), views.page().path("notes").findValuesAsText("id")));
    }

    /** The new pool's name sorts first. Deleting the pool that the fix names must not change an IP. */
    private static void overlapPoolInUse(FaultCluster cluster, StatusViews views) {
        List<JsonNode> addresses = views.json("services?", 0).findValues("addresses");
        Await.pause(Duration.ofSeconds(1)); // The resolution of a creationTimestamp.
        try {
            cluster.manifests.apply("IPAddressPool", "apps", "addresses: [192.0.2.0/28]");
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> {
                views.assertText(
                        "doctor?",
                        1,
                        "can delay new Services: IPAddressPool metallb-system/apps",
                        "correct pool \"apps\", from which no Service has an IP",
                        "Do not delete pool \"main\"");
                assertEquals(
                        List.of("error", "ok", "error"), views.json("pools?", 0).findValuesAsText("level"));
            });
        } finally {
            cluster.manifests.delete("IPAddressPool", "apps");
        }
        StatusViews.await(Fault.DEFAULT_TIMEOUT, views::assertHealthy);
        assertEquals(addresses, views.json("services?", 0).findValues("addresses"));
    }

    /** The fix has a command only for a pool in the nodes' subnet. */
    private static void patchWrongInterface(FaultCluster cluster, StatusViews views) {
        try {
            cluster.manifests.apply("L2Advertisement", "lan", "ipAddressPools: [lan], interfaces: [ens192]");
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> views.assertText("doctor?", 1, "not announced", "ens192"));
            views.runOfferedCommands();
            StatusViews.await(Fault.DEFAULT_TIMEOUT, views::assertHealthy);
        } finally {
            // Applying the manifest would keep the field that kubectl has set.
            cluster.manifests.delete("L2Advertisement", "lan");
            cluster.restoreConfiguration();
        }
    }

    /** Neither Service has a failed condition or an Event, and no node replies for the IP that the first one lists. */
    private static void requestIpsWithoutEffect(FaultCluster cluster, StatusViews views) {
        cluster.apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: listed, namespace: default}
                spec: {type: LoadBalancer, externalIPs: [203.0.113.60], ports: [{port: 80}]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: classy, namespace: default}
                spec: {type: LoadBalancer, loadBalancerClass: metallb.io/metallb, ports: [{port: 80}]}
                """);
        cluster.lab.endpoints().setReady("default", "listed", cluster.lab.nodes());
        try {
            String[] listed = {
                "default/listed has 203.0.113.60 of pool \"main\" only in spec.externalIPs",
                "metallb.io/loadBalancerIPs instead. The Service then loses"
            };
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> {
                views.assertText("doctor?", 1, listed);
                views.assertText("why?service=default/listed", 0, listed);
                views.assertText(
                        "doctor?",
                        1,
                        "NOTE default/classy has no IP and loadBalancerClass \"metallb.io/metallb\", but this installation manages only Services with no loadBalancerClass");
            });
        } finally {
            List.of("listed", "classy").forEach(cluster::deleteService);
        }
    }

    /** The node's kernel replies for its own address, whether or not its speaker may announce it. */
    private static void serveOnNodeAddress(FaultCluster cluster, StatusViews views) {
        String ip = cluster.node("node-b").addresses().v4();
        Runnable works = () -> {
            assertFalse(cluster.lab.client().arp(ip).isEmpty());
            views.assertText("why?service=default/own", 0, "is announced by node-b");
            views.assertText("status?", 0);
            assertEquals(List.of("nodes-in-pool"), views.page().path("findings").findValuesAsText("code"));
        };
        cluster.manifests.apply("IPAddressPool", "main", FaultCluster.MAIN_ADDRESSES.replace("]", ", " + ip + "/32]"));
        cluster.apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: own, namespace: default, annotations: {metallb.io/loadBalancerIPs: %s}}
                spec: {type: LoadBalancer, ports: [{port: 80}]}
                """.formatted(ip));
        cluster.lab.endpoints().setReady("default", "own", cluster.lab.nodes());
        try {
            StatusViews.await(Fault.DEFAULT_TIMEOUT, works);
            StatusViews.assertThroughout(Fault.DEFAULT_TIMEOUT, works);

            cluster.node("node-b").label(NodeView.EXCLUDE_LABEL, "");
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> {
                views.assertText("why?service=default/own", 0, "kernel replies");
                works.run();
            });
        } finally {
            cluster.node("node-b").unlabel(NodeView.EXCLUDE_LABEL);
            cluster.deleteService("own");
            cluster.restoreConfiguration();
        }
    }

    /** Of the three added IPs, one is a node's, and the lab's API server has another in its certificate. */
    private static void countSkippedIps(FaultCluster cluster, StatusViews views) {
        String addresses = Stream.of(
                        FaultCluster.BYSTANDER_IP,
                        cluster.node("node-b").addresses().v4(),
                        "198.18.0.1",
                        "198.18.0.2")
                .map(ip -> ip + "/32")
                .toList()
                .toString();
        try {
            cluster.manifests.apply("IPAddressPool", "lan", "addresses: " + addresses + ", autoAssign: false");
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> {
                assertEquals(
                        "{\"used\":1,\"free\":1}",
                        views.json("pools?", 0).at("/items/0/ipv4").toString());
                views.assertText("who?address=198.18.0.1", 1, "skipped in pool", "certificate");
            });
        } finally {
            cluster.restoreConfiguration();
        }
    }

    /** A disabled ServiceLB has left its finalizer on a Service, whose IP another Service requests. */
    private static void deleteWithFinalizer(FaultCluster cluster, StatusViews views) {
        String finalizer = "service.kubernetes.io/load-balancer-cleanup";
        String service = """
                apiVersion: v1
                kind: Service
                metadata:
                  {name: %s, namespace: default, finalizers: [%s], annotations: {metallb.io/loadBalancerIPs: 203.0.113.60}}
                spec: {type: LoadBalancer, selector: {app: shop}, ports: [{port: 443}]}
                """;
        var old = cluster.lab.kubernetes().services().inNamespace("default").withName("old");
        cluster.apply(service.formatted("old", finalizer));
        try {
            StatusViews.await(
                    Fault.DEFAULT_TIMEOUT, () -> views.assertText("why?service=default/old", 1, "no running Pod"));
            old.delete();
            String cause = "default/old is being deleted";
            StatusViews.await(Fault.DEFAULT_TIMEOUT, () -> views.assertText("doctor?", 0, cause, finalizer));
            cluster.apply(service.formatted("new", ""));
            StatusViews.await(
                    Fault.DEFAULT_TIMEOUT, () -> views.assertText("why?service=default/new", 1, cause, finalizer));
            views.runOfferedCommands();
            StatusViews.await(
                    Fault.DEFAULT_TIMEOUT,
                    () -> views.assertText("why?service=default/new", 1, "203.0.113.60", "no running Pod"));
        } finally {
            cluster.deleteService("new");
            if (old.get() != null) {
                old.accept(stored -> stored.getMetadata().getFinalizers().clear());
            }
        }
    }

    /** Cilium serves both ports in its own proxy, although the placeholder endpoint has only one. */
    private static void serveLikeCiliumIngress(FaultCluster cluster, StatusViews views) {
        try {
            cluster.setPorts(80, 443);
            cluster.usePlaceholderEndpoints();
            StatusViews.await(statusTimeout(cluster), views::assertHealthy);
            // Longer than the diagnosis's grace period.
            StatusViews.assertThroughout(Duration.ofSeconds(10), views::assertHealthy);
        } finally {
            cluster.recreateServices(Map.of());
            cluster.runPodsOn("node-a", "node-b", "node-c");
        }
    }

    /** Ends the BGP sessions one node at a time. Only the last one causes a Warning on the Service. */
    private static void loseBgpRoutes(FaultCluster cluster, StatusViews views) {
        Router router = cluster.router();
        String service = cluster.services.getFirst();
        String ip = views.json("why?service=default/" + service, 0)
                .at("/service/addresses/0")
                .asText();
        Duration timeout = statusTimeout(cluster);
        try {
            cluster.manifests.peer(router, "");
            cluster.manifests.apply("BGPAdvertisement", "main", "ipAddressPools: [main]");
            StatusViews.await(
                    timeout, () -> assertEquals(3, router.nextHops(ip + "/32").size()));
            StatusViews.await(
                    timeout,
                    () -> views.assertText("why?service=default/" + service, 0, "from node-a, node-b, node-c"));

            long before = bgpEvents(cluster, service, "announceFailed");
            cluster.router().birdc("disable node_a");
            Await.pause(FaultRunner.LATE_REPORT_PERIOD);
            assertEquals(before, bgpEvents(cluster, service, "announceFailed"), "other nodes still have routes");

            cluster.router().birdc("disable all");
            StatusViews.await(timeout, () -> assertTrue(bgpEvents(cluster, service, "announceFailed") > before));

            long assigned = bgpEvents(cluster, service, "nodeAssigned");
            cluster.router().birdc("enable all");
            StatusViews.await(timeout, () -> assertTrue(bgpEvents(cluster, service, "nodeAssigned") > assigned));
        } finally {
            cluster.router().birdc("enable all");
            Faults.removeBgp(cluster);
        }
    }

    /** The only node with a route fails. Neither a NotReady node alone nor another node's failure causes a Warning. */
    private static void loseLastBgpNode(FaultCluster cluster, StatusViews views) {
        String service = cluster.services.getFirst();
        Duration timeout = Fault.DEFAULT_TIMEOUT.plus(statusTimeout(cluster));
        LabNode last = cluster.node("node-b");
        LabNode other = cluster.node("node-c");
        try {
            cluster.manifests.apply(
                    "BGPAdvertisement",
                    "main",
                    "ipAddressPools: [main], nodeSelectors: [{matchLabels: {kubernetes.io/hostname: node-b}}]");
            cluster.manifests.peer(cluster.router(), "");
            StatusViews.await(timeout, () -> views.assertText("why?service=default/" + service, 0, "from node-b"));
            Await.pause(Fault.DEFAULT_TIMEOUT); // The speakers may still report the losses of the previous test.
            long before = bgpEvents(cluster, service, "announceFailed");

            other.host().unplug();
            other.setCondition("Ready", "Unknown");
            last.setCondition("Ready", "Unknown");
            StatusViews.assertThroughout(
                    Fault.DEFAULT_TIMEOUT, () -> assertEquals(before, bgpEvents(cluster, service, "announceFailed")));
            last.setCondition("Ready", "True");
            other.host().plugIn();
            other.setCondition("Ready", "True");
            StatusViews.await(timeout, views::assertHealthy);

            last.host().unplug();
            last.setCondition("Ready", "Unknown");
            StatusViews.await(timeout, () -> assertEquals(before + 1, bgpEvents(cluster, service, "announceFailed")));
            views.assertText("why?service=default/" + service, 0, "node node-b, which had the last route, is down");
        } finally {
            for (LabNode node : List.of(last, other)) {
                node.host().plugIn();
                node.setCondition("Ready", "True");
            }
            Faults.removeBgp(cluster);
        }
    }

    private static Duration statusTimeout(FaultCluster cluster) {
        return Fault.DEFAULT_TIMEOUT.plus(Fault.TIME_PER_STATUS.multipliedBy(cluster.services.size()));
    }

    private static long bgpEvents(FaultCluster cluster, String service, String reason) {
        return cluster
                .lab
                .kubernetes()
                .v1()
                .events()
                .inNamespace("default")
                .withField("involvedObject.name", service)
                .list()
                .getItems()
                .stream()
                .filter(event ->
                        event.getReason().equals(reason) && event.getMessage().contains("protocol \"bgp\""))
                .mapToLong(Event::getCount)
                .sum();
    }

    private List<String> selectedRows() {
        return List.of(
                System.getProperty("faults", String.join(",", defaultRows())).split(","));
    }

    private boolean isSelected(String row) {
        return selectedRows().contains(ALL) || selectedRows().contains(row);
    }
}
