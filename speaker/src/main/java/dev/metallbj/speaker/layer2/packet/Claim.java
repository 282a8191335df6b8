package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Optional;

/**
 * A received frame in which a host states that it has an IP (behaviour 7).
 *
 * @param ip the claimed IP, of either family
 * @param mac the ARP sender hardware address or the NDP target link-layer address
 * @param source the Ethernet source. It differs from {@code mac} if the sender acts as a proxy
 * @param form the kind of frame
 * @param interfaceName the interface on which it was received
 * @param isFromRouter whether an IPv6 router advertises one of its own addresses. A proxy, and a router with an anycast
 *     address, clear the Override flag (RFC 4861 sections 7.2.7 and 7.2.8)
 */
public record Claim(
        IpAddress ip, MacAddress mac, MacAddress source, Form form, String interfaceName, boolean isFromRouter)
        implements ReceivedFrame {
    /** Creates a claim that is not known to come from a router. */
    public Claim(IpAddress ip, MacAddress mac, MacAddress source, Form form, String interfaceName) {
        this(ip, mac, source, form, interfaceName, false);
    }

    /** Creates a claim that a host makes for itself. */
    public Claim(IpAddress ip, MacAddress mac, Form form, String interfaceName) {
        this(ip, mac, mac, form, interfaceName);
    }

    /** Returns whether the claim was sent on behalf of another host. */
    public boolean isProxied() {
        return !source.equals(mac);
    }

    /** The kind of frame that carries a claim. */
    public enum Form {
        /** An ARP request whose sender and target are the same address (RFC 5227 section 2.3). */
        GRATUITOUS_REQUEST(true),
        /** An unsolicited ARP reply whose sender and target are the same address. */
        GRATUITOUS_REPLY(true),
        /** An ARP request for another IP, which shows that the sender uses this one (RFC 5227 section 2.4). */
        REQUEST(false),
        /** An ARP reply, including one to this speaker's probe. */
        REPLY(false),
        /** An unsolicited neighbor advertisement to all nodes (RFC 4861 section 7.2.6). */
        UNSOLICITED_ADVERTISEMENT(true),
        /** A solicited neighbor advertisement, including one in reply to this speaker's probe. */
        SOLICITED_ADVERTISEMENT(false),
        /** A solicitation from the unspecified address: the sender is about to use the IP (RFC 4862 section 5.4.2). */
        DUPLICATE_ADDRESS_DETECTION(false),
        /** An anti-spoofing check: an unsolicited unicast claim on behalf of another host (behaviour 6.9). */
        PASSAGE_TEST(false);

        private final boolean gratuitous;

        Form(boolean gratuitous) {
            this.gratuitous = gratuitous;
        }

        /** Returns whether the frame responds to a request. */
        public boolean isReply() {
            return this == REPLY || this == SOLICITED_ADVERTISEMENT;
        }

        /** Returns whether the claim is unsolicited and sent to all hosts, like those of an announcing speaker. */
        public boolean isGratuitous() {
            return gratuitous;
        }
    }

    /**
     * Returns the claim in a captured ARP or NDP frame. The result is empty if the frame is invalid or claims nothing:
     * an ARP probe (sender 0.0.0.0, RFC 5227 section 1.1), an operation other than request or reply, or a solicitation
     * with a source address. This method allocates, so call {@link Responder#isForeignClaim} first.
     *
     * @param length the number of captured bytes
     * @param interfaceName the interface on which the frame was captured
     */
    public static Optional<Claim> read(byte[] frame, int length, String interfaceName) {
        if (ArpView.validate(frame, length) == FrameVerdict.VALID) {
            return readArp(frame, interfaceName);
        }
        return NdpValidator.validate(frame, length) == FrameVerdict.VALID
                ? readNdp(frame, interfaceName)
                : Optional.empty();
    }

    /**
     * Returns whether a frame that is valid ARP or NDP is a
     * {@link Form#PASSAGE_TEST}. Does not allocate.
     */
    private static boolean isSpoofCheck(byte[] frame) {
        if (!EthernetFrame.isUnicast(frame)) {
            return false;
        }
        if (EthernetFrame.etherType(frame) == EthernetFrame.TYPE_ARP) {
            return ArpView.operation(frame) == ArpView.REPLY
                    && ArpView.isGratuitous(frame)
                    && ArpView.senderMac(frame) != EthernetFrame.source(frame);
        }
        long advertised = NdpView.linkLayerAddress(frame);
        return NdpView.type(frame) == NdpView.ADVERTISEMENT
                && !NdpView.isSolicited(frame)
                && advertised != NdpView.NONE
                && advertised != EthernetFrame.source(frame);
    }

    private static Optional<Claim> readArp(byte[] frame, String interfaceName) {
        if (ArpView.senderIp(frame) == 0) {
            return Optional.empty();
        }
        if (isSpoofCheck(frame)) {
            return Optional.of(ofSender(frame, Form.PASSAGE_TEST, interfaceName));
        }
        boolean gratuitous = ArpView.isGratuitous(frame);
        return switch (ArpView.operation(frame)) {
            case ArpView.REQUEST ->
                Optional.of(ofSender(frame, gratuitous ? Form.GRATUITOUS_REQUEST : Form.REQUEST, interfaceName));
            case ArpView.REPLY ->
                Optional.of(ofSender(
                        frame,
                        gratuitous && !isReplyToRequester(frame) ? Form.GRATUITOUS_REPLY : Form.REPLY,
                        interfaceName));
            default -> Optional.empty();
        };
    }

    /**
     * A kernel that replies to a gratuitous request also has the same sender and target IP, but it addresses the
     * requester. A speaker's claim is broadcast, or has the sender's own MAC address as the target.
     */
    private static boolean isReplyToRequester(byte[] frame) {
        return EthernetFrame.isUnicast(frame)
                && NetworkOrder.readU48(frame, ArpView.TARGET_MAC) != ArpView.senderMac(frame);
    }

    private static Claim ofSender(byte[] frame, Form form, String interfaceName) {
        return new Claim(
                IpAddress.ofV4(ArpView.senderIp(frame)),
                new MacAddress(ArpView.senderMac(frame)),
                new MacAddress(EthernetFrame.source(frame)),
                form,
                interfaceName);
    }

    private static Optional<Claim> readNdp(byte[] frame, String interfaceName) {
        if (NdpView.type(frame) == NdpView.ADVERTISEMENT) {
            Form form = NdpView.isSolicited(frame) ? Form.SOLICITED_ADVERTISEMENT : Form.UNSOLICITED_ADVERTISEMENT;
            return Optional.of(ofTarget(frame, isSpoofCheck(frame) ? Form.PASSAGE_TEST : form, interfaceName));
        }
        return NdpView.hasUnspecifiedSource(frame)
                ? Optional.of(ofTarget(frame, Form.DUPLICATE_ADDRESS_DETECTION, interfaceName))
                : Optional.empty();
    }

    // Without a link-layer address option, the Ethernet source applies (RFC 4861 section 4.4).
    private static Claim ofTarget(byte[] frame, Form form, String interfaceName) {
        long advertised = NdpView.linkLayerAddress(frame);
        long station = EthernetFrame.source(frame);
        int routerFlags = NdpView.ROUTER | NdpView.OVERRIDE;
        return new Claim(
                new IpAddress(NdpView.targetHigh(frame), NdpView.targetLow(frame)),
                new MacAddress(advertised == NdpView.NONE ? station : advertised),
                new MacAddress(station),
                form,
                interfaceName,
                NdpView.type(frame) == NdpView.ADVERTISEMENT && (NdpView.flags(frame) & routerFlags) == routerFlags);
    }
}
