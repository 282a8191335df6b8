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
 * A three-node cluster with gossip and a UDP Service for a client to probe, for benchmarks in which nodes fail or
 * leave. The controller is stopped once all Services have IPs. Not thread-safe.
 */
public final class ProbedCluster implements AutoCloseable {
    public static final String SERVICE = "echo";
    public static final String IP = "192.0.2.10";
    public static final int PORT = 7;

    /** The timeout for recovery after a fault. It is not a benchmark target. */
    public static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int NODES = 3;
    private static final Duration THROTTLED_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int CONSECUTIVE_RESPONSES = 40;
    private static final int STABLE_RESPONSES = 200;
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
    /** The names of the other Services, by IP. */
    private final Map<String, String> others = new LinkedHashMap<>();

    /**
     * The cluster's load and speaker settings.
     *
     * @param others the number of additional Services, whose traffic is not served
     * @param milliCpu each speaker's CPU limit in millicores, or 0 for none
     * @param speakerOptions the speakers' JAVA_OPTS
     * @param speakerFlags the speakers' command-line flags
     */
    public record Settings(int others, int milliCpu, String speakerOptions, List<String> speakerFlags) {
        public static final Settings NOTHING_ELSE = new Settings(0, 0);

        public Settings(int others, int milliCpu) {
            this(others, milliCpu, "", List.of());
        }

        public Settings withSpeakerOptions(String options) {
            return new Settings(others, milliCpu, options, speakerFlags);
        }

        public Settings withSpeakerFlags(String... flags) {
            return new Settings(others, milliCpu, speakerOptions, List.of(flags));
        }
    }

    private ProbedCluster(Lab lab, Settings settings) {
        this.lab = lab;
        this.settings = settings;
    }

