package dev.metallbj.lab.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.node.SpeakerImage;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.runtime.report.StatusPatch;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A sound cluster gives no finding; then everything that can be wrong is made wrong at once, and each fault is found. Four speakers on a real wire, a real API
 * server, and objects of what there is no machine for.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FaultsIT {
    private static final String OPERATOR = "metallb-system";
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** A blocked port is told from a busy member after a minute. */
    private static final Duration LONG = Duration.ofSeconds(75);

    private static final String DOCTOR = "http://127.0.0.1:7480/doctor?format=json";

    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/loadBalancerIPs: "ADDRESS"}}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            """;

    private final Map<Node, Program> speakers = new HashMap<>();
    private Lab lab;

    @BeforeAll
    void start() {
        lab = Lab.withSharedApiServer()
                .nodes(4)
                .namespace(OPERATOR)
                .withoutDataPath()
                .nodeLabel("kubernetes.io/arch", "amd64")
                .start();
        apply("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: home}
                spec: {addresses: [198.51.100.200-198.51.100.210]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: home}
                spec: {ipAddressPools: [home]}
                """);
        Program controller = lab.startController("--processors=amd64", "--deployment=metallb-controller");
        lab.nodes().forEach(node -> speakers.put(node, lab.startSpeaker(node)));
        serve("web", "198.51.100.200");
        controller.awaitReady(PATIENCE);
    }

    @AfterAll
    void end() {
        if (lab != null) {
            lab.close();
        }
    }

    private Node node(String name) {
        return lab.node(name);
    }

    private void apply(String yaml) {
        lab.apiServer().manifests().applyText(yaml, OPERATOR, Map.of());
    }

    private void serve(String name, String address) {
        lab.apiServer().manifests().applyText(SERVICE, "default", Map.of("NAME", name, "ADDRESS", address));
        lab.endpoints().setReady("default", name, lab.nodes());
    }

    private void restart(Node node, Map<String, String> environment) {
        Program before = speakers.get(node);
        if (before != null) {
            before.stop();
        }
        speakers.put(node, lab.startSpeaker(node, List.of(), environment, Optional.empty()));
    }

    /** As {@code kubectl metallb doctor -o json} shows them. */
    private JsonNode findings() {
        try {
            Http.Reply reply = Http.get(lab.segment().namespace(), DOCTOR, PATIENCE, Map.of());
            assertEquals(200, reply.status(), reply::body);
            return new ObjectMapper().readTree(reply.body());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Set<String> ids() {
        Set<String> ids = new TreeSet<>();
        findings().forEach(one -> ids.add(one.path("id").asText()));
        return ids;
    }

    private List<NodeReport> reports() {
        try {
            return lab.kubernetes().resources(ConfigurationState.class).inNamespace(OPERATOR).list().getItems().stream()
                    .map(state -> NodeReport.of(state.getStatus()))
                    .filter(report -> !report.links().isEmpty())
                    .toList();
        } catch (KubernetesClientException notYet) {
            // Of a kind that the API server has just learnt: "storage is (re)initializing".
            if (notYet.getCode() != TOO_MANY_REQUESTS) {
                throw notYet;
            }
            return List.of();
        }
    }

    /** The speakers' Pods have been ready for an hour: the doctor waits for those that have just begun. */
    private void letAnHourPass() {
        String then = Instant.now()
                .minus(Duration.ofHours(1))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        lab.kubernetes()
                .pods()
                .inNamespace(OPERATOR)
                .withLabel("app.kubernetes.io/component", "speaker")
                .resources()
                .forEach(pod -> pod.editStatus(one -> {
                    one.getStatus().getConditions().forEach(condition -> condition.setLastTransitionTime(then));
                    return one;
                }));
    }

    private void awaitFound(Duration limit, String... ids) {
        Set<String> seen = new HashSet<>();
        Await.every(Duration.ofMillis(500), limit, () -> {
            seen.addAll(ids());
            return seen.containsAll(List.of(ids));
        });
        Set<String> missing = new TreeSet<>(List.of(ids));
        missing.removeAll(seen);
        assertEquals(Set.of(), missing, () -> "not found; there are " + String.join("\n", ids()));
    }

    @Test
    @Order(1)
    void aSoundClusterGivesNone() {
        assertTrue(Await.until(PATIENCE, () -> reports().size() == 4), () -> "who reports: " + reports());
        letAnHourPass();
        assertEquals("[]", findings().toString());
        assertEquals("eth0", reports().getFirst().links().getFirst().name());
    }

    @Test
    @Order(2)
    void whatIsWrongAtNodesIsFound() {
        lab.segment().blockUdp(node("node-c").host(), GossipSetup.PORT); // takes a minute to be noticed
        Namespace a = node("node-a").host().namespace();
        a.sysctl("ipv4/conf/all/arp_ignore", "0");
        a.ip("link", "add", "kube-ipvs0", "type", "veth", "peer", "name", "ipvs");
        a.ip("link", "set", "kube-ipvs0", "arp", "off");
        a.ip("addr", "add", "198.51.100.201/32", "dev", "kube-ipvs0");
        Namespace b = node("node-b").host().namespace();
        b.sysctl("ipv4/conf/eth0/rp_filter", "1");
        b.ip("link", "add", "uplink", "type", "veth", "peer", "name", "router");
        b.ipBatch(List.of("link set uplink up", "link set router up", "route replace default dev uplink"));
        lab.addClient("stranger", 1).host().namespace().ip("addr", "add", "198.51.100.202/32", "dev", "eth0");
        serve("taken", "198.51.100.202");
        lab.segment().inspectAnswers();
        restart(node("node-b"), Map.of());
        restart(node("node-d"), lab.gossip().withKey("other", "not the same secret"));
        awaitFound(
                PATIENCE,
                "IpvsWithoutStrictArp/kube-ipvs0/node-a",
                "ReversePathFilter/eth0/node-b",
                "GossipWrongKey/node-d/node-a",
                "GossipWrongKey/node-a/node-d",
                "FramesBlocked/eth0/node-b");
        assertTrue(ids().stream().anyMatch(id -> id.startsWith("AddressConflict/198.51.100.202/")), () -> "" + ids());
        restart(node("node-d"), Map.of("METALLB_ML_BIND_ADDR", "192.0.2.250"));
    }

    @Test
    @Order(3)
    void whatIsWrongWithPoolsIsFound() {
        node("node-b").label("rack", "1");
        node("node-b").label("node.kubernetes.io/exclude-from-external-load-balancers", "");
        apply("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: forgotten}
                spec: {addresses: [192.0.2.0/28]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: rack}
                spec: {addresses: [192.0.2.16/28]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: rack}
                spec: {ipAddressPools: [rack], nodeSelectors: [{matchLabels: {rack: "1"}}]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: nodes}
                spec: {addresses: [198.51.100.8/29]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: nodes}
                spec: {ipAddressPools: [nodes, typo]}
                """);
        awaitFound(
                PATIENCE, "no-advertisement/forgotten", "excluded/rack", "nodes-in-pool/nodes", "unknown-pool/nodes");
        apply("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: twice}
                spec: {addresses: [192.0.2.0/24]}
                """);
        awaitFound(PATIENCE, "configuration");
    }

    @Test
    @Order(4)
    void whatIsWrongWithTheInstallationIsFound() {
        extraNode("mute", 10, Map.of()).addSpeakerPod(OPERATOR, SpeakerImage.OURS);
        extraNode("old", 11, Map.of()).addSpeakerPod(OPERATOR, SpeakerImage.OURS);
        reportOf("old", "0.0.9");
        extraNode("mainframe", 12, Map.of("kubernetes.io/arch", "s390x"));
        apply("""
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: metallb-speaker, labels: {app.kubernetes.io/component: speaker}}
                spec:
                  selector: {matchLabels: {app: x}}
                  template:
                    metadata: {labels: {app: x}}
                    spec: {containers: [{name: speaker, image: x}]}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: controller}
                spec:
                  selector: {matchLabels: {app: metallb, component: controller}}
                  template:
                    metadata: {labels: {app: metallb, component: controller}}
                    spec: {containers: [{name: controller, image: "quay.io/metallb/controller:v0.15.2"}]}
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: metallb-webhook-configuration}
                webhooks:
                - name: ipaddresspoolvalidationwebhook.metallb.io
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  failurePolicy: Ignore
                  clientConfig: {service: {name: metallb-webhook-service, namespace: metallb-system}}
                  rules: [{apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [DELETE], resources: [ipaddresspools]}]
                """);
        lab.kubernetes()
                .apps()
                .daemonSets()
                .inNamespace(OPERATOR)
                .withName("metallb-speaker")
                .editStatus(set -> {
                    set.getStatus().setDesiredNumberScheduled(7);
                    set.getStatus().setCurrentNumberScheduled(6);
                    return set;
                });
        lab.kubernetes().namespaces().withName(OPERATOR).edit(namespace -> {
            Map<String, String> labels = new HashMap<>(namespace.getMetadata().getLabels());
            labels.put("pod-security.kubernetes.io/enforce", "baseline");
            namespace.getMetadata().setLabels(labels);
            return namespace;
        });
        letAnHourPass();
        awaitFound(
                PATIENCE,
                "no-report/mute",
                "versions",
                "no-image/mainframe",
                "speaker-missing/metallb-speaker",
                "another-controller/controller",
                "pod-security/" + OPERATOR);
    }

    private Node extraNode(String name, int index, Map<String, String> labels) {
        Node node = new Node(name, AddressPlan.node(index, 0), lab.kubernetes());
        Map<String, String> all = new HashMap<>(Map.of("kubernetes.io/arch", "amd64"));
        all.putAll(labels);
        node.register(all);
        return node;
    }

    private void reportOf(String node, String version) {
        ConfigurationState state = new ConfigurationState();
        state.getMetadata().setNamespace(OPERATOR);
        state.getMetadata().setName("speaker-" + node);
        state.getMetadata().setLabels(Map.of("metallb.io/component-type", "speaker", "metallb.io/node-name", node));
        StatusPatch.write(
                lab.kubernetes(),
                ConfigurationState.class,
                lab.kubernetes().resource(state).create(),
                new ConfigurationState.Status(
                        ConfigurationState.Result.VALID,
                        "",
                        List.of(new Condition(
                                "speakerVersion",
                                ConditionStatus.TRUE,
                                null,
                                "2026-01-01T00:00:00Z",
                                "Reported",
                                version))));
    }

    @Test
    @Order(6)
    void portsThatAreBlockedOrTakenAreFound() {
        awaitFound(LONG, "GossipBindFailed/192.0.2.250:7946/node-d", "GossipUdpBlocked/node-c/node-a");
        findings().forEach(one -> assertFalse(one.path("remedy").asText().isBlank(), one::toString));
    }
}
