package dev.metallbj.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the lab's nodes without a controller or speaker. The test itself routes a Service's IP to a node. */
@NeedsLab
class DataPathIT {
    private static final String SERVICE_IP = "192.0.2.10";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static Lab lab;
    private static ClientHost client;

    @BeforeAll
    static void build() {
        long begin = System.nanoTime();
        lab = Lab.withSharedApiServer()
                .nodes(2)
                .interfaces("eth0", "ens3")
                .nodeLabel("zone", "one")
                .start();
        client = lab.client();
        System.out.printf("lab started in %d ms%n", (System.nanoTime() - begin) / 1_000_000);
    }

    @AfterAll
    static void remove() {
        long begin = System.nanoTime();
        lab.close();
        System.out.printf("lab removed after %d ms%n", (System.nanoTime() - begin) / 1_000_000);
    }

    @Test
    void anyNodeServesAServiceIpUntilTheServiceIsDeleted() {
        lab.apiServer().manifests().applyText("""
                        apiVersion: v1
                        kind: Service
                        metadata: {name: echo}
                        spec:
                          type: LoadBalancer
                          ports: [{name: web, port: 80}, {name: dns, port: 53, protocol: UDP}]
                        """, "default", Map.of());
        assignIp("echo");

        for (LabNode node : lab.nodes()) {
            routeTo(node);
            assertTrue(Await.until(TIMEOUT, () -> body().equals(Optional.of(node.name()))), () -> node + ": " + body());
            assertEquals(Optional.of(node.name() + " ping"), client.udp(SERVICE_IP, 53, "ping"));
        }
        assertTrue(client.arp(SERVICE_IP).isEmpty(), "no kernel may answer ARP for a service's address");

        lab.kubernetes().services().inNamespace("default").withName("echo").delete();
        assertTrue(Await.until(TIMEOUT, () -> body().isEmpty()));
        assertThrows(IOException.class, () -> client.http(SERVICE_IP, 80));
    }

    @Test
    void nodesAreReadyAndHaveTheirLabelsAndAddresses() {
        for (LabNode node : lab.nodes()) {
            var object = lab.kubernetes().nodes().withName(node.name()).get();
            assertEquals(node.name(), object.getMetadata().getLabels().get("kubernetes.io/hostname"));
            assertEquals("one", object.getMetadata().getLabels().get("zone"));
            assertTrue(object.getSpec().getTaints().isEmpty(), object.getSpec().getTaints()::toString);
            assertTrue(object.getStatus().getConditions().stream()
                    .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True")));
            assertEquals(
                    node.host().addresses().v4(),
                    object.getStatus().getAddresses().getFirst().getAddress());
        }
    }

    @Test
    void endpointsAndPodsAreWrittenAsInARealCluster() {
        lab.apiServer()
                .manifests()
                .applyText(
                        "{apiVersion: v1, kind: Service, metadata: {name: slices}, spec: {ports: [{port: 80}]}}",
                        "default",
                        Map.of());
        LabNode first = lab.nodes().getFirst();
        lab.endpoints().setReady("default", "slices", lab.nodes());
        lab.endpoints().set("default", "slices", List.of(ServiceEndpoint.terminating(first)));
        var slice = lab.kubernetes()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withName("slices-lab")
                .get();
        assertEquals(1, slice.getEndpoints().size());
        assertEquals(first.name(), slice.getEndpoints().getFirst().getNodeName());
        assertTrue(slice.getEndpoints().getFirst().getConditions().getServing());

        first.addSpeakerPod(lab.namespace());
        var pod = lab.kubernetes()
                .pods()
                .inNamespace(lab.namespace())
                .withName(first.speakerPod())
                .get();
        assertEquals("Running", pod.getStatus().getPhase());
        first.deleteSpeakerPod(lab.namespace());
        assertEquals(
                0,
                lab.kubernetes()
                        .pods()
                        .inNamespace(lab.namespace())
                        .list()
                        .getItems()
                        .size());
    }

    @Test
    void aProcessInANodesNamespaceSeesItsInterfacesAndLimits() throws IOException {
        Optional<String> reason = Cgroup.unavailable();
        assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
        Cgroup limits = Cgroup.create(lab.run(), "seen", 200, 64 << 20);
        Command inspect = Command.of(
                        "inspect", List.of("/bin/sh", "-c", "ls /sys/class/net; cat " + limits.memoryLimitFile()))
                .in(lab.nodes().getFirst().host().namespace())
                .within(limits);
        Child child = lab.processes().start(inspect);
        assertEquals(0, child.awaitExit(TIMEOUT).orElseThrow(), () -> child.logTail(10));
        assertEquals(List.of("ens3", "eth0", "lo", Integer.toString(64 << 20)), Files.readAllLines(child.log()));
    }

    /** Assigns the IP as the controller would. */
    private static void assignIp(String service) {
        lab.kubernetes()
                .services()
                .inNamespace("default")
                .withName(service)
                .editStatus(object -> new ServiceBuilder(object)
                        .editOrNewStatus()
                        .editOrNewLoadBalancer()
                        .addNewIngress()
                        .withIp(SERVICE_IP)
                        .endIngress()
                        .endLoadBalancer()
                        .endStatus()
                        .build());
    }

    /** Sets the client's neighbor entry as a speaker's reply would. */
    private static void routeTo(LabNode node) {
        client.host()
                .namespace()
                .ip(
                        "neigh",
                        "replace",
                        SERVICE_IP,
                        "lladdr",
                        node.host().addresses().mac(),
                        "dev",
                        "eth0");
    }

    private static Optional<String> body() {
        try {
            return Optional.of(client.http(SERVICE_IP, 80).body());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
