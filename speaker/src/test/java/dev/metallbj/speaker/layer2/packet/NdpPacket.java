package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Optional;

/**
 * A neighbor solicitation or advertisement, with its Ethernet header (RFC 4861 sections 4.3 and 4.4). Options other
 * than the two link-layer addresses are omitted.
 *
 * <p>This record is for tests, logs and other code outside the per-frame path, which uses {@link NdpView} and
 * {@link NdpWriter}.
 *
 * @param destination the Ethernet destination
 * @param source the Ethernet source
 * @param ipSource the IPv6 source; :: in duplicate address detection
 * @param ipDestination the IPv6 destination
 * @param message the message type and its flags
 * @param target the target address
 * @param sourceLinkLayer the source link-layer address option
 * @param targetLinkLayer the target link-layer address option
 */
public record NdpPacket(
        MacAddress destination,
        MacAddress source,
        IpAddress ipSource,
        IpAddress ipDestination,
        Message message,
        IpAddress target,
        Optional<MacAddress> sourceLinkLayer,
        Optional<MacAddress> targetLinkLayer) {
    /** The message type. */
    public sealed interface Message {
        /** Asks which host has the target address. */
        record Solicitation() implements Message {}

        /** States that the sender has the target address. */
        record Advertisement(boolean router, boolean solicited, boolean override) implements Message {}
    }

    /** The result of {@link NdpPacket#decode}. */
    public sealed interface Decoded {
        /** The frame could be read. */
        record Valid(NdpPacket packet) implements Decoded {}

        /** The frame could not be read; {@code reason} is never {@link FrameVerdict#VALID}. */
        record Invalid(FrameVerdict reason) implements Decoded {}
    }

    /**
     * Decodes a frame. Never throws, for any input.
     *
     * @param frame starts with the Ethernet header
     * @param length how many bytes of {@code frame} were captured
     */
    public static Decoded decode(byte[] frame, int length) {
        FrameVerdict format = NdpValidator.validate(frame, length);
        if (format != FrameVerdict.VALID) {
            return new Decoded.Invalid(format);
        }
        return new Decoded.Valid(new NdpPacket(
                new MacAddress(EthernetFrame.destination(frame)),
                new MacAddress(EthernetFrame.source(frame)),
                address(frame, NdpView.IP_SOURCE),
                address(frame, NdpView.IP_DESTINATION),
                message(frame),
                address(frame, NdpView.TARGET),
                option(frame, NdpView.SOURCE_LINK_LAYER),
                option(frame, NdpView.TARGET_LINK_LAYER)));
    }

    /** Returns a new frame. If there are both options, the source link-layer address comes first. */
    public byte[] encode() {
        int end = NdpView.OPTIONS + (sourceLinkLayer.isPresent() ? 8 : 0) + (targetLinkLayer.isPresent() ? 8 : 0);
        byte[] frame = new byte[end];
        NdpWriter.writeAddresses(frame, destination.bits(), source.bits(), ipSource.high(), ipSource.low());
        NdpWriter.writeDestination(frame, ipDestination.high(), ipDestination.low());
        switch (message) {
            case Message.Solicitation _ ->
                NdpWriter.writeMessage(frame, NdpView.SOLICITATION, 0, target.high(), target.low());
            case Message.Advertisement flags ->
                NdpWriter.writeMessage(frame, NdpView.ADVERTISEMENT, bits(flags), target.high(), target.low());
        }
        sourceLinkLayer.ifPresent(
                mac -> NdpWriter.writeOption(frame, NdpView.OPTIONS, NdpView.SOURCE_LINK_LAYER, mac.bits()));
        targetLinkLayer.ifPresent(
                mac -> NdpWriter.writeOption(frame, end - NdpView.OPTION_UNIT, NdpView.TARGET_LINK_LAYER, mac.bits()));
        NdpWriter.writeHeaderAndChecksum(frame, end);
        return frame;
    }

    private static Message message(byte[] frame) {
        if (NdpView.type(frame) == NdpView.SOLICITATION) {
            return new Message.Solicitation();
        }
        int flags = NdpView.flags(frame);
        return new Message.Advertisement(
                (flags & NdpView.ROUTER) != 0, (flags & NdpView.SOLICITED) != 0, (flags & NdpView.OVERRIDE) != 0);
    }

    private static int bits(Message.Advertisement flags) {
        return (flags.router ? NdpView.ROUTER : 0)
                | (flags.solicited ? NdpView.SOLICITED : 0)
                | (flags.override ? NdpView.OVERRIDE : 0);
    }

    private static IpAddress address(byte[] frame, int offset) {
        return IpAddress.ofBytes(frame, offset, 16);
    }

    private static Optional<MacAddress> option(byte[] frame, int type) {
        long mac = NdpView.option(frame, type);
        return mac == NdpView.NONE ? Optional.empty() : Optional.of(new MacAddress(mac));
    }
}
