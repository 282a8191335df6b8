package dev.metallbj.lab.bench;

import static java.util.Objects.requireNonNull;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.ArpAnswer;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Three nodes whose speakers gossip, and one UDP Service that a client uses, beside others: for what is measured while nodes come and go. No
 * controller runs once all Services have their addresses. One thread.
 */
final class ProbedCluster implements AutoCloseable {
    static final String SERVICE = "echo";
    static final String IP = "192.0.2.10";
    static final int PORT = 7;

    /** Whether what should come back after a fault does so; no figure is about this. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int NODES = 3;
    private static final Duration LOADED_PATIENCE = Duration.ofMinutes(5);
    private static final Duration PACE = Duration.ofMillis(250);
    private static final int IN_A_ROW = 40;
    private static final int SETTLED = 200;
    private static final String MANIFEST = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/loadBalancerIPs: ADDRESS}}
            spec: {type: LoadBalancer, ports: [{name: echo, port: 7, protocol: UDP}]}
            """;

    private final Lab lab;
    private final Settings settings;
    private final Map<Node, Program> speakers = new LinkedHashMap<>();
    private final Map<Node, Optional<Cgroup>> limits = new LinkedHashMap<>();
    /** The other Services, by their addresses. */
    private final Map<String, String> others = new LinkedHashMap<>();

    /**
     * What else there is.
     *
     * @param others further Services, which nobody serves
     * @param milliCpu each speaker's CPU quota, in thousandths; 0 for none
     * @param speakerOptions JAVA_OPTS of the speakers
     * @param speakerFlags their command line
     */
    record Settings(int others, int milliCpu, String speakerOptions, List<String> speakerFlags) {
        static final Settings NOTHING_ELSE = new Settings(0, 0);

        Settings(int others, int milliCpu) {
            this(others, milliCpu, "", List.of());
        }

        Settings withSpeakerOptions(String options) {
            return new Settings(others, milliCpu, options, speakerFlags);
        }

        Settings withSpeakerFlags(String... flags) {
            return new Settings(others, milliCpu, speakerOptions, List.of(flags));
        }
    }

    private ProbedCluster(Lab lab, Settings settings) {
        this.lab = lab;
        this.settings = settings;
    }