    /** Starts the cluster, and returns once every Service is announced by its elected node. */
    public static ProbedCluster start(Settings settings, Progress progress) {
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
    public static void createService(Lab lab) {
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
        speakers().forEach(speaker -> speaker.awaitReady(THROTTLED_TIMEOUT));
        Announced.await(1 + settings.others, THROTTLED_TIMEOUT, speakers());
        awaitMembers(NODES, settings.milliCpu > 0 ? THROTTLED_TIMEOUT : PATIENCE);
    }

    private Optional<Cgroup> limit(Node node) {
        return settings.milliCpu == 0
                ? Optional.empty()
                : Optional.of(Cgroup.create(lab.run(), node.speakerPod(), settings.milliCpu, 100L << 20));
    }

    /** Starts a node's speaker without waiting. Its previous speaker must have exited. */
    public void startSpeaker(Node node) {
        speakers.put(
                node,
                lab.startSpeaker(
                        node,
                        settings.speakerFlags,
                        Map.of("JAVA_OPTS", settings.speakerOptions),
                        requireNonNull(limits.get(node))));
    }

    /**
     * Like {@link #startSpeaker}, and waits for readiness like a rolling update. {@link #awaitMembers} would scrape all
     * speakers, which consumes their CPU quota.
     */
    public void startSpeakerUntilReady(Node node) {
        startSpeaker(node);
        speaker(node).awaitReady(PATIENCE);
    }

    /**
     * Changes every speaker's CPU limit immediately.
     *
     * @param milliCpu in millicores, at least 10
     * @throws IllegalStateException if the speakers were started without a limit
     */
    public void limitCpu(int milliCpu) {
        for (Optional<Cgroup> limit : limits.values()) {
            limit.orElseThrow(() -> new IllegalStateException("no quota to change"))
                    .limitCpu(milliCpu);
        }
    }

    /** Waits until every speaker sees all members alive. */
    public void awaitMembers() {
        awaitMembers(NODES, PATIENCE);
    }

    /**
     * Waits until every speaker sees {@code wanted} members alive.
     *
     * @throws IllegalStateException on timeout
     */
    public void awaitMembers(int wanted, Duration limit) {
        Await.require(
                POLL_INTERVAL,
                limit,
                () -> speakers.values().stream().allMatch(speaker -> alive(speaker) == wanted),
                () -> "the speakers see "
                        + speakers.values().stream().map(ProbedCluster::alive).toList() + " members alive, not "
                        + wanted);
    }

    /** Returns the number of members that a speaker sees alive, or 0 if it is unreachable. */
    public static int alive(Program speaker) {
        return speaker.members("alive");
    }

    public Lab lab() {
        return lab;
    }

    public Program speaker(Node node) {
        return requireNonNull(speakers.get(node), node + " has no speaker");
    }

    public List<Program> speakers() {
        return List.copyOf(speakers.values());
    }

    /** Returns the IPs of the additional Services. */
    public List<String> otherAddresses() {
        return List.copyOf(others.keySet());
    }

    /** Returns the IPs of all Services. */
    public List<String> addresses() {
        List<String> all = new ArrayList<>(others.keySet());
        all.add(IP);
        return all;
    }

    /** Returns the IPs for which this node wins the election. */
    public List<String> addressesOf(Node node) {
        return addresses().stream().filter(ip -> ownerOf(ip).equals(node)).toList();
    }

    /** Returns the node that wins the election for an IP when all nodes are candidates. */
    public Node ownerOf(String ip) {
        return order(ip).getFirst();
    }

    /** Returns the node that announces the probed Service in a healthy cluster. */
    public Node owner() {
        return ownerOf(IP);
    }

    /** Returns the node that takes over from {@link #owner}. */
    public Node successor() {
        return successorFor(IP);
    }

    /** Returns the second-ranked node for an IP when all nodes are candidates. */
    public Node successorFor(String ip) {
        return order(ip).get(1);
    }

    private List<Node> order(String ip) {
        List<String> names = lab.nodes().stream().map(Node::name).toList();
        return NodeOrder.of(IpAddress.parse(ip), names).nodes().stream()
                .map(lab::node)
                .toList();
    }

    /** Sets the home node of an IP, without waiting for the move. The node must already be a member. */
    public void setHome(String ip, Node node) {
        if (ip.equals(IP)) {
            ServiceHome.set(lab.kubernetes(), BenchLab.PROBED, SERVICE, node);
        } else {
            ServiceHome.set(lab.kubernetes(), ManyServices.NAMESPACE, requireNonNull(others.get(ip)), node);
        }
    }

    /** Moves the probed IP back to {@link #owner} if another node announces it, and waits for the move. */
    public void bringHome() {
        MacAddress mac = MacAddress.parse(owner().host().addresses().mac());
        if (!answers().equals(List.of(mac))) {
            setHome(IP, owner());
            Await.require(
                    POLL_INTERVAL,
                    PATIENCE,
                    () -> answers().equals(List.of(mac)),
                    () -> IP + " resolves to " + answers() + ", not to " + owner());
        }
    }

    private List<MacAddress> answers() {
        return lab.client().arp(IP).stream().map(ArpAnswer::mac).toList();
    }

    /** Starts probing the Service from the client every 5 ms. */
    public UdpProbe probe() {
        UdpProbe probe = UdpProbe.start(lab.client(), IP, PORT);
        awaitAnswers(probe, owner());
        return probe;
    }

    /**
     * Waits until a node responds to consecutive probes.
     *
     * @throws IllegalStateException after a minute
     */
    public void awaitAnswers(UdpProbe probe, Node node) {
        awaitAnswers(probe, List.of(node), CONSECUTIVE_RESPONSES);
    }

    /** Like {@link #awaitAnswers(UdpProbe, Node)}, for any other node. Returns the node that responds. */
    public Node awaitAnswersFromOther(UdpProbe probe, Node node) {
        List<Node> rest = new ArrayList<>(lab.nodes());
        rest.remove(node);
        return awaitAnswers(probe, rest, CONSECUTIVE_RESPONSES);
    }

    /** Returns the node that has served the Service for the last second. The IP may move after a node rejoins. */
    public Node announcer(UdpProbe probe) {
        return awaitAnswers(probe, lab.nodes(), STABLE_RESPONSES);
    }

    private Node awaitAnswers(UdpProbe probe, List<Node> nodes, int inARow) {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < PATIENCE.toNanos()) {
            for (Node node : nodes) {
                if (probe.awaitAnswers(node.name(), begin, inARow, POLL_INTERVAL)) {
                    return node;
                }
            }
        }
        List<String> logs = new ArrayList<>();
        speakers.values()
                .forEach(speaker -> logs.add(speaker + ":\n" + speaker.process().logTail(8)));
        throw new IllegalStateException(
                IP + " is not served by " + nodes + ": " + probe.report().owners() + "\n" + String.join("\n", logs));
    }

    /**
     * Counts the requests for announced IPs that the running speakers dropped.
     *
     * @param reason such as {@code fenced} (after a pause) or {@code shed} (CPU shortage)
     */
    public int unansweredFor(String reason) {
        String series = "metallb_layer2_frames_dropped{reason=\"" + reason + "\"}";
        return (int) speakers.values().stream()
                .filter(speaker -> speaker.process().isAlive())
                .mapToDouble(speaker -> speaker.metrics().value(series).orElse(0))
                .sum();
    }

    /** Counts the log lines of all speakers with this event. */
    public int logged(String event) {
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
