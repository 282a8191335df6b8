package dev.metallbj.lab.history;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.page.PageCluster;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Plays everyday events on real speakers, and does the work of the kubelets and of the EndpointSlice controller. Each
 * event ends with all Pods running. One thread.
 */
final class EverydayCluster implements AutoCloseable {
    /** The kinds of events. */
    enum Kind {
        POD_RESTARTS,
        POD_MOVES,
        CABLE_IS_PULLED,
        CABLE_IS_PULLED_UNTIL_NOT_READY,
        NODE_IS_DRAINED,
        SPEAKER_IS_REPLACED,
        CONTROLLER_IS_REPLACED,
        IP_IS_MOVED
    }

    /** An event that has been played, and the node or Service that it was aimed at. */
    record Event(Kind kind, String subject) {
        boolean unplugs(String node) {
            return (kind == Kind.CABLE_IS_PULLED || kind == Kind.CABLE_IS_PULLED_UNTIL_NOT_READY)
                    && subject.equals(node);
        }
    }

    /** Has a Pod on every node. */
    static final String WEB = "shop/web";
    /** Has one Pod. */
    static final String MAIL = "shop/mail";
    /** Has one Pod, and {@code externalTrafficPolicy: Local}. */
    static final String DNS = "shop/dns";

    static final List<String> SERVICES = List.of(WEB, MAIL, DNS);

    private final PageCluster product = PageCluster.start(SERVICES);
    private final Lab lab = product.lab();
    private final Random random;
    private final Map<String, List<LabNode>> pods = new HashMap<>();

    EverydayCluster(Random random) {
        this.random = random;
        // Otherwise, one speaker can act on the edit before another has acted on the assignment, and both see a new IP.
        product.awaitAnnouncer(ip(DNS));
        lab.kubernetes().services().inNamespace("shop").withName("dns").edit(service -> {
            service.getSpec().setExternalTrafficPolicy("Local");
            return service;
        });
        runPods(WEB, lab.nodes());
        runPods(MAIL, List.of(any(lab.nodes())));
        runPods(DNS, List.of(any(lab.nodes())));
        product.awaitAnnouncedBy(ip(DNS), podsOf(DNS).getFirst(), "eth0");
    }

    PageCluster product() {
        return product;
    }

    String ip(String service) {
        return product.awaitAddress(service);
    }

    Event play(Kind kind) {
        // Faults aim at a node that announces an IP, and mostly at the one whose Service cannot fail over.
        LabNode node = product.awaitAnnouncer(ip(any(List.of(WEB, MAIL, DNS, DNS))));
        String subject = node.name();
        switch (kind) {
            case POD_RESTARTS -> {
                subject = any(SERVICES);
                replacePods(subject, seconds(1, 6), podsOf(subject));
            }
            case POD_MOVES -> {
                subject = DNS;
                replacePods(DNS, seconds(0, 2), List.of(another(podsOf(DNS).getFirst())));
            }
            case CABLE_IS_PULLED -> pullCable(node, () -> Await.pause(seconds(2, 36)));
            case CABLE_IS_PULLED_UNTIL_NOT_READY -> {
                pullCable(node, () -> {
                    Await.pause(seconds(6, 9));
                    setReady(node, false);
                    Await.pause(seconds(5, 8));
                });
                Await.pause(seconds(1, 3));
                setReady(node, true);
            }
            case NODE_IS_DRAINED -> drain(node);
            case SPEAKER_IS_REPLACED -> {
                node.terminateSpeakerPod(lab.namespace());
                product.speaker(node).stop();
                product.startSpeaker(node);
                product.awaitReady();
            }
            case CONTROLLER_IS_REPLACED -> {
                subject = "";
                product.controller().stop();
                product.startController();
                product.awaitReady();
            }
            case IP_IS_MOVED -> {
                subject = any(List.of(WEB, MAIL));
                moveIp(subject);
            }
        }
        product.awaitAllMembers();
        return new Event(kind, subject);
    }

    private void pullCable(LabNode node, Runnable meanwhile) {
        node.host().port().unplug();
        meanwhile.run();
        node.host().port().plugIn();
    }

    private void drain(LabNode node) {
        node.setUnschedulable(true);
        List<String> evicted = SERVICES.stream()
                .filter(service -> podsOf(service).equals(List.of(node)))
                .toList();
        evicted.forEach(service -> runPods(service, List.of()));
        Await.pause(seconds(2, 6));
        evicted.forEach(service -> runPods(service, List.of(another(node))));
        Await.pause(Duration.ofSeconds(2));
        node.setUnschedulable(false);
    }

    /** Setting the home node that a Service already has would request nothing. */
    private void moveIp(String service) {
        String home = product.service("shop", service.split("/")[1])
                .getMetadata()
                .getAnnotations()
                .get("metallb.io/home");
        List<LabNode> others = new ArrayList<>(lab.nodes());
        others.remove(product.awaitAnnouncer(ip(service)));
        others.removeIf(node -> node.name().equals(home));
        LabNode target = any(others);
        product.move(service, target);
        product.awaitAnnouncedBy(ip(service), target, "eth0");
    }

    private void replacePods(String service, Duration gap, List<LabNode> next) {
        runPods(service, List.of());
        Await.pause(gap);
        runPods(service, next);
    }

    private List<LabNode> podsOf(String service) {
        return pods.getOrDefault(service, List.of());
    }

    private void runPods(String service, List<LabNode> nodes) {
        pods.put(service, nodes);
        writeEndpoints(service, Optional.empty());
    }

    private void writeEndpoints(String service, Optional<LabNode> notReady) {
        List<ServiceEndpoint> endpoints = podsOf(service).stream()
                .map(node -> notReady.equals(Optional.of(node))
                        ? ServiceEndpoint.notReady(node)
                        : ServiceEndpoint.ready(node))
                .toList();
        lab.endpoints().set("shop", service.split("/")[1], endpoints);
    }

    /** Kubernetes marks all Pods of a NotReady node as unready. */
    private void setReady(LabNode node, boolean isReady) {
        node.setCondition("Ready", isReady ? "True" : "Unknown");
        lab.kubernetes()
                .pods()
                .inNamespace(lab.namespace())
                .withName(node.speakerPod())
                .editStatus(pod -> new PodBuilder(pod)
                        .editStatus()
                        .editFirstCondition()
                        .withStatus(isReady ? "True" : "False")
                        .withLastTransitionTime(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                        .endCondition()
                        .endStatus()
                        .build());
        SERVICES.forEach(service -> writeEndpoints(service, Optional.of(node).filter(_ -> !isReady)));
    }

    private LabNode another(LabNode node) {
        return any(lab.nodes().stream().filter(other -> !other.equals(node)).toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Duration seconds(int least, int most) {
        return Duration.ofMillis(random.nextInt(least * 1_000, most * 1_000));
    }

    @Override
    public void close() {
        product.close();
    }
}
