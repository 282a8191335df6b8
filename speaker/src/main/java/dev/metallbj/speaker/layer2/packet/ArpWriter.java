package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Arrays;

/**
 * Writes ARP frames into the caller's buffer, so that replies and bursts of claims do not allocate.
 *
 * <p>Every method overwrites the first {@link EthernetFrame#MIN_LENGTH} bytes of the buffer, including padding, and
 * throws {@link ArrayIndexOutOfBoundsException} if it is shorter. MAC addresses are {@link MacAddress#bits}, and IPv4
 * addresses are four bytes in network order.
 */
public final class ArpWriter {
    private static final long BROADCAST = 0xffff_ffff_ffffL;

    private ArpWriter() {}

    /**
     * Writes the reply to a request or probe. It goes to the sender hardware address, which can differ from the
     * Ethernet source (RFC 826, "swap hardware and protocol fields").
     *
     * @param request a {@link FrameVerdict#VALID} request, in another array than {@code out}
     * @param mac the MAC address of the replying interface
     */
    public static void reply(byte[] out, byte[] request, long mac) {
        long requester = ArpView.senderMac(request);
        write(out, requester, mac, ArpView.REPLY, ArpView.targetIp(request), requester, ArpView.senderIp(request));
    }

    /** Writes a broadcast gratuitous request (RFC 5227 section 2.3: ARP Announcement). */
    public static void gratuitousRequest(byte[] out, long mac, int ip) {
        write(out, BROADCAST, mac, ArpView.REQUEST, ip, BROADCAST, ip);
    }

    /**
     * Writes a broadcast gratuitous reply. The target hardware address is the sender's own, because Linux ignores a
     * reply with ff:ff:ff:ff:ff:ff for a second after the entry was last updated (behaviour 12).
     */
    public static void gratuitousReply(byte[] out, long mac, int ip) {
        write(out, BROADCAST, mac, ArpView.REPLY, ip, mac, ip);
    }

    /** Writes an ARP Probe. Its sender is 0.0.0.0, so it changes no cache (RFC 5227 section 2.1.1). */
    public static void probe(byte[] out, long destination, long mac, int ip) {
        write(out, destination, mac, ArpView.REQUEST, 0, 0, ip);
    }

    /** Writes an ARP frame with {@code source} as both the sender hardware address and the Ethernet source. */
    public static void write(
            byte[] out, long destination, long source, int operation, int senderIp, long targetMac, int targetIp) {
        EthernetFrame.writeHeader(out, destination, source, EthernetFrame.TYPE_ARP);
        NetworkOrder.writeU16(out, ArpView.HARDWARE_TYPE, ArpView.HARDWARE_ETHERNET);
        NetworkOrder.writeU16(out, ArpView.PROTOCOL_TYPE, ArpView.PROTOCOL_IPV4);
        NetworkOrder.writeU16(out, ArpView.ADDRESS_LENGTHS, ArpView.LENGTHS_6_AND_4);
        NetworkOrder.writeU16(out, ArpView.OPERATION, operation);
        NetworkOrder.writeU48(out, ArpView.SENDER_MAC, source);
        NetworkOrder.writeU32(out, ArpView.SENDER_IP, senderIp);
        NetworkOrder.writeU48(out, ArpView.TARGET_MAC, targetMac);
        NetworkOrder.writeU32(out, ArpView.TARGET_IP, targetIp);
        Arrays.fill(out, ArpView.END, EthernetFrame.MIN_LENGTH, (byte) 0);
    }
}