    /** Starts it; returns when every Service is announced by its elected node. */
    static ProbedCluster start(Settings settings, Progress progress) {
        Lab lab = BenchLab.startProbed(NODES, progress);
        try {
            ProbedCluster cluster = new ProbedCluster(lab, settings);
            cluster.assignAddresses(progress);
            cluster.startSpeakers(progress);
            return cluster;
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    /** Creates the Service that the client uses, with an endpoint on every node. */
    static void createService(Lab lab) {
        lab.apiServer().manifests().createNamespace(BenchLab.PROBED);
        lab.apiServer().manifests().applyText(MANIFEST, BenchLab.PROBED, Map.of("NAME", SERVICE, "ADDRESS", IP));
        lab.endpoints().setReady(BenchLab.PROBED, SERVICE, lab.nodes());
    }

    private void assignAddresses(Progress progress) {
        progress.step("creating " + (1 + settings.others) + " Services");
        Program controller = lab.startController();
        createService(lab);
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), BenchLab.PROBED)) {
            watch.awaitAddress(SERVICE, PATIENCE);
        }
        if (settings.others > 0) {
            ManyServices.create(lab, settings.others);
            AddressWatch.await(lab, ManyServices.NAMESPACE, settings.others, PATIENCE)
                    .forEach((service, address) -> others.put(address.ip(), service));
        }
        controller.stop();
    }

    private void startSpeakers(Progress progress) {
        progress.step(
                "starting three speakers" + (settings.milliCpu > 0 ? ", each with " + settings.milliCpu + "m" : ""));
        for (Node node : lab.nodes()) {
            limits.put(node, limit(node));
            startSpeaker(node);
        }
        speakers().forEach(speaker -> speaker.awaitReady(LOADED_PATIENCE));
        Announced.await(1 + settings.others, LOADED_PATIENCE, speakers());
        awaitMembers(NODES, settings.milliCpu > 0 ? LOADED_PATIENCE : PATIENCE);
    }

    private Optional<Cgroup> limit(Node node) {
        return settings.milliCpu == 0
                ? Optional.empty()
                : Optional.of(Cgroup.create(lab.run(), node.speakerPod(), settings.milliCpu, 100L << 20));
    }

    /** Starts the speaker of a node once more, after it has ended; returns at once. */
    void startSpeaker(Node node) {
        speakers.put(
                node,
                lab.startSpeaker(
                        node,
                        settings.speakerFlags,
                        Map.of("JAVA_OPTS", settings.speakerOptions),
                        requireNonNull(limits.get(node))));
    }

    /** As {@link #startSpeaker}, and waits as a rolling update does. {@link #awaitMembers} would scrape all speakers meanwhile, at the cost of their quotas. */
    void startSpeakerUntilReady(Node node) {
        startSpeaker(node);
        speaker(node).awaitReady(PATIENCE);
    }

    /**
     * Changes every speaker's CPU quota, at once.
     *
     * @param milliCpu in thousandths, at least 10
     * @throws IllegalStateException if they were started without one
     */
    void limitCpu(int milliCpu) {
        for (Optional<Cgroup> limit : limits.values()) {
            limit.orElseThrow(() -> new IllegalStateException("no quota to change"))
                    .limitCpu(milliCpu);
        }
    }

    /** Waits until every speaker counts all others alive. */
    void awaitMembers() {
        awaitMembers(NODES, PATIENCE);
    }

    /**
     * Waits until every speaker counts so many members alive.
     *
     * @throws IllegalStateException if that takes longer than {@code limit}
     */
    void awaitMembers(int wanted, Duration limit) {
        Await.require(
                PACE,
                limit,
                () -> speakers.values().stream().allMatch(speaker -> alive(speaker) == wanted),
                () -> "the speakers count "
                        + speakers.values().stream().map(ProbedCluster::alive).toList() + " members alive, not "
                        + wanted);
    }

    /** How many members a speaker counts alive; 0 if it does not answer. */
    static int alive(Program speaker) {
        return speaker.members("alive");
    }

    Lab lab() {
        return lab;
    }

    Program speaker(Node node) {
        return requireNonNull(speakers.get(node), node + " has no speaker");
    }

    List<Program> speakers() {
        return List.copyOf(speakers.values());
    }

    /** The addresses of the other Services. */
    List<String> otherAddresses() {
        return List.copyOf(others.keySet());
    }

    /** Of all Services. */
    List<String> addresses() {
        List<String> all = new ArrayList<>(others.keySet());
        all.add(IP);
        return all;
    }

    /** Those for which this node is the first of the election. */
    List<String> addressesOf(Node node) {
        return addresses().stream().filter(ip -> ownerOf(ip).equals(node)).toList();
    }

    /** The first node of the election for an address, where every node is a candidate. */
    Node ownerOf(String ip) {
        return order(ip).getFirst();
    }

    /** The node that announces the Service when all is well. */
    Node owner() {
        return ownerOf(IP);
    }

    /** The node that takes over from it. */
    Node successor() {
        return successorFor(IP);
    }

    /** The second node of the election for an address, where every node is a candidate. */
    Node successorFor(String ip) {
        return order(ip).get(1);
    }

    private List<Node> order(String ip) {
        List<String> names = lab.nodes().stream().map(Node::name).toList();
        return NodeOrder.of(IpAddress.parse(ip), names).nodes().stream()
                .map(lab::node)
                .toList();
    }

    /** Has an address move to a node, which has to be there already; returns at once. */
    void setHome(String ip, Node node) {
        if (ip.equals(IP)) {
            ServiceHome.set(lab.kubernetes(), BenchLab.PROBED, SERVICE, node);
        } else {
            ServiceHome.set(lab.kubernetes(), ManyServices.NAMESPACE, requireNonNull(others.get(ip)), node);
        }
    }

    /** Has the address return to its owner, if it has moved and does not come back by itself. */
    void bringHome() {
        MacAddress mac = MacAddress.parse(owner().host().addresses().mac());
        if (!answers().equals(List.of(mac))) {
            setHome(IP, owner());
            Await.require(
                    PACE,
                    PATIENCE,
                    () -> answers().equals(List.of(mac)),
                    () -> IP + " is answered by " + answers() + ", not by " + owner());
        }
    }

    private List<MacAddress> answers() {
        return lab.client().arp(IP).stream().map(ArpAnswer::mac).toList();
    }

    /** Begins to use the Service from the client, every 5 ms. */
    UdpProbe probe() {
        UdpProbe probe = UdpProbe.start(lab.client(), IP, PORT);
        awaitAnswers(probe, owner());
        return probe;
    }

    /**
     * Waits until a node answers one probe after the other.
     *
     * @throws IllegalStateException if that takes longer than a minute
     */
    void awaitAnswers(UdpProbe probe, Node node) {
        awaitAnswers(probe, List.of(node), IN_A_ROW);
    }

    /** As {@link #awaitAnswers(UdpProbe, Node)}, from any other node than this one; returns it. */
    Node awaitAnswersFromOther(UdpProbe probe, Node node) {
        List<Node> rest = new ArrayList<>(lab.nodes());
        rest.remove(node);
        return awaitAnswers(probe, rest, IN_A_ROW);
    }

    /** The node that announces the Service: it has just answered for a second. An address may move when a node has come back. */
    Node announcer(UdpProbe probe) {
        return awaitAnswers(probe, lab.nodes(), SETTLED);
    }

    private Node awaitAnswers(UdpProbe probe, List<Node> nodes, int inARow) {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < PATIENCE.toNanos()) {
            for (Node node : nodes) {
                if (probe.awaitAnswers(node.name(), begin, inARow, PACE)) {
                    return node;
                }
            }
        }
        List<String> logs = new ArrayList<>();
        speakers.values()
                .forEach(speaker -> logs.add(speaker + ":\n" + speaker.process().logTail(8)));
        throw new IllegalStateException(
                IP + " is not answered by " + nodes + ": " + probe.report().owners() + "\n" + String.join("\n", logs));
    }

    /**
     * How many requests the speakers that run now did not answer though they announce the address.
     *
     * @param reason as {@code fenced} (stood still) or {@code shed} (short of CPU)
     */
    int unansweredFor(String reason) {
        String series = "metallb_layer2_frames_dropped{reason=\"" + reason + "\"}";
        return (int) speakers.values().stream()
                .filter(speaker -> speaker.process().isAlive())
                .mapToDouble(speaker -> speaker.metrics().value(series).orElse(0))
                .sum();
    }

    /** How many lines all speakers have logged with this event. */
    int logged(String event) {
        return (int) speakers.values().stream()
                .flatMap(speaker -> speaker.log().stream())
                .filter(line -> line.event().equals(event))
                .count();
    }

    @Override
    public void close() {
        lab.close();
    }
}
