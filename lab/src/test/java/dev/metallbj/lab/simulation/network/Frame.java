package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.probe.ArpPacket;
import dev.metallbj.lab.probe.Ndp;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.FrameVerdict;
import dev.metallbj.speaker.layer2.packet.NdpValidator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An ARP or NDP frame, reduced to what both protocols have in common.
 *
 * @param senderIp the sender's address, or the advertised address; empty in an ARP probe and in duplicate address
 *     detection
 * @param senderMac the MAC address that the frame gives for {@code senderIp}
 * @param target the address that is requested; equal to {@code senderIp} in an unsolicited announcement
 * @param overrides whether the frame may replace a cached MAC address
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared, and each receiver gets a copy of the bytes.
public record Frame(
        byte[] bytes,
        Origin origin,
        MacAddress destination,
        MacAddress source,
        Kind kind,
        Optional<IpAddress> senderIp,
        MacAddress senderMac,
        IpAddress target,
        boolean overrides) {
    private static final long SOLICITED_NODE_MAC = 0x3333_ff00_0000L;
    private static final int ARP_SENDER_MAC_OFFSET = 22;
    private static final long GROUP_BITS = 0xff_ffffL;
    private static final MacAddress ALL_NODES_MAC = new MacAddress(0x3333_0000_0001L);
    private static final IpAddress ALL_NODES = IpAddress.parse("ff02::1");
    private static final IpAddress UNSPECIFIED_V4 = IpAddress.ofV4(0);
    private static final IpAddress UNSPECIFIED_V6 = new IpAddress(0, 0);

    /** What produced a frame. Only the checks use this, because no receiver can know it. */
    public enum Origin {
        SPEAKER,
        /** A kernel or a proxy. */
        OTHER
    }

    /** What a frame is for. */
    public enum Kind {
        REQUEST,
        REPLY,
        /** Gratuitous ARP or an unsolicited neighbor advertisement. */
        ANNOUNCEMENT
    }

    /** @throws IllegalArgumentException if the frame is malformed */
    static Frame decode(byte[] bytes, Origin origin) {
        Optional<ArpPacket> decoded = ArpPacket.of(bytes);
        if (decoded.isPresent()) {
            ArpPacket arp = decoded.get();
            Kind kind = arp.senderIp().equals(arp.targetIp())
                    ? Kind.ANNOUNCEMENT
                    : arp.operation() == ArpView.REQUEST ? Kind.REQUEST : Kind.REPLY;
            return new Frame(
                    bytes,
                    origin,
                    arp.destination(),
                    arp.source(),
                    kind,
                    unless(UNSPECIFIED_V4, arp.senderIp()),
                    arp.senderMac(),
                    arp.targetIp(),
                    true);
        }
        if (NdpValidator.validate(bytes, bytes.length) != FrameVerdict.VALID) {
            throw new IllegalArgumentException("malformed frame: " + Arrays.toString(bytes));
        }
        Ndp ndp = Ndp.of(bytes).orElseThrow();
        if (ndp.type() == Ndp.ADVERTISEMENT) {
            return new Frame(
                    bytes,
                    origin,
                    ndp.destination(),
                    ndp.source(),
                    ndp.solicited() ? Kind.REPLY : Kind.ANNOUNCEMENT,
                    Optional.of(ndp.target()),
                    ndp.linkLayerAddress().orElse(ndp.source()),
                    ndp.target(),
                    (ndp.flags() & Ndp.OVERRIDE) != 0);
        }
        return new Frame(
                bytes,
                origin,
                ndp.destination(),
                ndp.source(),
                Kind.REQUEST,
                unless(UNSPECIFIED_V6, ndp.sourceIp()),
                ndp.linkLayerAddress().orElse(ndp.source()),
                ndp.target(),
                true);
    }

    private static Optional<IpAddress> unless(IpAddress unspecified, IpAddress address) {
        return address.equals(unspecified) ? Optional.empty() : Optional.of(address);
    }

    /** The Ethernet address of an IPv6 address's solicited-node group (RFC 4291 section 2.7.1). */
    public static MacAddress solicitedNodeMac(IpAddress address) {
        return new MacAddress(SOLICITED_NODE_MAC | (address.low() & GROUP_BITS));
    }

    /** Whether a host receives the frame only after it has joined the destination's multicast group. */
    public boolean needsMembership() {
        return destination.isGroup() && !destination.isBroadcast() && !destination.equals(ALL_NODES_MAC);
    }

    /** A kernel's request for an address: unicast if it has a cached MAC address to confirm. */
    static byte[] request(Port from, IpAddress target, Optional<MacAddress> cached) {
        if (target.isV4()) {
            return new ArpPacket(
                            cached.orElse(MacAddress.BROADCAST),
                            from.mac(),
                            ArpView.REQUEST,
                            from.mac(),
                            from.address(IpFamily.IPV4),
                            MacAddress.ZERO,
                            target)
                    .encode();
        }
        IpAddress group = new IpAddress(ALL_NODES.high(), 0x1_ff00_0000L | (target.low() & GROUP_BITS));
        return new Ndp(
                        cached.orElse(solicitedNodeMac(target)),
                        from.mac(),
                        from.linkLocal(),
                        cached.isPresent() ? target : group,
                        Ndp.SOLICITATION,
                        0,
                        target,
                        Optional.of(from.mac()))
                .encode();
    }

    /**
     * A reply to this request that gives the MAC address (RFC 826; RFC 4861 section 7.2.4).
     *
     * @param override whether a neighbor advertisement may replace a cached MAC address
     */
    public byte[] reply(MacAddress mac, boolean override) {
        if (target.isV4()) {
            return new ArpPacket(senderMac, mac, ArpView.REPLY, mac, target, senderMac, senderIp.orElse(UNSPECIFIED_V4))
                    .encode();
        }
        // Linux omits the link-layer address and the Override flag when the solicitation was unicast.
        boolean multicast = destination.isGroup();
        return new Ndp(
                        senderIp.isPresent() ? senderMac : ALL_NODES_MAC,
                        mac,
                        target,
                        senderIp.orElse(ALL_NODES),
                        Ndp.ADVERTISEMENT,
                        Ndp.ROUTER
                                | (senderIp.isPresent() ? Ndp.SOLICITED : 0)
                                | (multicast && override ? Ndp.OVERRIDE : 0),
                        target,
                        multicast ? Optional.of(mac) : Optional.empty())
                .encode();
    }

    /** The frames with which MetalLB claims an IP: gratuitous ARP in both forms, or one unsolicited advertisement. */
    public static List<byte[]> claims(MacAddress mac, IpAddress ip) {
        if (!ip.isV4()) {
            return List.of(Ndp.unsolicitedAdvertisement(mac, ip, true).encode());
        }
        return Stream.of(ArpView.REQUEST, ArpView.REPLY)
                .map(operation ->
                        new ArpPacket(MacAddress.BROADCAST, mac, operation, mac, ip, MacAddress.BROADCAST, ip).encode())
                .toList();
    }

    /** Whether this is an unsolicited announcement to all hosts. */
    public boolean isClaim() {
        return kind == Kind.ANNOUNCEMENT && destination.isGroup();
    }

    /** Whether this is gratuitous ARP in the form of a request. */
    boolean isGratuitousRequest() {
        return kind == Kind.ANNOUNCEMENT
                && ArpPacket.of(bytes)
                        .filter(arp -> arp.operation() == ArpView.REQUEST)
                        .isPresent();
    }

    /** This frame with another Ethernet destination. */
    Frame addressedTo(MacAddress mac) {
        byte[] copy = bytes.clone();
        mac.writeTo(copy, 0);
        return decode(copy, origin);
    }

    /** This frame with another source, which also becomes the sender MAC address if that was the source. */
    Frame replacing(MacAddress own, MacAddress other) {
        UnaryOperator<MacAddress> replace = mac -> mac.equals(own) ? other : mac;
        if (target.isV4()) {
            // The padding stays as it is.
            byte[] copy = bytes.clone();
            other.writeTo(copy, MacAddress.LENGTH);
            replace.apply(senderMac).writeTo(copy, ARP_SENDER_MAC_OFFSET);
            return decode(copy, origin);
        }
        Ndp ndp = Ndp.of(bytes).orElseThrow();
        return decode(
                new Ndp(
                                destination,
                                other,
                                ndp.sourceIp(),
                                ndp.destinationIp(),
                                ndp.type(),
                                ndp.flags(),
                                target,
                                ndp.linkLayerAddress().map(replace))
                        .encode(),
                origin);
    }

    public String describe(Function<MacAddress, String> names) {
        String content = kind == Kind.REQUEST
                ? "who has " + target + senderIp.map(ip -> ", tell " + ip).orElse(" (probe)")
                : senderIp.orElse(target) + " is at " + names.apply(senderMac);
        return "> " + names.apply(destination) + " " + kind + " " + content;
    }
}
