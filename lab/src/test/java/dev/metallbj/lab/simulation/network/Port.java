package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A network interface and the switch port that it is plugged into. */
public final class Port {
    private static final long ALIAS_BIT = 1L << 16;

    private final Segment segment;
    private final String host;
    private final String name;
    private final int number;
    private final boolean isNode;
    private final MacAddress mac;
    private final IpAddress linkLocal;
    private final Set<IpAddress> claimedIps = new HashSet<>();
    private final List<FrameRule> rules = new ArrayList<>();
    private IpAddress ipv4;
    private IpAddress ipv6;
    private Optional<Port> underlay = Optional.empty();
    private Consumer<Frame> receiver = _ -> {};
    private Consumer<Frame> sendListener = _ -> {};
    private Runnable carrierListener = () -> {};
    private boolean isAddressRemoved;
    private int disconnections;
    private long carrierChanges;

    Port(Segment segment, String host, String name, int number, boolean isNode) {
        this.segment = segment;
        this.host = host;
        this.name = name;
        this.number = number;
        this.isNode = isNode;
        long nic = isNode && segment.isVlan() ? 0 : segment.network().number();
        this.mac = new MacAddress(0x0200_0000_0000L | nic << 8 | number);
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

    /** The name of the interface. */
    public String name() {
        return name;
    }

    int number() {
        return number;
    }

    public boolean isNode() {
        return isNode;
    }

    public MacAddress mac() {
        return mac;
    }

    /** The MAC address that a {@link FrameRule.Action#REWRITE} rule uses. */
    public MacAddress alias() {
        return new MacAddress(mac.bits() | ALIAS_BIT);
    }

    public IpAddress address(IpFamily family) {
        return family == IpFamily.IPV4 ? ipv4 : ipv6;
    }

    public IpAddress linkLocal() {
        return linkLocal;
    }

    boolean hasAddress(IpAddress ip) {
        return hasSubnet() && (ip.equals(ipv4) || ip.equals(ipv6)) || ip.equals(linkLocal);
    }

    /** Whether {@link #address} is assigned to the interface. */
    public boolean hasSubnet() {
        return !isNode || (segment.hasNodeAddresses() && !isAddressRemoved);
    }

    /** Leaves a node's interface with only its link-local address, until the returned action runs. */
    public Runnable removeAddress() {
        setAddressRemoved(true);
        return () -> setAddressRemoved(false);
    }

    private void setAddressRemoved(boolean isRemoved) {
        isAddressRemoved = isRemoved;
        carrierListener.run();
    }

    /** Replaces the interface's addresses, as for a second subnet on the same switch. */
    public void useSubnetOf(Network network) {
        ipv4 = network.address(IpFamily.IPV4, number);
        ipv6 = network.address(IpFamily.IPV6, number);
    }

    public boolean hasCarrier() {
        return disconnections == 0;
    }

    public long carrierChanges() {
        return carrierChanges;
    }

    /** Makes this a tunnel interface, whose frames pass only if they pass between the underlay ports. */
    public void tunnelThrough(Port port) {
        underlay = Optional.of(port);
    }

    Optional<Port> underlay() {
        return underlay;
    }

    /** Applies the rule to the frames that this interface sends, until the returned action runs. */
    public Runnable addRule(FrameRule rule) {
        rules.add(rule);
        return () -> rules.remove(rule);
    }

    public boolean hasRules() {
        return !rules.isEmpty();
    }

    List<FrameRule> rules() {
        return rules;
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

    public void onSend(Consumer<Frame> listener) {
        sendListener = listener;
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
    public void send(byte[] bytes, Frame.Origin origin) {
        Frame frame = Frame.decode(bytes, origin);
        if (segment.floatingIps().stream()
                .anyMatch(ip -> ip.equals(frame.target()) || frame.senderIp().equals(Optional.of(ip)))) {
            throw new IllegalStateException(this + " used a floating IP: " + frame.describe(segment::hostOf));
        }
        if (frame.isClaim() && !frame.senderMac().equals(mac)) {
            // Some routing switches would send the IP's traffic to this port, where the node discards it.
            throw new IllegalStateException(this + " claimed for another host: " + frame.describe(segment::hostOf));
        }
        if (frame.isClaim()) {
            claimedIps.add(frame.target());
        }
        sendListener.accept(frame);
        segment.forward(this, frame);
    }

    void receive(Frame frame) {
        if (hasCarrier()) {
            receiver.accept(frame.destination().equals(alias()) ? frame.addressedTo(mac) : frame);
        }
    }

    @Override
    public String toString() {
        return host + "/" + name;
    }
}
