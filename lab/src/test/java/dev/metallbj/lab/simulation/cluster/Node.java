package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.ReadinessTracker;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.FrameRule;
import dev.metallbj.lab.simulation.network.Kernel;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.memberlist.VirtualNetwork.Channel;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A machine with its interfaces, kernel, data path, kubelet and speaker. Each fault method returns the action that ends
 * the fault, and faults may overlap.
 */
public final class Node {
    /** Added to a node's number for the address of its second interface on a segment. */
    private static final int SECOND_NIC_OFFSET = 100;

    private static final String SECOND_PORT = "eth3";

    /** A kubelet lists its containers once a second. */
    private static final long CRASH_REPORT_DELAY = Scheduler.SECOND;

    /** Reasons why a part of the node does not work. */
    private enum Condition {
        POWER_OFF,
        SPEAKER_STOPPED,
        PAUSED,
        NOT_FORWARDING,
        PLUGIN_PENDING,
        /** The kubelet and kube-proxy. */
        AGENTS_STOPPED,
        KERNEL_CHECKS_LOST,
        GOSSIP_THREAD_STOPPED,
        ANNOUNCER_STOPPED,
        NOT_READY
    }

    private record GossipDelay(Channel channel, Node to, long nanos) {}

    private final Cluster cluster;
    private final int number;
    private final String name;
    private final SplittableRandom random;
    private final long backoffSeed;
    private final List<Port> ports = new ArrayList<>();
    private final List<Port> servicePorts;
    private final Kernel kernel = new Kernel(ports);
    private final List<Condition> conditions = new ArrayList<>();
    private final List<WatchedKind> closedWatches = new ArrayList<>();
    private final List<GossipDelay> gossipDelays = new ArrayList<>();
    private Optional<SimulatedSpeaker> speaker = Optional.empty();
    private Optional<Cluster.Reference> metalLb;
    private Duration failoverTime;
    private ApiState proxyView = ApiState.EMPTY;
    private OptionalLong bootedAt = OptionalLong.empty();
    private long speakerStartedAt;
    private long speakerExitedAt;
    private int speakerStarts;
    private long watchLag;
    private long writeLag;
    private long leaseLag;
    private long listedAt;
    private boolean skipsBackoff;
    private boolean ignoresRevisions;

    Node(Cluster cluster, int number, SplittableRandom random) {
        this.cluster = cluster;
        this.number = number;
        this.name = "n" + number;
        this.random = random;
        watchLag = random.nextLong(1, 30) * Scheduler.MILLISECOND;
        writeLag = random.nextLong(2, 30) * Scheduler.MILLISECOND;
        backoffSeed = Objects.hash(number, watchLag, writeLag);
        metalLb = cluster.reference();
        Layout layout = cluster.layout();
        failoverTime = layout.failoverTime(number);
        layout.networks()
                .forEach(network -> attach(cluster.segment(network).addNode(name, network.toString(), number)));
        if (layout.hasSecondPort(number)) {
            Port second = cluster.serviceSegment().addNode(name, SECOND_PORT, number + SECOND_NIC_OFFSET);
            if (layout.has(Layout.Option.SPARE_PORT)) {
                second.removeAddress();
            } else if (layout.has(Layout.Option.STORAGE_PORT)) {
                second.useSubnetOf(Network.ETH2);
            }
            attach(second);
        }
        if (layout.has(Layout.Option.OVERLAY)) {
            port(Network.VXLAN0).tunnelThrough(managementPort());
            port(Network.VXLAN0).addRule(new FrameRule(FrameRule.Action.DROP, Set.of(FrameRule.Trait.BROADCAST)));
        }
        servicePorts = ports.stream()
                .filter(port -> port.segment().equals(cluster.serviceSegment()))
                .limit(layout.has(Layout.Option.NAMED_INTERFACE) ? 1 : ports.size())
                .toList();
    }

    private void attach(Port port) {
        port.onFrame(frame -> receive(port, frame));
        port.onCarrierChange(() -> {
            if (port.equals(managementPort())) {
                kernel.flush();
            }
            speaker.ifPresent(SimulatedSpeaker::linksChanged);
        });
        ports.add(port);
    }

