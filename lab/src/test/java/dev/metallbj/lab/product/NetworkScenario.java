package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.product.ServiceMonitor.History;
import dev.metallbj.lab.product.ServiceMonitor.Sample;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of {@link NetworkTypesIT} on the shared cluster. It records what the client sees, the Warning Events and the
 * nodes' ARP frames from its creation on, and restores the cluster when it is closed. Use from one thread.
 */
final class NetworkScenario implements AutoCloseable {
    /** The namespace whose Services the nodes serve. */
    static final String SERVED = "default";

    /** The namespace whose IPs are not on the nodes' loopback interfaces, where they would prevent proxy ARP. */
    static final String UNSERVED = "unserved";

    /** A state may be wrong for this long, because a busy machine delays replies. */
    private static final Duration GLITCH_LIMIT = Duration.ofSeconds(1);

    /** The documented time to move an IP off a node that has failed. */
    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(3);

    /** The ARP frames that a speaker may send in a second, apart from claims and replies to clients. */
    private static final int SPEAKER_ARP_LIMIT = 8;

    /** The rate at which switches with ARP inspection shut a port down by default. It includes the kernel's frames. */
    private static final int PORT_SHUTDOWN_RATE = 15;

    private final ProductFixture product;
    private final Lab lab;
    private final String name;
    private final ServiceMonitor monitor;
    private final Map<LabNode, ArpRateMeter> meters = new LinkedHashMap<>();
    private final Map<String, String> earlierWarnings = new HashMap<>();
    private final Map<ComponentProcess, Integer> earlierLogLines = new HashMap<>();
    private final List<DualStackService> services = new ArrayList<>();
    private final Deque<Runnable> cleanups = new ArrayDeque<>();
    private final List<String> problems = new ArrayList<>();
    private int nextNumber;

    /** The node whose IPs have to move, if the row has one. */
    private Optional<String> vacated = Optional.empty();

    /** The node that has to announce the row's {@code Local} Service at the end. */
    private Optional<String> localEndpoint = Optional.empty();

    /** @param firstNumber the last byte of the row's first IP; the following ones must not be used by other rows */
    NetworkScenario(ProductFixture product, String name, int firstNumber) {
        this.product = product;
        this.lab = product.lab();
        this.name = name;
        this.nextNumber = firstNumber;
        warnings().forEach(event -> earlierWarnings.put(uid(event), version(event)));
        product.speakers()
                .forEach(speaker -> earlierLogLines.put(speaker, speaker.log().size()));
        lab.nodes()
                .forEach(node -> meters.put(node, new ArpRateMeter(node.host().port(), lab.client())));
        monitor = ServiceMonitor.start(lab, lab.client(), DualStackService.PORT);
    }

    Lab lab() {
        return lab;
    }

    ProductFixture product() {
        return product;
    }

    LabNode node(int index) {
        return lab.nodes().get(index);
    }

    List<Host> hosts() {
        return lab.nodes().stream().map(LabNode::host).toList();
    }

    /** Returns the number for the first IP of the next row. */
    int nextNumber() {
        return nextNumber;
    }

    /** Registers a step that undoes a change. Changes to the segment's rules, cables and speakers need none. */
    void onClose(Runnable cleanup) {
        cleanups.push(cleanup);
    }

    /** Replaces all speakers at once, so that they know nothing about the network. */
    void restartSpeakers(String... flags) {
        product.speakers().forEach(ComponentProcess::kill);
        lab.nodes().forEach(node -> product.startSpeaker(node, flags));
        product.awaitReady();
        product.awaitMembers(lab.nodes().size());
    }

    /** Creates Services with endpoints on all nodes, and waits until the client reaches them. */
    void createServices(int count) {
        for (int i = 0; i < count; i++) {
            DualStackService service = create(SERVED, "Cluster");
            product.serveEverywhere(SERVED, service.name());
        }
        await("the client reaches every IP", history -> history.endsWith(Sample::isServed));
    }

    /** Creates a {@code Local} Service without a data path, and waits until the endpoint's node announces it. */
    DualStackService createLocalService(LabNode endpoint) {
        DualStackService service = create(UNSERVED, "Local");
        moveEndpoint(service, endpoint);
        return service;
    }

