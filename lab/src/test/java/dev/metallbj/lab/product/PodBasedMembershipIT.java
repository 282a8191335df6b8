package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks that, without gossip, the speaker Pods determine which node announces. Two of three nodes have a speaker. The
 * tests update the Pods as the DaemonSet controller, the kubelet and the node controller would, and restore the
 * cluster.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PodBasedMembershipIT {
    private static final String SYSTEM = "metallb-system";
    private static final String IP = "192.0.2.53";

    /** A move takes milliseconds, but the machine is shared. */
    private static final Duration MOVE_LIMIT = Duration.ofSeconds(5);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final Map<LabNode, ComponentProcess> speakers = new HashMap<>();

    @AutoClose
    private Lab lab;

    /** The owner and its successor rank second and third. The node that ranks first has no speaker. */
    private LabNode owner;

    private LabNode successor;

    @BeforeAll
    void start() {
        lab = Lab.withSharedApiServer()
                .nodes(3)
                .namespace(SYSTEM)
                .withoutGossip()
                .start();
        List<LabNode> ranking = new ArrayList<>(lab.nodes());
        ranking.remove(ProductFixture.electionWinner(IP, ranking));
        owner = ProductFixture.electionWinner(IP, ranking);
        ranking.remove(owner);
        successor = ranking.getFirst();

        ComponentProcess controller = lab.startController();
        for (LabNode node : List.of(owner, successor)) {
            createPod(node);
            startSpeaker(node);
        }
        for (LabNode node : List.of(owner, successor)) {
            speaker(node).awaitReady(START_TIMEOUT);
            report(node, true);
        }
        controller.awaitReady(START_TIMEOUT);
        apply(SYSTEM, "ipaddresspool.yaml");
        apply(SYSTEM, "l2advertisement.yaml");
        apply("default", "service.yaml");
        lab.endpoints().setReady("default", "dns", lab.nodes());
    }

    @Test
    @Order(1)
    void aNodeWithoutASpeakerDoesNotWin() {
        assertTrue(Await.until(TIMEOUT, () -> answers().equals(List.of(mac(owner)))), this::failureMessage);
        awaitStatusOf(owner);
    }

    /** Follows a rolling update: the Pod terminates, and its replacement is created and becomes ready. */
    @Test
    @Order(2)
    void theIpMovesWhenThePodTerminatesAndReturnsWhenItsReplacementIsReady() {
        try (ResolutionProbe arp = ResolutionProbe.start(lab.client(), IP)) {
            long deletedAt = System.nanoTime();
            pod(owner).delete(); // the Pod remains until the kubelet confirms its exit
            assertTrue(pod(owner).get().isMarkedForDeletion());
            awaitAnsweredBy(successor, arp);
            assertMove(arp, deletedAt);
            awaitStatusOf(successor);
            assertEquals(0, speaker(owner).stop());
            pod(owner).withGracePeriod(0).delete();

            long gone = System.nanoTime();
            createPod(owner);
            startSpeaker(owner);
            report(owner, false);
            speaker(owner).awaitReady(START_TIMEOUT);
            long ready = System.nanoTime();
            assertEquals(
                    Set.of(mac(successor)), arp.report().between(gone, ready).replyMacs());
            report(owner, true);
            awaitAnsweredBy(owner, arp);
            assertMove(arp, ready);
        }
    }

    /** The node controller marks the Pods of an unreachable node as not ready. */
    @Test
    @Order(3)
    void theIpMovesWhenTheNodeBecomesUnreachable() {
        try (ResolutionProbe arp = ResolutionProbe.start(lab.client(), IP)) {
            speaker(owner).kill();
            long noticed = System.nanoTime();
            report(owner, false);
            awaitAnsweredBy(successor, arp);
            assertMove(arp, noticed);
            startSpeaker(owner);
            speaker(owner).awaitReady(START_TIMEOUT);
            long ready = System.nanoTime();
            report(owner, true);
            awaitAnsweredBy(owner, arp);
            assertMove(arp, ready);
        }
    }

    /** Asserts one announcer before and one after the move, with at most a short gap or overlap. */
    private void assertMove(ResolutionProbe arp, long begin) {
        ResolutionReport report = arp.report().between(begin, System.nanoTime());
        Duration unanswered = ResolutionProbe.INTERVAL.multipliedBy(report.unanswered());
        assertTrue(unanswered.compareTo(MOVE_LIMIT) < 0, () -> report.timeline(begin));
        assertTrue(report.duplicates().duration().compareTo(MOVE_LIMIT) < 0, () -> report.timeline(begin));
    }

    private void awaitAnsweredBy(LabNode node, ResolutionProbe arp) {
        long begin = System.nanoTime();
        assertTrue(
                Await.until(MOVE_LIMIT, () -> answers().equals(List.of(mac(node)))),
                () -> "not " + node + " but "
                        + arp.report().between(begin, System.nanoTime()).timeline(begin) + "; " + failureMessage());
    }

    /** Waits until {@code kubectl get servicel2statuses} would show this node. */
    private void awaitStatusOf(LabNode node) {
        String uid = pod(node).get().getMetadata().getUid();
        assertTrue(Await.until(TIMEOUT, () -> statusOwners().equals(List.of(uid))), () -> uid + " " + statusOwners());
    }

    private List<String> statusOwners() {
        return lab
                .kubernetes()
                .genericKubernetesResources("metallb.io/v1beta1", "ServiceL2Status")
                .inNamespace(SYSTEM)
                .list()
                .getItems()
                .stream()
                .flatMap(status -> status.getMetadata().getOwnerReferences().stream())
                .filter(reference -> reference.getKind().equals("Pod"))
                .map(reference -> reference.getUid())
                .toList();
    }

    private List<MacAddress> answers() {
        return lab.client().resolve(IP, Duration.ofMillis(200)).stream()
                .map(answer -> answer.mac())
                .toList();
    }

    private static MacAddress mac(LabNode node) {
        return ProductFixture.mac(node, "eth0");
    }

    private String failureMessage() {
        return IP + " is announced by the wrong node; " + ProductFixture.log(speaker(owner)) + "\n"
                + ProductFixture.log(speaker(successor));
    }

    private ComponentProcess speaker(LabNode node) {
        return requireNonNull(speakers.get(node), node + " has no speaker");
    }

    private void startSpeaker(LabNode node) {
        Map<String, String> environment =
                new HashMap<>(lab.apiServer().podEnvironment(lab.user(ComponentProcess.Kind.SPEAKER)));
        environment.put("METALLB_NAMESPACE", SYSTEM);
        environment.put("METALLB_POD_NAME", node.speakerPod());
        environment.put("METALLB_NODE_NAME", node.name());
        environment.put("METALLB_ML_LABELS", GossipSetup.LABELS);
        speakers.put(
                node,
                ComponentProcess.start(
                        lab.processes(),
                        new ComponentProcess.StartOptions(
                                ComponentProcess.Kind.SPEAKER,
                                node.speakerPod(),
                                node.host().namespace(),
                                List.of(),
                                environment,
                                Optional.empty())));
    }

    private void apply(String namespace, String file) {
        lab.apiServer().manifests().apply(ProjectFiles.get("lab/manifests/dns-server/" + file), namespace, Map.of());
    }

    private PodResource pod(LabNode node) {
        return lab.kubernetes().pods().inNamespace(SYSTEM).withName(node.speakerPod());
    }

    private void createPod(LabNode node) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName(node.speakerPod())
                .addToLabels("app.kubernetes.io/name", "metallb")
                .addToLabels("app.kubernetes.io/component", "speaker")
                .endMetadata()
                .withNewSpec()
                .withNodeName(node.name())
                .withHostNetwork(true)
                .addNewContainer()
                .withName("speaker")
                .withImage("example.com/speaker:1")
                .endContainer()
                .endSpec()
                .build();
        lab.kubernetes().pods().inNamespace(SYSTEM).resource(pod).create();
    }

    private void report(LabNode node, boolean ready) {
        pod(node)
                .editStatus(pod -> new PodBuilder(pod)
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withConditions()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus(ready ? "True" : "False")
                        .endCondition()
                        .endStatus()
                        .build());
    }
}
