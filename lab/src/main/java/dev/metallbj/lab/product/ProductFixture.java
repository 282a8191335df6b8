package dev.metallbj.lab.product;

import static java.util.Objects.requireNonNull;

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
import java.util.stream.Stream;

/**
 * Runs a controller and speakers in a lab, and provides the checks that tests, demos and benchmarks share. Subclasses
 * add a scenario. A check that fails throws {@link IllegalStateException}. Use from one thread.
 */
public class ProductFixture implements AutoCloseable {
    /**
     * The timeout for anything that normally takes well under a second. It is generous because the machine is shared.
     */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    protected static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration SCRAPE_INTERVAL = Duration.ofMillis(250);
    private static final Duration ARP_WINDOW = Duration.ofMillis(200);

    /** How long an awaited state must last. Longer than a failover, so that a flapping state does not pass. */
    private static final Duration STEADY_PERIOD = Duration.ofMillis(400);

    private final Lab lab;
    private final Map<LabNode, ComponentProcess> speakers = new LinkedHashMap<>();
    private Optional<ComponentProcess> controller = Optional.empty();

    /** Takes ownership of a lab in which no component runs yet. */
    protected ProductFixture(Lab lab) {
        this.lab = lab;
    }

    /** Starts a lab with the CRDs, one controller and a speaker on each node, and waits until all are ready. */
    public static ProductFixture start(Lab.Builder builder, String... flags) {
        return startIn(builder.crds(ProjectFiles.get("crds/manifests")).start(), flags);
    }

