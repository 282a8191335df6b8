package dev.metallbj.lab.cluster;

import static dev.metallbj.lab.cluster.product.Installation.NAMESPACE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The end-to-end steps that run on any cluster: install the chart, assign an IP, check that it is announced, restart
 * the speaker, and check again. They need only the Kubernetes API and a client on the nodes' network, 192.0.2.0/24.
 * Each wait fails after 60 s. Not thread-safe.
 */
final class AnnouncementScenario {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SERVICE = "scenario";

    /** Selects the controller's Pod, so that the Service has a ready endpoint without a second image. */
    private static final String SERVICE_MANIFEST = """
            apiVersion: v1
            kind: Service
            metadata: {name: %s, namespace: %s}
            spec:
              type: LoadBalancer
              ports: [{port: 80, targetPort: health}]
              selector: {app.kubernetes.io/component: controller}
            """.formatted(SERVICE, NAMESPACE);

    private final Helm helm;
    private final KubernetesClient kubernetes;
    private final Predicate<String> repliesToArp;

    /** @param repliesToArp sends an ARP request from outside the cluster and returns whether it got a reply */
    AnnouncementScenario(Helm helm, KubernetesClient kubernetes, Predicate<String> repliesToArp) {
        this.helm = helm;
        this.kubernetes = kubernetes;
        this.repliesToArp = repliesToArp;
    }

    /** Installs the chart and applies a pool and its advertisement immediately, so the CRDs must be served by then. */
    void install(String... helmArguments) throws IOException {
        String chart = ProjectFiles.get("helm/metallb").toString();
        List<String> arguments = new ArrayList<>(List.of(
                "install", "metallb", chart, "-n", NAMESPACE, "--create-namespace", "--wait", "--timeout", "120s"));
        arguments.addAll(List.of(helmArguments));
        helm.run(arguments.toArray(String[]::new));
        for (String file : List.of("ipaddresspool.yaml", "l2advertisement.yaml")) {
            String manifest = Files.readString(ProjectFiles.get("lab/manifests/gitops/default/" + file));
            kubernetes.resource(manifest).create();
        }
    }

    /** Creates a Service, checks its announcement before and after a restart of its speaker, and deletes it. */
    void announceAndRestartSpeaker() {
        kubernetes.resource(SERVICE_MANIFEST).create();
        String ip = Check.await(TIMEOUT, "an IP for the Service", this::serviceIps, ips -> !ips.isEmpty())
                .getFirst();
        assertTrue(ip.startsWith("192.0.2."), () -> ip + " is not from the pool");
        String node = Check.await(TIMEOUT, "one ServiceL2Status", this::announcingNodes, nodes -> nodes.size() == 1)
                .getFirst();
        Pod speaker = awaitSpeaker(node, pod -> true);
        awaitAnnouncement(speaker, ip);

        kubernetes.resource(speaker).delete();
        String oldUid = speaker.getMetadata().getUid();
        awaitAnnouncement(awaitSpeaker(node, pod -> !pod.getMetadata().getUid().equals(oldUid)), ip);
        assertEquals(List.of(ip), serviceIps());

        kubernetes.resource(SERVICE_MANIFEST).delete();
        Check.await(TIMEOUT, "no ARP reply for " + ip, () -> repliesToArp.test(ip), replied -> !replied);
    }

    private List<String> serviceIps() {
        return ServiceAddresses.of(kubernetes, NAMESPACE, SERVICE);
    }

    private List<String> announcingNodes() {
        return kubernetes
                .genericKubernetesResources("metallb.io/v1beta1", "ServiceL2Status")
                .inNamespace(NAMESPACE)
                .withLabel(ServiceL2Status.SERVICE_NAME_LABEL, SERVICE)
                .list()
                .getItems()
                .stream()
                .map(status -> status.<String>get("status", "node"))
                .filter(node -> node != null) // the speaker creates the object first and then writes its status
                .toList();
    }

    private Pod awaitSpeaker(String node, Predicate<Pod> wanted) {
        var speakers = kubernetes
                .pods()
                .inNamespace(NAMESPACE)
                .withLabel("app.kubernetes.io/component", "speaker")
                .withField("spec.nodeName", node);
        return Check.await(
                        TIMEOUT,
                        "one ready speaker Pod on " + node,
                        () -> speakers.list().getItems(),
                        pods -> pods.size() == 1
                                && wanted.test(pods.getFirst())
                                && Readiness.isPodReady(pods.getFirst()))
                .getFirst();
    }

    /** Checks the log as well, because an ARP reply alone could come from a stand-in on another node. */
    private void awaitAnnouncement(Pod speaker, String ip) {
        String name = speaker.getMetadata().getName();
        Check.await(
                TIMEOUT,
                "serviceAnnounced for " + ip + " in the log of " + name,
                () -> kubernetes.pods().inNamespace(NAMESPACE).withName(name).getLog(),
                log -> log.lines().anyMatch(line -> line.contains("\"serviceAnnounced\"") && line.contains(ip)));
        Check.await(TIMEOUT, "an ARP reply for " + ip, () -> repliesToArp.test(ip), replied -> replied);
    }
}
