package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** A network interface and the switch port that it is plugged into. */
public final class Port {
    private final Segment segment;
    private final String host;
    private final int number;
    private final boolean isNode;
    private final MacAddress mac;
    private final IpAddress ipv4;
    private final IpAddress ipv6;
    private final IpAddress linkLocal;
    private final Set<IpAddress> claimedIps = new HashSet<>();
    private Consumer<Frame> receiver = _ -> {};
    private Runnable carrierListener = () -> {};
    private int disconnections;
    private long carrierChanges;
    private long sentFrames;

    Port(Segment segment, String host, int number, boolean isNode) {
        this.segment = segment;
        this.host = host;
        this.number = number;
        this.isNode = isNode;
        this.mac = new MacAddress(0x0200_0000_0000L | (long) segment.index() << 8 | number);
        this.ipv4 = segment.address(IpFamily.IPV4, number);
        this.ipv6 = segment.address(IpFamily.IPV6, number);
        this.linkLocal = new IpAddress(0xfe80L << 48, mac.bits());
    }

    public Segment segment() {
        return segment;
    }

    public String host() {
        return host;
    }

    int number() {
        return number;
    }

    boolean isNode() {
        return isNode;
    }

    public MacAddress mac() {
        return mac;
    }

    public IpAddress address(IpFamily family) {
        return family == IpFamily.IPV4 ? ipv4 : ipv6;
    }

    public IpAddress linkLocal() {
        return linkLocal;
    }

    public boolean hasCarrier() {
        return disconnections == 0;
    }

    public long carrierChanges() {
        return carrierChanges;
    }

    /** The number of ARP and NDP frames sent so far. */
    public long sentFrames() {
        return sentFrames;
    }

    /** Whether the port has sent an unsolicited announcement for the IP since {@link #forgetClaim}. */
    public boolean hasClaimed(IpAddress ip) {
        return claimedIps.contains(ip);
    }

    public void forgetClaim(IpAddress ip) {
        claimedIps.remove(ip);
    }

    public void onFrame(Consumer<Frame> listener) {
        receiver = listener;
    }

    public void onCarrierChange(Runnable listener) {
        carrierListener = listener;
    }

    /** Removes the carrier until the returned action runs. Several causes may overlap. */
    public Runnable disconnect() {
        changeCarrier(1);
        return () -> changeCarrier(-1);
    }

    private void changeCarrier(int step) {
        boolean before = hasCarrier();
        disconnections += step;
        if (before != hasCarrier()) {
            carrierChanges++;
            carrierListener.run();
        }
    }

    /** Sends an ARP or NDP frame, and keeps the array. */
    public void send(byte[] frame) {
        sentFrames++;
        Frame decoded = Frame.decode(frame);
        if (decoded.kind() == Frame.Kind.ANNOUNCEMENT && decoded.destination().isGroup()) {
            claimedIps.add(decoded.target());
        }
        segment.forward(this, decoded);
    }

    void receive(Frame frame) {
        if (hasCarrier()) {
            receiver.accept(frame);
        }
    }

    @Override
    public String toString() {
        return host + "/" + segment.name();
    }
}
