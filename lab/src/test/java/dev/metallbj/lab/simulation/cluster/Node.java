package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.Kernel;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A machine with its interfaces, kernel, data path, kubelet and speaker. Each fault method returns the action that ends
 * the fault, and faults may overlap.
 */
public final class Node {
    private static final int IFF_UP_BROADCAST = 0x3;
    private static final int FIRST_INTERFACE_INDEX = 2;

    /** Reasons why a part of the node does not work. */
    private enum Condition {
        POWER_OFF,
        SPEAKER_STOPPED,
        PAUSED,
        NOT_FORWARDING,
        KUBELET_STOPPED,
        NOT_READY
    }

    private final Cluster cluster;
    private final String name;
    private final int newestRules;
    private final SplittableRandom random;
    private final List<Port> ports = new ArrayList<>();
    private final Kernel kernel = new Kernel(ports);
    private final List<Condition> conditions = new ArrayList<>();
    private Optional<SpeakerProcess> speaker = Optional.empty();
    private Links links = Links.NONE;
    private long speakerStartedAt;
    private long watchLag;
    private long writeLag;

    Node(Cluster cluster, int number, int newestRules, SplittableRandom random) {
        this.cluster = cluster;
        this.name = "n" + number;
        this.newestRules = newestRules;
        this.random = random;
        watchLag = random.nextLong(1, 30) * Scheduler.MILLISECOND;
        writeLag = random.nextLong(2, 30) * Scheduler.MILLISECOND;
        for (Segment segment : cluster.segments()) {
            Port port = segment.addPort(name, number, true);
            port.onFrame(frame -> receive(port, frame));
            port.onCarrierChange(() -> {
                if (port.equals(managementPort())) {
                    kernel.flush();
                }
                updateLinks();
            });
            ports.add(port);
        }
        updateLinks();
    }

    public String name() {
        return name;
    }

    public List<Port> ports() {
        return ports;
    }

    /** The port for gossip and the API. */
    public Port managementPort() {
        return ports.getFirst();
    }

    /** The port on the clients' segment. */
    public Port servicePort() {
        return ports.getLast();
    }

    public Optional<SpeakerProcess> speaker() {
        return speaker;
    }

    public boolean hasActiveSpeaker() {
        return speaker().filter(SpeakerProcess::isActive).isPresent();
    }

    /** Whether packets for a Service that arrive here are forwarded to its endpoints. */
    public boolean isForwarding() {
        return !has(Condition.POWER_OFF) && !has(Condition.NOT_FORWARDING);
    }

    /** Cuts the power. Afterwards the kernel is up for a while before the speaker and the data path start. */
    public Runnable powerOff(long bootTime) {
        Runnable restoreStack = killAll();
        Runnable restorePower = hold(Condition.POWER_OFF);
        List<Runnable> cables = ports.stream().map(Port::disconnect).toList();

        return () -> {
            restorePower.run();
            cables.forEach(Runnable::run);
            cluster.scheduler().after(bootTime, restoreStack);
        };
    }

    /** Stops the speaker, the kubelet and the data path. The kernel continues. */
    public Runnable killAll() {
        List<Runnable> repairs =
                List.of(hold(Condition.NOT_FORWARDING), hold(Condition.KUBELET_STOPPED), killSpeaker());
        return () -> repairs.forEach(Runnable::run);
    }

    /** When the latest speaker process started. */
    public long speakerStartedAt() {
        return speakerStartedAt;
    }

    /** SIGKILL. */
    public Runnable killSpeaker() {
        Runnable restart = hold(Condition.SPEAKER_STOPPED);
        speakerExited();
        return restart;
    }

    /** Deletes the speaker's Pod. Its replacement starts when the fault has ended and the old process has exited. */
    public Runnable replaceSpeaker() {
        Runnable restart = hold(Condition.SPEAKER_STOPPED);
        speaker.ifPresent(SpeakerProcess::terminate);
        return restart;
    }