    /** Like {@link #start}, in a running lab that has the CRDs. */
    public static ProductFixture startIn(Lab lab, String... flags) {
        try {
            ProductFixture product = new ProductFixture(lab);
            product.startComponents(flags);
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
    public static ProductFixture startWithoutApiServer(
            Lab.Builder builder, Consumer<ProductFixture> meanwhile, String... flags) {
        Lab lab = builder.crds(ProjectFiles.get("crds/manifests")).start();
        try {
            lab.nodes().forEach(node -> lab.segment().cutFromControlPlane(node.host()));
            ProductFixture product = new ProductFixture(lab);
            product.startComponents(flags);
            // The cut does not affect the controller, which may be ready by now.
            product.controller().stop();
            lab.apiServer().stop();
            product.startController(flags);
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

    /** Starts the controller and a speaker on each node. Returns immediately. */
    public void startComponents(String... flags) {
        startController(flags);
        lab.nodes().forEach(node -> startSpeaker(node, flags));
    }

    /** Starts the controller after any previous one has exited. Returns immediately. */
    public void startController(String... flags) {
        controller = Optional.of(lab.startController(flags));
    }

    /** Returns the started components, the controller first. */
    public List<ComponentProcess> components() {
        return Stream.concat(controller.stream(), speakers.values().stream()).toList();
    }

    public void awaitReady() {
        components().forEach(component -> component.awaitReady(STARTUP_TIMEOUT));
    }

    public Lab lab() {
        return lab;
    }

    public ComponentProcess controller() {
        return controller.orElseThrow(() -> new IllegalStateException("the controller was not started"));
    }

    public ComponentProcess speaker(LabNode node) {
        return requireNonNull(speakers.get(node), node + " has no speaker");
    }

    /** Starts a node's speaker after any previous one has exited. Returns immediately. */
    public ComponentProcess startSpeaker(LabNode node, String... flags) {
        return startSpeaker(node, Map.of(), flags);
    }

    /** Like {@link #startSpeaker(LabNode, String...)}, with additional environment variables. */
    public ComponentProcess startSpeaker(LabNode node, Map<String, String> environment, String... flags) {
        speakers.put(node, lab.startSpeaker(node, List.of(flags), environment, Optional.empty()));
        return speaker(node);
    }

    /** Like {@link #startSpeaker(LabNode, String...)}, with resource limits. */
    public ComponentProcess startSpeaker(LabNode node, Cgroup limits, String... flags) {
        speakers.put(node, lab.startSpeaker(node, List.of(flags), Map.of(), Optional.of(limits)));
        return speaker(node);
    }

    /** Starts a node's speaker from another build after the previous one has exited. Returns immediately. */
    public ComponentProcess startSpeakerOf(Path build, LabNode node) {
        speakers.put(node, lab.startSpeakerOf(build, node));
        return speaker(node);
    }

    /** Stops the controller and starts that of another build. Returns immediately. */
    public void replaceController(Path build) {
        controller().stop();
        controller = Optional.of(lab.startControllerOf(build));
    }

    /** Restarts each speaker whose failover time has grown after a false failover, and waits until it is ready. */
    public void resetFailoverTimes() {
        for (LabNode node : List.copyOf(speakers.keySet())) {
            if (speaker(node).log().stream().anyMatch(line -> line.event().equals("falseFailover"))) {
                System.out.println("restarting the speaker of " + node + " after a false failover");
                speaker(node).stop();
                startSpeaker(node).awaitReady(STARTUP_TIMEOUT);
                awaitMembers(speakers.size());
            }
        }
    }

    /** Stops a node's speaker and then deletes its Pod. A speaker that saw the deletion would ask for a stand-in. */
    public void removeSpeaker(LabNode node) {
        forgetSpeaker(node).ifPresent(ComponentProcess::stop);
        node.deleteSpeakerPod(lab.namespace());
    }

    /** Excludes a node's speaker from all checks, and returns it. */
    protected Optional<ComponentProcess> forgetSpeaker(LabNode node) {
        return Optional.ofNullable(speakers.remove(node));
    }

    protected Set<LabNode> nodesWithSpeaker() {
        return Set.copyOf(speakers.keySet());
    }

    public List<ComponentProcess> speakers() {
        return List.copyOf(speakers.values());
    }

    /** Returns the body of a path of the controller's status page. Fails unless the status is 200. */
    public static String statusPage(Lab lab, String path) {
        try {
            Http.Reply reply = Http.get(
                    lab.segment().namespace(),
                    "http://127.0.0.1:" + ComponentProcess.STATUS_PAGE_PORT + path,
                    Duration.ofSeconds(20),
                    Map.of());
            check(reply.status() == 200, () -> path + " has the status " + reply.status() + ": " + reply.body());
            return reply.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until all speakers have joined. Polls rarely, because each scrape uses up some of a speaker's CPU limit. */
    public void awaitAllMembers(Duration timeout) {
        Await.require(
                SCRAPE_INTERVAL,
                timeout,
                () -> speakers().stream().allMatch(speaker -> speaker.members("alive") == speakers.size()),
                () -> "the speakers count " + membersAlive() + " members alive, not " + speakers.size());
    }

    /** Like {@link #awaitAllMembers(Duration)}, with enough time for the speakers to start. */
    public void awaitAllMembers() {
        awaitAllMembers(STARTUP_TIMEOUT);
    }

    /** Waits until every speaker steadily counts this many live members. */
    public void awaitMembers(int wanted) {
        List<Integer> all = Collections.nCopies(speakers.size(), wanted);
        check(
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
    public void apply(String namespace, String file) {
        lab.apiServer().manifests().apply(ProjectFiles.get("lab/manifests/" + file), namespace, Map.of());
    }

    public void delete(String namespace, String file) {
        lab.apiServer().manifests().delete(ProjectFiles.get("lab/manifests/" + file), namespace, Map.of());
    }

    /** Gives a Service one ready endpoint on each node. */
    public void serveEverywhere(String namespace, String service) {
        lab.endpoints().setReady(namespace, service, lab.nodes());
    }

    /** Creates {@code my-service} from {@code gitops/default}, waits until it is announced, and returns its IP. */
    public String announceMyService() {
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
    public LabNode announceDns(String ip) {
        apply(lab.namespace(), "dns-server/ipaddresspool.yaml");
        apply(lab.namespace(), "dns-server/l2advertisement.yaml");
        apply("default", "dns-server/service.yaml");
        awaitAddress("default", "dns", ip);
        serveEverywhere("default", "dns");
        return awaitAnnouncer(ip, lab.nodes());
    }

    public Service service(String namespace, String name) {
        return lab.kubernetes().services().inNamespace(namespace).withName(name).require();
    }

    /** Returns the IPs in the Service's status. */
    public List<String> addresses(String namespace, String name) {
        return ServiceAddresses.of(service(namespace, name));
    }

    /** Waits until the Service has exactly this address. */
    public void awaitAddress(String namespace, String name, String expected) {
        Await.until(TIMEOUT, () -> addresses(namespace, name).equals(List.of(expected)));
        List<String> actual = addresses(namespace, name);
        check(
                actual.equals(List.of(expected)),
                () -> namespace + "/" + name + " has " + actual + ", not " + expected + "; " + log(controller()));
    }

    /** Waits until the Service has an address, and returns it. */
    public String awaitAddress(String namespace, String name) {
        check(
                Await.until(TIMEOUT, () -> !addresses(namespace, name).isEmpty()),
                () -> namespace + "/" + name + " got no address; " + log(controller()));
        return addresses(namespace, name).getFirst();
    }

    /**
     * Moves the IP to the node that ranks first by hash, and waits until only that node replies, on any interface.
     * Tests can then compute both the owner and its successor.
     */
    public LabNode awaitAnnouncer(String ip, List<LabNode> candidates) {
        LabNode winner = electionWinner(ip, candidates);
        Await.until(TIMEOUT, () -> replyingNodes(ip).size() == 1);
        if (!replyingNodes(ip).equals(Set.of(winner))) {
            requestMove(ip, winner);
        }
        awaitReplies(Set.of(winner), () -> replyingNodes(ip), () -> ip + "; " + log(speaker(winner)));
        return winner;
    }

    /** Returns the nodes that reply to one ARP request or neighbor solicitation. */
    public Set<LabNode> replyingNodes(String ip) {
        return owners(replyMacs(ip));
    }

    /** Returns the nodes that have these MACs. */
    public Set<LabNode> owners(List<MacAddress> macs) {
        return macs.stream().map(this::owner).collect(Collectors.toSet());
    }

    private LabNode owner(MacAddress mac) {
        return lab.nodeWithMac(mac).orElseThrow(() -> new IllegalStateException(mac + " is no node's"));
    }

    /** Moves an IP back to a node and waits until only that node replies. */
    public void moveIpTo(String ip, LabNode node) {
        requestMove(ip, node);
        awaitAnnouncedBy(ip, node, "eth0");
    }

    private void requestMove(String ip, LabNode node) {
        Service service = lab.kubernetes().services().inAnyNamespace().list().getItems().stream()
                .filter(one -> ServiceAddresses.of(one).contains(ip))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no Service has " + ip));
        setHome(service.getMetadata().getNamespace(), service.getMetadata().getName(), node);
    }

    /** Requests a home node for a Service. Returns immediately. */
    public void setHome(String namespace, String service, LabNode node) {
        ServiceHome.set(lab.kubernetes(), namespace, service, node);
    }

    public void awaitAnnouncedBy(String ip, LabNode node, String interfaceName) {
        List<MacAddress> expected = List.of(mac(node, interfaceName));
        awaitReplies(expected, () -> replyMacs(ip), () -> ip + " on " + node + "; " + log(speaker(node)));
    }

    /**
     * Waits until consecutive probes get the expected replies. A single probe proves little, because it misses a reply
     * whenever the machine delays it beyond the probe's window.
     */
    public static <T> void awaitReplies(T expected, Supplier<T> probe, Supplier<String> context) {
        check(
                Await.stable(STEADY_PERIOD, TIMEOUT, () -> probe.get().equals(expected)),
                () -> "expected steady replies from " + expected + ", but got " + probe.get() + ": " + context.get());
    }

    /** Returns the MACs in the replies to the first probe that gets any, or an empty list after the timeout. */
    public List<MacAddress> awaitFirstReplies(String ip) {
        List<MacAddress> replies = new ArrayList<>();
        Await.until(TIMEOUT, () -> replies.addAll(replyMacs(ip)));
        return replies;
    }

    /** Waits until no node replies for the IP. */
    public void awaitNoReply(String ip) {
        Await.until(TIMEOUT, () -> replyMacs(ip).isEmpty());
        List<MacAddress> replies = replyMacs(ip);
        check(replies.isEmpty(), () -> ip + " still has replies from " + replies);
    }

    /** Returns the MACs in the replies to one ARP request or neighbor solicitation. */
    public List<MacAddress> replyMacs(String ip) {
        return lab.client().resolve(ip, ARP_WINDOW).stream()
                .map(ResolutionReply::mac)
                .toList();
    }

    public static MacAddress mac(LabNode node, String interfaceName) {
        return MacAddress.parse(node.host().port(interfaceName).addresses().mac());
    }

    /** Returns the node with the lowest SHA-256 of {@code node#ip}. This is an independent copy of MetalLB's rule. */
    public static LabNode electionWinner(String ip, List<LabNode> candidates) {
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
    public List<String> events(String namespace, String service) {
        return lab.kubernetes().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> service.equals(event.getInvolvedObject().getName()))
                .filter(event -> event.getReportingComponent().startsWith("metallb-"))
                .map(event -> event.getReason() + ": " + event.getMessage())
                .toList();
    }

    /** Waits for an Event whose {@code reason: message} has this prefix. */
    public void awaitEvent(String namespace, String service, String start) {
        check(
                Await.until(
                        TIMEOUT, () -> events(namespace, service).stream().anyMatch(event -> event.startsWith(start))),
                () -> "no event \"" + start + "\" on " + namespace + "/" + service + ", only "
                        + events(namespace, service));
    }

    public static String log(ComponentProcess component) {
        return "the log of " + component.process().name() + " ends with:\n"
                + component.process().logTail(15);
    }

    private static void check(boolean holds, Supplier<String> failureMessage) {
        if (!holds) {
            throw new IllegalStateException(failureMessage.get());
        }
    }

    @Override
    public void close() {
        lab.close();
    }
}