    /** Moves the only endpoint of a {@code Local} Service, and waits until that node announces it. */
    void moveEndpoint(DualStackService service, LabNode node) {
        lab.endpoints().setReady(UNSERVED, service.name(), List.of(node));
        localEndpoint = Optional.of(node.name());
        await(node + " announces the IPs", history -> history.endsWith(announcedBy(node.name())));
    }

    private static Predicate<Sample> announcedBy(String node) {
        return sample -> sample.announcers().contains(node);
    }

    private DualStackService create(String namespace, String policy) {
        int number = nextNumber++;
        String v4 = "198.51.100." + number;
        String v6 = "2001:db8:51::1:" + number;
        var service = new DualStackService(namespace, name + "-" + number, IpAddress.parse(v4), IpAddress.parse(v6));
        service.create(lab, policy);
        services.add(service);
        service.ips().forEach(monitor::watch);
        return service;
    }

    /** Returns the IPs that the node serves. Fails if there is none, because a fault of that node would show nothing. */
    List<String> ipsOf(LabNode node) {
        List<String> ips = histories()
                .filter(history -> history.servers().getLast().equals(node.name()))
                .map(history -> history.ip().toString())
                .toList();
        assertTrue(!ips.isEmpty(), () -> node + " serves no IP: " + histories().toList());
        return ips;
    }

    /** Runs an action after which the node's IPs have to move, and waits until other nodes serve them. */
    void vacate(LabNode node, Runnable action) {
        List<String> ips = ipsOf(node);
        vacated = Optional.of(node.name());
        action.run();
        Predicate<Sample> elsewhere =
                sample -> sample.isServed() && !sample.server().equals(vacated);
        await("other nodes serve " + ips, history -> history.endsWith(elsewhere));
    }

    private void await(String expectation, Predicate<History> isMet) {
        assertTrue(
                Await.until(TIMEOUT, () -> histories().allMatch(isMet)),
                () -> "expected that " + expectation + ", but: "
                        + histories().filter(isMet.negate()).toList() + logs());
    }

    private Stream<History> histories() {
        return services.stream().flatMap(service -> service.ips().stream()).map(monitor::history);
    }

    /**
     * Checks everything that was recorded, and reports all problems together.
     *
     * @param required the reasons of the Warning Events that must have been emitted
     * @param allowed the reasons of other Warning Events that describe the row's fault correctly
     */
    void verify(Set<String> required, Set<String> allowed) {
        Await.until(TIMEOUT, () -> newWarnings().map(Event::getReason).toList().containsAll(required));
        Await.until(FAILOVER_LIMIT, () -> wrongStatuses().isEmpty());
        problems.addAll(wrongStatuses());
        histories()
                .forEach(history -> localEndpoint.ifPresentOrElse(node -> check(history, node), () -> check(history)));
        checkWarnings(required, allowed);
        meters.forEach((node, meter) -> {
            checkRate("the speaker of " + node, meter.speakersBusiestSecond(), SPEAKER_ARP_LIMIT);
            checkRate(node.toString(), meter.busiestSecond(), PORT_SHUTDOWN_RATE - 1);
        });
        System.out.printf(
                "%s: longest outage %d ms, most ARP frames in a second %d from a speaker and %d on a port, warnings %s%n",
                name,
                histories()
                        .mapToLong(history -> outage(history).toMillis())
                        .max()
                        .orElse(0),
                meters.values().stream()
                        .mapToInt(meter -> meter.speakersBusiestSecond().size())
                        .max()
                        .orElse(0),
                meters.values().stream()
                        .mapToInt(meter -> meter.busiestSecond().size())
                        .max()
                        .orElse(0),
                newWarnings().map(Event::getReason).distinct().toList());
        problems.forEach(System.out::println);
        assertTrue(problems.isEmpty(), () -> name + ":\n" + String.join("\n", problems) + logs());
    }

    private void check(History history) {
        List<String> servers = history.servers();
        boolean mustMove = vacated.equals(Optional.of(servers.getFirst()));
        require(servers.size() == (mustMove ? 2 : 1), (servers.size() - 1) + " moves of " + history);
        require(outage(history).compareTo(mustMove ? FAILOVER_LIMIT : GLITCH_LIMIT) <= 0, "an outage of " + history);
        Duration overlap = history.longest(sample -> sample.announcers().size() > 1);
        require(overlap.compareTo(GLITCH_LIMIT) <= 0, "several nodes announce " + history);
    }

