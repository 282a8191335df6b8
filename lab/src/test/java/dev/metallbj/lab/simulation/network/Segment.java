package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A learning switch with its ports. Loss and latency are functions of the seed, the time and the frame, so they do not
 * depend on the order in which a speaker sends the frames of one loop iteration.
 */
public final class Segment {
    private static final long MIN_LATENCY = 40_000;
    private static final long LATENCY_SPREAD = 260_000;

    private final Scheduler scheduler;
    private final Timeline timeline;
    private final int index;
    private final long seed;
    private final List<Port> ports = new ArrayList<>();
    private final Map<MacAddress, Port> learned = new HashMap<>();
    private final List<Impairment> impairments = new ArrayList<>();
    private boolean isolatesNodes;
    private boolean dropsStandInReplies;
    private long packets;

    /** @param index 0 for the network of eth0, 1 for that of eth1 */
    public Segment(Scheduler scheduler, Timeline timeline, int index, long seed) {
        this.scheduler = scheduler;
        this.timeline = timeline;
        this.index = index;
        this.seed = seed;
    }

    public int index() {
        return index;
    }

    /** The name of the nodes' interfaces on this segment. */
    public String name() {
        return index == 0 ? "eth0" : "eth1";
    }

    /** The address with this host number, from 1 to 254. */
    public IpAddress address(IpFamily family, int number) {
        return IpAddress.parse(
                family == IpFamily.IPV4
                        ? (index == 0 ? "192.0.2." : "198.51.100.") + number
                        : "2001:db8:" + index + "::" + number);
    }

    public Port addPort(String host, int number, boolean isNode) {
        Port port = new Port(this, host, number, isNode);
        ports.add(port);
        return port;
    }

    public List<Port> ports() {
        return ports;
    }

    /** Forwards nothing from one node to another, as a private VLAN does. */
    public void isolateNodes() {
        isolatesNodes = true;
    }

    /** Drops frames that give another MAC address than their source, as ARP inspection does. */
    public void dropStandInReplies() {
        dropsStandInReplies = true;
    }

    /** Applies the impairment until the returned action runs. */
    public Runnable impair(Impairment impairment) {
        impairments.add(impairment);
        return () -> impairments.remove(impairment);
    }

    /** Whether at least some frames pass in each direction. */
    public boolean connects(Port one, Port other, Traffic kind) {
        return loss(one, other, kind) < 1 && loss(other, one, kind) < 1;
    }

    /** The probability that a frame is lost. */
    public double loss(Port from, Port to, Traffic kind) {
        if (!from.hasCarrier() || !to.hasCarrier() || (isolatesNodes && from.isNode() && to.isNode())) {
            return 1;
        }
        double passing = 1;
        for (Impairment impairment : impairments) {
            passing *= impairment.appliesTo(from, to, kind) ? 1 - impairment.loss() : 1;
        }
        return 1 - passing;
    }

    /** Sends an IP packet and returns whether it will arrive. */
    public boolean send(Port from, Port to, Traffic kind, Runnable arrival) {
        return carry(from, to, kind, packets++, arrival);
    }

    void forward(Port from, Frame frame) {
        if (timeline.isTracing()) {
            timeline.trace(from + " " + frame.describe(this::hostOf));
        }
        if (!from.hasCarrier() || (dropsStandInReplies && !frame.senderMac().equals(frame.source()))) {
            return;
        }
        learned.put(frame.source(), from);
        Port known = learned.get(frame.destination());
        int content = Arrays.hashCode(frame.bytes());
        for (Port to : known == null ? ports : List.of(known)) {
            // No interface is promiscuous, so flooded unicast reaches only its addressee.
            if (!to.equals(from)
                    && (frame.destination().isGroup() || frame.destination().equals(to.mac()))) {
                carry(from, to, Traffic.CLIENT, content, () -> to.receive(frame));
            }
        }
    }

    private boolean carry(Port from, Port to, Traffic kind, long content, Runnable arrival) {
        double loss = loss(from, to, kind);
        long path = mix(seed + from.number() * 256L + to.number());
        if (loss > 0 && (mix(mix(path + scheduler.now()) + content) >>> 11) * 0x1p-53 < loss) {
            return false;
        }
        long latency = MIN_LATENCY + Math.floorMod(path, LATENCY_SPREAD);
        for (Impairment impairment : impairments) {
            latency += impairment.appliesTo(from, to, kind) ? impairment.delay() : 0;
        }
        scheduler.after(latency, arrival);
        return true;
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }

    /** The name of the host with this MAC address. */
    public String hostOf(MacAddress mac) {
        return ports.stream()
                .filter(port -> port.mac().equals(mac))
                .map(Port::host)
                .findFirst()
                .orElse(mac.isGroup() ? "all" : mac.toString());
    }
}
