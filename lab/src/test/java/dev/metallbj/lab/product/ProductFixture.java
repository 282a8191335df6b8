package dev.metallbj.lab.product;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.probe.ResolutionReply;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs a controller and speakers in a lab, and provides the checks that the tests share. Use from one thread. */
final class ProductFixture implements AutoCloseable {
    /**
     * The timeout for anything that normally takes well under a second. It is generous because the machine is shared.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration ARP_WINDOW = Duration.ofMillis(200);

    /** How long an awaited state must last. Longer than a failover, so that a flapping state does not pass. */
    private static final Duration STEADY_PERIOD = Duration.ofMillis(400);

    private final Lab lab;
    private ComponentProcess controller;
    private final Map<LabNode, ComponentProcess> speakers = new LinkedHashMap<>();

    private ProductFixture(Lab lab, String... flags) {
        this.lab = lab;
        this.controller = lab.startController(flags);
        for (LabNode node : lab.nodes()) {
            speakers.put(node, lab.startSpeaker(node, flags));
        }
    }

    /** Starts a lab with the CRDs, one controller and a speaker on each node, and waits until all are ready. */
    static ProductFixture start(Lab.Builder builder, String... flags) {
        return startIn(builder.crds(ProjectFiles.get("crds/manifests")).start(), flags);
    }