    /** Counted from 1. */
    public int number() {
        return number;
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

    /** Whether the port carries only IP packets. */
    boolean isVpn(Port port) {
        return port.equals(managementPort()) && cluster.layout().has(Layout.Option.VPN);
    }

    /** The ports on the clients' segment that the L2Advertisement allows. */
    public List<Port> servicePorts() {
        return servicePorts;
    }

    /**
     * The port through which the node replies to a client whose packet has arrived on the given one. Linux uses the route
     * of a port even without carrier. On a separate network, each port is assumed to have its own routing table.
     */
    public Port returnPort(Port arrival) {
        Port main = managementPort();
        boolean isRerouted = !main.hasSubnet() && cluster.layout().has(Layout.Option.SECOND_NIC);
        return arrival.segment().equals(main.segment()) && !isRerouted ? routePort() : arrival;
    }

    /** The port that the routes to the segment of eth0 prefer. */
    Port routePort() {
        return cluster.layout().has(Layout.Option.SECOND_PORT_ROUTES) ? ports.getLast() : managementPort();
    }

    /** Whether {@code rp_filter} drops the clients' IPv4 packets on the port. Only a spare port has a filter. */
    public boolean dropsIpv4(Port port) {
        return cluster.layout().has(Layout.Option.SPARE_PORT) && port.name().equals(SECOND_PORT);
    }

    /** The first port on the network. */
    public Port port(Network network) {
        return ports.stream()
                .filter(port -> port.segment().network() == network)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the layout has no " + network));
    }

    public Optional<SimulatedSpeaker> speaker() {
        return speaker;
    }

    public boolean hasActiveSpeaker() {
        return speaker().filter(SimulatedSpeaker::isActive).isPresent();
    }

    /** Whether packets for a Service that arrive here are forwarded to its endpoints. */
    public boolean isForwarding() {
        return !has(Condition.POWER_OFF) && !has(Condition.NOT_FORWARDING) && !has(Condition.PLUGIN_PENDING);
    }

    /** The API objects from which kube-proxy has made its rules. */
    public ApiState proxyView() {
        return proxyView;
    }

    void syncProxy() {
        if (sendsHeartbeats()) {
            proxyView = cluster.api().state();
        }
    }

    /** Cuts the power. Afterwards the kernel is up for a while before the speaker and the data path start. */
    public Runnable powerOff(long bootTime) {
        Runnable restoreStack = killAll();
        Runnable restorePower = hold(Condition.POWER_OFF);
        List<Runnable> cables = ports.stream().map(Port::disconnect).toList();

        return () -> {
            restorePower.run();
            bootedAt = OptionalLong.of(cluster.scheduler().now());
            cables.forEach(Runnable::run);
            cluster.scheduler().after(bootTime, restoreStack);
        };
    }

    /** Like {@link #powerOff}, but the network plugin starts this much later than the kubelet and the speaker. */
    public Runnable powerOff(long bootTime, long pluginDelay) {
        Runnable startPlugin = hold(Condition.PLUGIN_PENDING);
        Runnable restorePower = powerOff(bootTime);
        return () -> {
            restorePower.run();
            cluster.scheduler().after(bootTime + pluginDelay, startPlugin);
        };
    }

    boolean hasJustBooted() {
        return bootedAt.isPresent()
                && ReadinessTracker.hasJustBooted(
                        Duration.ofNanos(cluster.scheduler().now() - bootedAt.getAsLong()));
    }

    /** Whether the kubelet runs, but can start no Pod outside the host network yet. */
    public boolean awaitsPlugin() {
        return has(Condition.PLUGIN_PENDING) && !has(Condition.NOT_FORWARDING);
    }

    /** Stops the kubelet and kube-proxy. The Pods and the forwarding rules remain. */
    public Runnable stopAgents() {
        return hold(Condition.AGENTS_STOPPED);
    }

    /** Stops the kubelet, the data path and all Pods, including the speaker. The kernel continues. */
    public Runnable killAll() {
        List<Runnable> repairs = List.of(
                hold(Condition.NOT_FORWARDING),
                stopAgents(),
                killSpeaker(),
                cluster.api().stopIfOn(this));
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
        speaker.ifPresent(SimulatedSpeaker::terminate);
        return restart;
    }

    /** Sets {@code --failover-time} for the speakers that start from now on. */
    public void setFailoverTime(Duration time) {
        failoverTime = time;
    }

    /** Selects whether the speakers that start from now on are MetalLB's. */
    public void setRunsMetalLb(boolean runsMetalLb) {
        metalLb = runsMetalLb ? Optional.of(new Cluster.Reference(Map.of(), 0)) : Optional.empty();
    }

    Duration failoverTime() {
        return failoverTime;
    }

    /** Discards the results of the speaker's kernel checks, as if its gossip thread were too slow to report them. */
    public Runnable loseKernelChecks() {
        return hold(Condition.KERNEL_CHECKS_LOST);
    }

    boolean losesKernelChecks() {
        return has(Condition.KERNEL_CHECKS_LOST);
    }

    /** Delays one kind of the speaker's gossip messages to another node. */
    public Runnable delayGossip(Channel channel, Node to, long delay) {
        GossipDelay added = new GossipDelay(channel, to, delay);
        gossipDelays.add(added);
        return () -> gossipDelays.remove(added);
    }

    long gossipDelay(Channel channel, Node to) {
        long total = 0;
        for (GossipDelay delay : gossipDelays) {
            total += delay.channel == channel && delay.to.equals(to) ? delay.nanos : 0;
        }
        return total;
    }

    /** Stops only the speaker's gossip thread, as a CPU limit does when the other threads use up the quota. */
    public Runnable stopGossipThread() {
        return suspend(Condition.GOSSIP_THREAD_STOPPED);
    }

    boolean runsGossipThread() {
        return !isPaused() && !has(Condition.GOSSIP_THREAD_STOPPED);
    }

    /** Stops only the speaker's announcer thread. */
    public Runnable stopAnnouncer() {
        return suspend(Condition.ANNOUNCER_STOPPED);
    }

    boolean runsAnnouncer() {
        return !isPaused() && !has(Condition.ANNOUNCER_STOPPED);
    }

    /** SIGSTOP. */
    public Runnable pauseSpeaker() {
        return suspend(Condition.PAUSED);
    }

    private Runnable suspend(Condition condition) {
        Runnable release = hold(condition);
        return () -> {
            release.run();
            speaker.ifPresent(SimulatedSpeaker::resume);
        };
    }

    /** Sets the Node's Ready condition to False. */
    public Runnable markNotReady() {
        return hold(Condition.NOT_READY);
    }

    /** Keeps one of the speaker's watches from reconnecting. */
    public Runnable closeWatch(WatchedKind kind) {
        closedWatches.add(kind);
        return () -> closedWatches.remove(kind);
    }

    boolean isWatching(WatchedKind kind) {
        return reachesApi() && !closedWatches.contains(kind);
    }

    /** The share of the longest backoff for which the watch waits. It is the same in MetalLB's run of a history. */
    double backoffShare(WatchedKind kind) {
        return skipsBackoff ? 0 : new SplittableRandom(backoffSeed + kind.name().hashCode()).nextDouble();
    }

    void recordFirstList() {
        listedAt = cluster.scheduler().now();
    }

    /** For how many nanoseconds the speaker has had its first lists, without which it does nothing. */
    public long timeSinceFirstList() {
        return cluster.scheduler().now() - listedAt;
    }

    /** Lets the speaker's watches resume as soon as the API server is reachable. */
    public void skipWatchBackoff() {
        skipsBackoff = true;
    }

    /** Hides from the speaker what the other speakers have read of the API, so that it trusts an outdated view. */
    public void ignoreReportedRevisions() {
        ignoresRevisions = true;
    }

    boolean ignoresRevisions() {
        return ignoresRevisions;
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

    /** Delays the responses to the speaker's requests for Leases. */
    public Runnable delayLeases(long delay) {
        leaseLag += delay;
        return () -> leaseLag -= delay;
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
        if (speaker.isEmpty()
                && !has(Condition.SPEAKER_STOPPED)
                && cluster.layout().hasSpeaker(number)) {
            cluster.timeline().add(name + " speaker starts");
            speakerStartedAt = cluster.scheduler().now();
            speakerStarts++;
            speaker = Optional.of(
                    metalLb.isPresent()
                            ? new ReferenceSpeaker(cluster, this, metalLb.get(), random.split())
                            : new SpeakerProcess(cluster, this, random.split()));
        }
    }

    void speakerExited() {
        speakerExitedAt = speaker.isPresent() ? cluster.scheduler().now() : speakerExitedAt;
        speaker.ifPresent(SimulatedSpeaker::kill);
        speaker = Optional.empty();
        startSpeaker();
    }

    private void receive(Port port, Frame frame) {
        MacAddress group = frame.destination();
        if (!frame.needsMembership()
                || kernel.hasJoined(port, group)
                || kernel.repliesForForeign(frame.target())
                || speaker.filter(process -> process.hasJoined(port, group)).isPresent()) {
            kernel.receive(port, frame);
            speaker.ifPresent(process -> process.receive(port, frame));
        }
    }

    IpAddress address() {
        return managementPort().address(IpFamily.IPV4);
    }

    public Kernel kernel() {
        return kernel;
    }

    public boolean isPaused() {
        return has(Condition.PAUSED);
    }

    boolean isMarkedNotReady() {
        return has(Condition.NOT_READY);
    }

    boolean sendsHeartbeats() {
        return !has(Condition.AGENTS_STOPPED) && reachesApi();
    }

    /** The status of the speaker's container, as far as the kubelet has noticed it. */
    String containerStatus() {
        boolean isRunning = speaker.isPresent() || cluster.scheduler().now() - speakerExitedAt < CRASH_REPORT_DELAY;
        return (isRunning ? "running " : "terminated ") + speakerStarts;
    }

    boolean mayStandIn() {
        return !cluster.layout().has(Layout.Option.NO_STAND_IN);
    }

    public boolean reachesApi() {
        return cluster.api().isReachableFrom(managementPort());
    }

    long watchLag() {
        return watchLag;
    }

    long leaseLag() {
        return leaseLag;
    }

    long writeLag() {
        return writeLag;
    }

    @Override
    public String toString() {
        return name;
    }
}