    /** SIGSTOP. */
    public Runnable pauseSpeaker() {
        Runnable release = hold(Condition.PAUSED);
        return () -> {
            release.run();
            speaker.ifPresent(SpeakerProcess::resume);
        };
    }

    /** Sets the Node's Ready condition to False. */
    public Runnable markNotReady() {
        return hold(Condition.NOT_READY);
    }

    /** Delays the watch events that this node receives. */
    public Runnable delayWatches(long delay) {
        watchLag += delay;
        return () -> watchLag -= delay;
    }

    /** Delays the speaker's writes. */
    public Runnable delayWrites(long delay) {
        writeLag += delay;
        return () -> writeLag -= delay;
    }

    private Runnable hold(Condition condition) {
        conditions.add(condition);
        return () -> {
            conditions.remove(condition);
            startSpeaker();
        };
    }

    private boolean has(Condition condition) {
        return conditions.contains(condition);
    }

    void startSpeaker() {
        if (speaker.isEmpty() && !has(Condition.SPEAKER_STOPPED)) {
            cluster.timeline().add(name + " speaker starts");
            speakerStartedAt = cluster.scheduler().now();
            speaker = Optional.of(new SpeakerProcess(cluster, this, newestRules, random.split()));
        }
    }

    void speakerExited() {
        speaker.ifPresent(SpeakerProcess::kill);
        speaker = Optional.empty();
        startSpeaker();
    }

    private void receive(Port port, Frame frame) {
        MacAddress group = frame.destination();
        if (!frame.needsMembership()
                || kernel.hasJoined(port, group)
                || speaker.filter(process -> process.hasJoined(port, group)).isPresent()) {
            kernel.receive(port, frame);
            speaker.ifPresent(process -> process.receive(port, frame));
        }
    }

    private void updateLinks() {
        List<Link> all = new ArrayList<>();
        Map<IpAddress, String> local = new HashMap<>();
        for (Port port : ports) {
            IpAddress ipv4 = port.address(IpFamily.IPV4);
            IpAddress ipv6 = port.address(IpFamily.IPV6);
            String link = port.segment().name();
            all.add(new Link(
                    interfaceIndex(port),
                    link,
                    port.mac(),
                    IFF_UP_BROADCAST,
                    port.hasCarrier(),
                    false,
                    true,
                    Optional.of(port.linkLocal()),
                    Set.of(Cidr.containing(ipv4, 24), Cidr.containing(ipv6, 64))));
            local.put(ipv4, link);
            local.put(ipv6, link);
        }
        links = new Links(all, local);
        speaker.ifPresent(SpeakerProcess::wake);
    }

    static int interfaceIndex(Port port) {
        return FIRST_INTERFACE_INDEX + port.segment().index();
    }

    Port port(int interfaceIndex) {
        return ports.get(interfaceIndex - FIRST_INTERFACE_INDEX);
    }

    Links links() {
        return links;
    }

    Optional<Carrier> gossipCarrier() {
        Port port = managementPort();
        return Optional.of(new Carrier(port.segment().name(), port.hasCarrier(), port.carrierChanges()));
    }

    IpAddress address() {
        return managementPort().address(IpFamily.IPV4);
    }

    Kernel kernel() {
        return kernel;
    }

    public boolean isPaused() {
        return has(Condition.PAUSED);
    }

    boolean isMarkedNotReady() {
        return has(Condition.NOT_READY);
    }

    boolean sendsHeartbeats() {
        return !has(Condition.KUBELET_STOPPED) && reachesApi();
    }

    boolean mayStandIn() {
        return !cluster.layout().has(Layout.Option.NO_STAND_IN);
    }

    boolean reachesApi() {
        return cluster.api().isReachableFrom(managementPort());
    }

    long watchLag() {
        return watchLag;
    }

    long writeLag() {
        return writeLag;
    }

    @Override
    public String toString() {
        return name;
    }
}