    /** Like {@link #start}, in a running lab that has the CRDs. */
    static ProductFixture startIn(Lab lab, String... flags) {
        try {
            ProductFixture product = new ProductFixture(lab, flags);
            product.awaitReady();
            return product;
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    /**
     * Like {@link #start}, but no component can reach the API server until {@code meanwhile} returns.
     *
     * @param meanwhile runs while the components cannot become ready
     */
    static ProductFixture startWithoutApiServer(
            Lab.Builder builder, Consumer<ProductFixture> meanwhile, String... flags) {
        Lab lab = builder.crds(ProjectFiles.get("crds/manifests")).start();
        try {
            lab.nodes().forEach(node -> lab.segment().cutFromControlPlane(node.host()));
            ProductFixture product = new ProductFixture(lab, flags);
            // The cut does not affect the controller, which may be ready by now.
            product.controller.stop();
            lab.apiServer().stop();
            product.controller = lab.startController(flags);
            meanwhile.accept(product);
            lab.apiServer().start();
            lab.segment().heal();
            product.awaitReady();
            return product;
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    void awaitReady() {
        controller.awaitReady(Duration.ofSeconds(60));
        speakers.values().forEach(speaker -> speaker.awaitReady(Duration.ofSeconds(60)));
    }

    Lab lab() {
        return lab;
    }

    ComponentProcess controller() {
        return controller;
    }

    ComponentProcess speaker(LabNode node) {
        return requireNonNull(speakers.get(node), node + " has no speaker");
    }

    /** Restarts a node's speaker after it has exited. Returns immediately. */
    ComponentProcess startSpeaker(LabNode node, String... flags) {
        return startSpeaker(node, Map.of(), flags);
    }

    /** Like {@link #startSpeaker(Node, String...)}, with additional environment variables. */
    ComponentProcess startSpeaker(LabNode node, Map<String, String> environment, String... flags) {
        ComponentProcess speaker = lab.startSpeaker(node, List.of(flags), environment, Optional.empty());
        speakers.put(node, speaker);
        return speaker;
    }

    /** Like {@link #startSpeaker(LabNode, String...)}, with resource limits. */
    ComponentProcess startSpeaker(LabNode node, Cgroup limits) {
        ComponentProcess speaker = lab.startSpeaker(node, List.of(), Map.of(), Optional.of(limits));
        speakers.put(node, speaker);
        return speaker;
    }

    /** Starts a node's speaker from another build after the previous one has exited. Returns immediately. */
    ComponentProcess startSpeakerOf(Path build, LabNode node) {
        ComponentProcess speaker = lab.startSpeakerOf(build, node);
        speakers.put(node, speaker);
        return speaker;
    }

    /** Stops the controller and starts that of another build. Returns immediately. */
    void replaceController(Path build) {
        controller.stop();
        controller = lab.startControllerOf(build);
    }

    /** Restarts each speaker whose failover time has grown after a false failover, and waits until it is ready. */
    void resetFailoverTimes() {
        for (LabNode node : List.copyOf(speakers.keySet())) {
            if (speaker(node).log().stream().anyMatch(line -> line.event().equals("falseFailover"))) {
                System.out.println("restarting the speaker of " + node + " after a false failover");
                speaker(node).stop();
                startSpeaker(node).awaitReady(Duration.ofSeconds(60));
                awaitMembers(speakers.size());
            }
        }
    }

    /** Stops a node's speaker permanently and deletes its Pod. */
    void removeSpeaker(LabNode node) {
        speaker(node).stop();
        speakers.remove(node);
        node.deleteSpeakerPod(lab.namespace());
    }

    List<ComponentProcess> speakers() {
        return List.copyOf(speakers.values());
    }

    /** Returns the body of a path of the controller's status page. Fails unless the status is 200. */
    static String statusPage(Lab lab, String path) {
        try {
            Http.Reply reply = Http.get(
                    lab.segment().namespace(),
                    "http://127.0.0.1:" + ComponentProcess.STATUS_PAGE_PORT + path,
                    Duration.ofSeconds(20),
                    Map.of());
            assertEquals(200, reply.status(), reply::body);
            return reply.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until every speaker counts this many live members. */
    void awaitMembers(int wanted) {
        List<Integer> all = Collections.nCopies(speakers.size(), wanted);
        assertTrue(
                Await.stable(STEADY_PERIOD, TIMEOUT, () -> membersAlive().equals(all)),
                () -> "the speakers count " + membersAlive() + " members alive, not " + wanted + "; "
                        + log(speakers().getFirst()));
    }

    private List<Integer> membersAlive() {
        return speakers.values().stream()
                .map(speaker -> speaker.members("alive"))
                .toList();
    }

    /** Applies {@code lab/manifests/FILE} as {@code kubectl -n NAMESPACE apply -f} does. */
    void apply(String namespace, String file) {
        lab.apiServer().manifests().apply(ProjectFiles.get("lab/manifests/" + file), namespace, Map.of());
    }

    void delete(String namespace, String file) {
        lab.apiServer().manifests().delete(ProjectFiles.get("lab/manifests/" + file), namespace, Map.of());
    }

    /** Gives a Service one ready endpoint on each node. */
    void serveEverywhere(String namespace, String service) {
        lab.endpoints().setReady(namespace, service, lab.nodes());
    }

    /** Creates {@code my-service} from {@code gitops/default}, waits until it is announced, and returns its IP. */
    String announceMyService() {
        apply(lab.namespace(), "gitops/default/ipaddresspool.yaml");
        apply(lab.namespace(), "gitops/default/l2advertisement.yaml");
        apply("default", "gitops/default/service.yaml");
        String ip = awaitAddress("default", "my-service");
        serveEverywhere("default", "my-service");
        awaitAnnouncer(ip, lab.nodes());
        return ip;
    }

    /**
     * Creates {@code dns} from {@code dns-server}, waits until this IP is announced, and returns the announcing node.
     */
    LabNode announceDns(String ip) {
        apply(lab.namespace(), "dns-server/ipaddresspool.yaml");
        apply(lab.namespace(), "dns-server/l2advertisement.yaml");
        apply("default", "dns-server/service.yaml");
        awaitAddress("default", "dns", ip);
        serveEverywhere("default", "dns");
        return awaitAnnouncer(ip, lab.nodes());
    }

    Service service(String namespace, String name) {
        return lab.kubernetes().services().inNamespace(namespace).withName(name).require();
    }

    /** Returns the IPs in the Service's status. */
    List<String> addresses(String namespace, String name) {
        return ServiceAddresses.of(service(namespace, name));
    }

    /** Waits until the Service has exactly this address. */
    void awaitAddress(String namespace, String name, String expected) {
        Await.until(TIMEOUT, () -> addresses(namespace, name).equals(List.of(expected)));
        assertEquals(List.of(expected), addresses(namespace, name), namespace + "/" + name + "; " + log(controller));
    }

    /** Waits until the Service has an address, and returns it. */
    String awaitAddress(String namespace, String name) {
        assertTrue(
                Await.until(TIMEOUT, () -> !addresses(namespace, name).isEmpty()),
                () -> namespace + "/" + name + " got no address; " + log(controller));
        return addresses(namespace, name).getFirst();
    }

    /**
     * Moves the IP to the node that ranks first by hash, and waits until only that node replies, on any interface.
     * Tests can then compute both the owner and its successor.
     */
    LabNode awaitAnnouncer(String ip, List<LabNode> candidates) {
        LabNode winner = electionWinner(ip, candidates);
        Await.until(TIMEOUT, () -> replyingNodes(ip).size() == 1);
        if (!replyingNodes(ip).equals(Set.of(winner))) {
            setHome(ip, winner);
        }
        awaitReplies(Set.of(winner), () -> replyingNodes(ip), () -> ip + "; " + log(speaker(winner)));
        return winner;
    }

    /** Returns the nodes that reply to one ARP request or neighbor solicitation. */
    Set<LabNode> replyingNodes(String ip) {
        return owners(replyMacs(ip));
    }

    /** Returns the nodes that have these MACs. */
    Set<LabNode> owners(List<MacAddress> macs) {
        return macs.stream().map(this::owner).collect(Collectors.toSet());
    }

    private LabNode owner(MacAddress mac) {
        return lab.nodes().stream()
                .filter(node -> node.host().ports().stream()
                        .anyMatch(
                                port -> MacAddress.parse(port.addresses().mac()).equals(mac)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(mac + " is no node's"));
    }

    /** Moves an IP back to a node and waits until only that node replies. */
    void moveIpTo(String ip, LabNode node) {
        setHome(ip, node);
        awaitAnnouncedBy(ip, node, "eth0");
    }

    private void setHome(String ip, LabNode node) {
        Service service = lab.kubernetes().services().inAnyNamespace().list().getItems().stream()
                .filter(one -> ServiceAddresses.of(one).contains(ip))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no Service has " + ip));
        ServiceHome.set(
                lab.kubernetes(),
                service.getMetadata().getNamespace(),
                service.getMetadata().getName(),
                node);
    }

    void awaitAnnouncedBy(String ip, LabNode node, String interfaceName) {
        List<MacAddress> expected = List.of(mac(node, interfaceName));
        awaitReplies(expected, () -> replyMacs(ip), () -> ip + " on " + node + "; " + log(speaker(node)));
    }

    /**
     * Waits until consecutive probes get the expected replies. A single probe proves little, because it misses a reply
     * whenever the machine delays it beyond the probe's window.
     */
    static <T> void awaitReplies(T expected, Supplier<T> probe, Supplier<String> context) {
        assertTrue(
                Await.stable(STEADY_PERIOD, TIMEOUT, () -> probe.get().equals(expected)),
                () -> "expected steady replies from " + expected + ", but got " + probe.get() + ": " + context.get());
    }

    /** Returns the MACs in the replies to the first probe that gets any, or an empty list after the timeout. */
    List<MacAddress> awaitFirstReplies(String ip) {
        List<MacAddress> replies = new ArrayList<>();
        Await.until(TIMEOUT, () -> replies.addAll(replyMacs(ip)));
        return replies;
    }

    /** Waits until no node replies for the IP. */
    void awaitNoReply(String ip) {
        Await.until(TIMEOUT, () -> replyMacs(ip).isEmpty());
        assertEquals(List.of(), replyMacs(ip), () -> ip + " should not be answered");
    }

    /** Returns the MACs in the replies to one ARP request or neighbor solicitation. */
    List<MacAddress> replyMacs(String ip) {
        return lab.client().resolve(ip, ARP_WINDOW).stream()
                .map(ResolutionReply::mac)
                .toList();
    }

    static MacAddress mac(LabNode node, String interfaceName) {
        return MacAddress.parse(node.host().port(interfaceName).addresses().mac());
    }

    /** Returns the node with the lowest SHA-256 of {@code node#ip}. This is an independent copy of MetalLB's rule. */
    static LabNode electionWinner(String ip, List<LabNode> candidates) {
        return candidates.stream()
                .min((a, b) -> Arrays.compareUnsigned(hash(a, ip), hash(b, ip)))
                .orElseThrow();
    }

    private static byte[] hash(LabNode node, String ip) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest((node.name() + "#" + IpAddress.parse(ip)).getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the components' Events on a Service as {@code reason: message}, without those of the API server. */
    List<String> events(String namespace, String service) {
        return lab.kubernetes().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> service.equals(event.getInvolvedObject().getName()))
                .filter(event -> event.getReportingComponent().startsWith("metallb-"))
                .map(event -> event.getReason() + ": " + event.getMessage())
                .toList();
    }

    /** Waits for an Event whose {@code reason: message} has this prefix. */
    void awaitEvent(String namespace, String service, String start) {
        assertTrue(
                Await.until(
                        TIMEOUT, () -> events(namespace, service).stream().anyMatch(event -> event.startsWith(start))),
                () -> "no event \"" + start + "\" on " + namespace + "/" + service + ", only "
                        + events(namespace, service));
    }

    static String log(ComponentProcess program) {
        return "the log of " + program.process().name() + " ends with:\n"
                + program.process().logTail(15);
    }

    @Override
    public void close() {
        lab.close();
    }
}
