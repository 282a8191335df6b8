package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A neighbor solicitation or advertisement with its Ethernet and IPv6 headers (RFC 4861 sections 4.3 and 4.4). This
 * codec is deliberately independent of the speaker's, so that tests do not check that code against itself.
 *
 * @param destination the destination MAC
 * @param source the source MAC
 * @param sourceIp the source IP; {@code ::} in duplicate address detection
 * @param destinationIp the destination IP
 * @param type {@link #SOLICITATION} or {@link #ADVERTISEMENT}
 * @param flags a combination of {@link #ROUTER}, {@link #SOLICITED} and {@link #OVERRIDE}; 0 in a solicitation
 * @param target the IP that is solicited or advertised
 * @param linkLayerAddress the source (solicitation) or target (advertisement) link-layer address option, if present
 */
public record Ndp(
        MacAddress destination,
        MacAddress source,
        IpAddress sourceIp,
        IpAddress destinationIp,
        int type,
        int flags,
        IpAddress target,
        Optional<MacAddress> linkLayerAddress) {
    /** The ICMPv6 type of a neighbor solicitation. */
    public static final int SOLICITATION = 135;

    /** The ICMPv6 type of a neighbor advertisement. */
    public static final int ADVERTISEMENT = 136;

    /** The flag that marks the sender as a router. */
    public static final int ROUTER = 0x80;

    /** The flag that marks a reply to a solicitation. */
    public static final int SOLICITED = 0x40;

    /** The flag that makes receivers replace their neighbor cache entry. */
    public static final int OVERRIDE = 0x20;

    /** The all-nodes multicast address. */
    public static final IpAddress ALL_NODES = IpAddress.parse("ff02::1");

    private static final int IPV6 = EthernetFrame.HEADER_LENGTH;
    private static final int ICMP = IPV6 + 40;
    private static final int OPTION = ICMP + 24;
    private static final int NEXT_HEADER_ICMPV6 = 58;
    private static final int SOURCE_OPTION = 1;
    private static final int TARGET_OPTION = 2;

    /** Returns the solicited-node multicast address, ff02::1:ffXX:XXXX (RFC 4291 section 2.7.1). */
    public static IpAddress solicitedNode(IpAddress target) {
        return new IpAddress(0xff02_0000_0000_0000L, 0x1_ff00_0000L | target.low() & 0xff_ffffL);
    }

    /** Returns the MAC of an IPv6 multicast group (RFC 2464 section 7). */
    public static MacAddress multicastMac(IpAddress group) {
        return new MacAddress(0x3333_0000_0000L | group.low() & 0xffff_ffffL);
    }

    /** Builds a multicast solicitation, as sent by a host without a cache entry. */
    public static Ndp solicitation(MacAddress sender, IpAddress senderIp, IpAddress target) {
        IpAddress group = solicitedNode(target);
        return new Ndp(multicastMac(group), sender, senderIp, group, SOLICITATION, 0, target, Optional.of(sender));
    }

    /** Builds an unsolicited advertisement to all nodes (RFC 4861 section 7.2.6). */
    public static Ndp unsolicitedAdvertisement(MacAddress owner, IpAddress target, boolean override) {
        return new Ndp(
                multicastMac(ALL_NODES),
                owner,
                target,
                ALL_NODES,
                ADVERTISEMENT,
                override ? OVERRIDE : 0,
                target,
                Optional.of(owner));
    }

    /** Builds a solicited advertisement to one host. */
    public static Ndp solicitedAdvertisement(
            MacAddress owner, IpAddress target, MacAddress sender, IpAddress senderIp) {
        return new Ndp(
                sender, owner, target, senderIp, ADVERTISEMENT, SOLICITED | OVERRIDE, target, Optional.of(owner));
    }

    /** Decodes a frame. Returns empty if it is not NDP, is malformed or has a wrong checksum. */
    public static Optional<Ndp> of(byte[] frame) {
        if (frame.length < OPTION
                || frame[IPV6 - 2] != (byte) 0x86
                || frame[IPV6 - 1] != (byte) 0xdd
                || frame[IPV6 + 6] != NEXT_HEADER_ICMPV6) {
            return Optional.empty();
        }
        int type = frame[ICMP] & 0xff;
        int length = (frame[IPV6 + 4] & 0xff) << 8 | frame[IPV6 + 5] & 0xff;
        boolean ours = type == SOLICITATION || type == ADVERTISEMENT;
        if (!ours || length < OPTION - ICMP || ICMP + length > frame.length || checksum(frame, length) != 0) {
            return Optional.empty();
        }
        return Optional.of(new Ndp(
                MacAddress.ofBytes(frame, 0),
                MacAddress.ofBytes(frame, MacAddress.LENGTH),
                IpAddress.ofBytes(frame, IPV6 + 8, 16),
                IpAddress.ofBytes(frame, IPV6 + 24, 16),
                type,
                frame[ICMP + 4] & 0xff,
                IpAddress.ofBytes(frame, ICMP + 8, 16),
                option(frame, ICMP + length, type == SOLICITATION ? SOURCE_OPTION : TARGET_OPTION)));
    }

    private static Optional<MacAddress> option(byte[] frame, int end, int wanted) {
        for (int at = OPTION; at + 8 <= end && frame[at + 1] > 0; at += (frame[at + 1] & 0xff) * 8) {
            if (frame[at] == wanted) {
                return Optional.of(MacAddress.ofBytes(frame, at + 2));
            }
        }
        return Optional.empty();
    }

    /** Returns whether this is an advertisement with the Solicited flag. */
    public boolean solicited() {
        return (flags & SOLICITED) != 0;
    }

    /** Encodes the frame, with hop limit 255 and a valid checksum. */
    public byte[] encode() {
        int length = OPTION - ICMP + (linkLayerAddress.isPresent() ? 8 : 0);
        byte[] frame = new byte[ICMP + length];
        destination.writeTo(frame, 0);
        source.writeTo(frame, MacAddress.LENGTH);
        ByteBuffer.wrap(frame)
                .putShort(IPV6 - 2, (short) 0x86dd)
                .putInt(IPV6, 6 << 28)
                .putShort(IPV6 + 4, (short) length)
                .put(IPV6 + 6, (byte) NEXT_HEADER_ICMPV6)
                .put(IPV6 + 7, (byte) 255);
        write(sourceIp, frame, IPV6 + 8);
        write(destinationIp, frame, IPV6 + 24);
        frame[ICMP] = (byte) type;
        frame[ICMP + 4] = (byte) flags;
        write(target, frame, ICMP + 8);
        linkLayerAddress.ifPresent(mac -> {
            frame[OPTION] = (byte) (type == SOLICITATION ? SOURCE_OPTION : TARGET_OPTION);
            frame[OPTION + 1] = 1;
            mac.writeTo(frame, OPTION + 2);
        });
        int sum = checksum(frame, length);
        frame[ICMP + 2] = (byte) (sum >> 8);
        frame[ICMP + 3] = (byte) sum;
        return frame;
    }

    private static void write(IpAddress address, byte[] frame, int offset) {
        ByteBuffer.wrap(frame).putLong(offset, address.high()).putLong(offset + 8, address.low());
    }

    /** Computes the checksum of RFC 4443 section 2.3. The result is 0 if the message already has a valid checksum. */
    private static int checksum(byte[] frame, int length) {
        byte[] all = Arrays.copyOfRange(frame, IPV6 + 8, ICMP + length + length % 2);
        long sum = length + (long) NEXT_HEADER_ICMPV6;
        for (int i = 0; i < all.length; i += 2) {
            boolean last = i + 1 == 32 + length;
            sum += (all[i] & 0xff) << 8 | (last ? 0 : all[i + 1] & 0xff);
        }
        while (sum >> 16 != 0) {
            sum = (sum & 0xffff) + (sum >> 16);
        }
        return (int) ~sum & 0xffff;
    }
}