    /** A node's kernel may reply as well, and win the client's cache. No speaker can prevent that. */
    private void check(History history, String endpoint) {
        Predicate<Sample> isAnnounced = announcedBy(endpoint);
        require(
                history.from(isAnnounced).longest(isAnnounced.negate()).compareTo(GLITCH_LIMIT) <= 0,
                endpoint + " stops announcing " + history);
    }

    private static Duration outage(History history) {
        return history.from(Sample::isServed).longest(sample -> !sample.isServed());
    }

    /** Each Service has one ServiceL2Status, for the node that serves it. A killed speaker cannot delete its own. */
    private List<String> wrongStatuses() {
        List<ServiceL2Status.Status> statuses =
                lab
                        .kubernetes()
                        .resources(ServiceL2Status.class)
                        .inNamespace(lab.namespace())
                        .list()
                        .getItems()
                        .stream()
                        .flatMap(object -> Stream.ofNullable(object.getStatus()))
                        .filter(status -> product.speaker(lab.node(status.node()))
                                .process()
                                .isAlive())
                        .toList();
        List<String> wrong = new ArrayList<>();
        for (DualStackService service : services) {
            String expected = localEndpoint.orElseGet(
                    () -> monitor.history(service.v4()).servers().getLast());
            List<String> nodes = statuses.stream()
                    .filter(status -> service.name().equals(status.serviceName()))
                    .map(ServiceL2Status.Status::node)
                    .toList();
            if (!nodes.equals(List.of(expected))) {
                wrong.add(service.name() + " has a ServiceL2Status for " + nodes + " instead of " + expected);
            }
        }
        return wrong;
    }

    private void checkWarnings(Set<String> required, Set<String> allowed) {
        List<Event> events = newWarnings().toList();
        for (String reason : required) {
            require(events.stream().anyMatch(event -> event.getReason().equals(reason)), "no " + reason + " Event");
        }
        for (Event event : events) {
            require(
                    required.contains(event.getReason()) || allowed.contains(event.getReason()),
                    "a false warning on %s: %s: %s"
                            .formatted(event.getInvolvedObject().getName(), event.getReason(), event.getMessage()));
        }
    }

    private void checkRate(String sender, List<CapturedFrame> frames, int limit) {
        require(frames.size() <= limit, sender + " sends " + frames.size() + " ARP frames in a second: " + frames);
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            problems.add(problem);
        }
    }

    private Stream<Event> warnings() {
        return lab.kubernetes().v1().events().inAnyNamespace().withField("type", "Warning").list().getItems().stream()
                .filter(event -> event.getReportingComponent().startsWith("metallb-"));
    }

    private Stream<Event> newWarnings() {
        return warnings().filter(event -> !version(event).equals(earlierWarnings.get(uid(event))));
    }

    private static String uid(Event event) {
        return event.getMetadata().getUid();
    }

    private static String version(Event event) {
        return event.getMetadata().getResourceVersion();
    }

    private String logs() {
        StringBuilder text = new StringBuilder();
        for (LabNode node : lab.nodes()) {
            ComponentProcess speaker = product.speaker(node);
            text.append("\nthe log of ").append(node).append(" begins with:\n");
            text.append(speaker.log().stream()
                    .skip(earlierLogLines.getOrDefault(speaker, 0))
                    .filter(line -> !line.event().equals("gratuitousBurst"))
                    .limit(40)
                    .map(LogLine::text)
                    .collect(Collectors.joining("\n")));
        }
        return text.toString();
    }

    /** Deletes the Services, undoes all changes and waits until the speakers have formed one group again. */
    @Override
    public void close() {
        monitor.close();
        meters.values().forEach(ArpRateMeter::close);
        for (DualStackService service : services) {
            lab.kubernetes()
                    .services()
                    .inNamespace(service.namespace())
                    .withName(service.name())
                    .delete();
        }
        cleanups.forEach(Runnable::run);
        lab.segment().heal();
        lab.client().flushNeighbors();
        for (LabNode node : lab.nodes()) {
            node.host().plugIn();
            node.host().namespace().ip("neigh", "flush", "all");
            if (!product.speaker(node).process().isAlive()) {
                product.startSpeaker(node);
            }
        }
        product.awaitReady();
        product.awaitMembers(lab.nodes().size());
    }
}
