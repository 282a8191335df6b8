package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.apiserver.RequestKinds;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.gossipnodes.GossipOnlyNodes;
import dev.metallbj.lab.gossipnodes.L2StatusWriter;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the API requests and gratuitous bursts per moved Service after a node fails. This is a short version of the
 * {@code scale} benchmark.
 */
@NeedsLab
@Tag("slow")
class FailoverRequestsIT {
    private static final int MOVING = 30;
    private static final int STAYING = 3;
    private static final double MAX_REQUESTS_PER_SERVICE = 4.2;
    /** A generous limit for steps that take seconds on an idle machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: [192.0.2.0/24]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            """;
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME}
            spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{name: dns, port: 53, protocol: UDP}]}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: NAME, labels: {kubernetes.io/service-name: NAME}}
            addressType: IPv4
            ports: [{name: dns, port: 53, protocol: UDP}]
            endpoints: [{addresses: [198.51.100.11], conditions: {ready: true}}]
            """;

    @Test
    void failoverCostsFourWritesPerServiceAndOneBurstPerMovedIp() {
        try (Lab lab = Lab.builder()
                .nodes(1)
                .withoutDataPath()
                .audited()
                .crds(ProjectFiles.get("crds/manifests"))
                .start()) {
            GossipOnlyNodes crowd = new GossipOnlyNodes(lab, 1);
            LabNode survivor = lab.nodes().getFirst();
            LabNode failing = crowd.nodes().getFirst();
            Map<String, String> staying = addresses(survivor, failing, STAYING);
            Map<String, String> moving = addresses(failing, survivor, MOVING);
            lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of());
            staying.forEach((service, ip) -> create(lab, service, ip));
            moving.forEach((service, ip) -> create(lab, service, ip));
            crowd.startAll();
            ComponentProcess speaker = lab.startSpeaker(survivor);
            L2StatusWriter statuses = new L2StatusWriter(lab.kubernetes(), lab.namespace());
            moving.keySet().forEach(service -> statuses.write(failing, "default", service));
            speaker.awaitReady(TIMEOUT);
            // A speaker that joins last takes over no IPs unless it is made their home node.
            staying.keySet().forEach(service -> ServiceHome.set(lab.kubernetes(), "default", service, survivor));
            await("statuses", lab, staying.size(), moving.size());
            assertTrue(
                    Await.every(
                            POLL_INTERVAL, TIMEOUT, () -> speakerRequests(lab).count("create", "events") == STAYING),
                    "Events of the first announcements");
            assertTrue(
                    Await.every(
                            POLL_INTERVAL,
                            TIMEOUT,
                            () -> speakerRequests(lab).count("patch", "configurationstates/status") > 0),
                    "the first report of the speaker");
            RequestKinds before = speakerRequests(lab);
            crowd.cut(failing);
            speaker.awaitLog(line -> line.reportsDeathOf(failing.name()), TIMEOUT);
            await("statuses after the node failure", lab, STAYING + MOVING, 0);
            assertTrue(
                    Await.every(
                            POLL_INTERVAL,
                            TIMEOUT,
                            () -> speakerRequests(lab).since(before).count("create", "events") == MOVING),
                    "Events of the takeovers");
            RequestKinds cost = speakerRequests(lab).since(before);
            System.out.println("requests for " + MOVING + " Services that move: " + cost.counts());
            assertEquals(MOVING, cost.count("delete", "servicel2statuses"), cost::toString);
            assertEquals(MOVING, cost.count("create", "servicel2statuses"), cost::toString);
            assertEquals(MOVING, cost.count("patch", "servicel2statuses/status"), cost::toString);
            assertTrue(cost.total() <= MAX_REQUESTS_PER_SERVICE * MOVING, cost::toString);
            assertEquals(
                    Stream.concat(staying.values().stream(), moving.values().stream())
                            .sorted()
                            .toList(),
                    bursts(speaker),
                    "exactly one gratuitous burst per IP");
        }
    }

    private static List<String> bursts(ComponentProcess speaker) {
        return speaker.log().stream()
                .filter(line -> line.event().equals("gratuitousBurst"))
                .map(line -> line.field("ip"))
                .sorted()
                .toList();
    }

    private static RequestKinds speakerRequests(Lab lab) {
        return lab.apiServer().requestsOf(lab.user(ComponentProcess.Kind.SPEAKER));
    }

    /** Returns {@code count} IPs for which {@code winner} wins the election, by Service name. */
    private static Map<String, String> addresses(LabNode winner, LabNode other, int count) {
        Map<String, String> addresses = new LinkedHashMap<>();
        IpAddress next = IpAddress.parse("192.0.2.1");
        while (addresses.size() < count) {
            List<String> order =
                    NodeOrder.of(next, List.of(winner.name(), other.name())).nodes();
            if (order.getFirst().equals(winner.name())) {
                addresses.put("of-" + winner.name() + "-" + addresses.size(), next.toString());
            }
            next = next.next();
        }
        return addresses;
    }

    /** Creates a Service and writes its IP to the status, so that no controller is needed. */
    private static void create(Lab lab, String name, String ip) {
        lab.apiServer().manifests().applyText(SERVICE, "default", Map.of("NAME", name));
        lab.kubernetes()
                .services()
                .inNamespace("default")
                .withName(name)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"loadBalancer\": {\"ingress\": [{\"ip\": \"" + ip + "\"}]}}}");
    }

    /** Waits until each of the two nodes has the given number of complete ServiceL2Status objects. */
    private static void await(String what, Lab lab, int ofSurvivor, int ofFailing) {
        String survivor = lab.nodes().getFirst().name();
        Map<Boolean, Long> wanted = Map.of(true, (long) ofSurvivor, false, (long) ofFailing);
        boolean reached = Await.every(POLL_INTERVAL, TIMEOUT, () -> {
            Map<Boolean, Long> present = new LinkedHashMap<>(Map.of(true, 0L, false, 0L));
            present.putAll(statuses(lab).stream()
                    .filter(one -> one.getStatus() != null)
                    .collect(Collectors.groupingBy(
                            one -> survivor.equals(one.getMetadata().getLabels().get(ServiceL2Status.NODE_LABEL)),
                            Collectors.counting())));
            return present.equals(wanted);
        });
        assertTrue(reached, () -> what + ": " + statuses(lab).size());
    }

    private static List<ServiceL2Status> statuses(Lab lab) {
        return lab.kubernetes()
                .resources(ServiceL2Status.class)
                .inNamespace(lab.namespace())
                .list()
                .getItems();
    }
}
