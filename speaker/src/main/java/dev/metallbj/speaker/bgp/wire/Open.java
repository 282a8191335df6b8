package dev.metallbj.speaker.bgp.wire;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.bgp.wire.Capability.ExtendedNextHop;
import dev.metallbj.speaker.bgp.wire.Capability.FourOctetAsn;
import dev.metallbj.speaker.bgp.wire.Capability.GracefulRestart;
import dev.metallbj.speaker.bgp.wire.Capability.Multiprotocol;
import dev.metallbj.speaker.bgp.wire.Capability.RouteRefresh;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An OPEN message, which each side sends first (RFC 4271 section 4.2).
 *
 * @param asn the ASN, taken from the four-octet capability if there is one
 * @param capabilities the recognized capabilities
 */
public record Open(long asn, int holdSeconds, int identifier, List<Capability> capabilities) {
    private static final byte VERSION = 4;
    private static final short AS_TRANS = 23456;
    private static final byte CAPABILITIES = 2;
    private static final byte EXTENDED_LENGTH = (byte) 255;

    private static final byte MULTIPROTOCOL = 1;
    private static final byte ROUTE_REFRESH = 2;
    private static final byte EXTENDED_NEXT_HOP = 5;
    private static final byte GRACEFUL_RESTART = 64;
    private static final byte FOUR_OCTET_ASN = 65;

    private static final int RESTARTED = 0x8000;
    private static final int RESTART_TIME = 0x0fff;
    private static final byte FORWARDING = (byte) 0x80;

    public Open {
        capabilities = List.copyOf(capabilities);
    }

    public boolean has(Class<? extends Capability> kind) {
        return capabilities.stream().anyMatch(kind::isInstance);
    }

    /** Returns whether the sender offers the family. An OPEN without a multiprotocol capability implies IPv4. */
    public boolean offers(IpFamily family) {
        return has(Multiprotocol.class)
                ? capabilities.contains(new Multiprotocol(Optional.of(family)))
                : family == IpFamily.IPV4;
    }

    /** Returns the ASN for a two-octet field, or AS_TRANS if it does not fit (RFC 6793 section 4.2.2). */
    static short twoOctets(long asn) {
        return asn > 0xffff ? AS_TRANS : (short) asn;
    }

    public Message message() {
        ByteBuffer all = ByteBuffer.allocate(253);
        capabilities.forEach(item -> write(item, all));
        int length = all.position();
        ByteBuffer body = ByteBuffer.allocate(12 + length);
        body.put(VERSION).putShort(twoOctets(asn)).putShort((short) holdSeconds).putInt(identifier);
        if (length == 0) {
            body.put((byte) 0);
        } else {
            body.put((byte) (2 + length)).put(CAPABILITIES).put((byte) length).put(all.flip());
        }
        return new Message(MessageType.OPEN, body.flip());
    }

    private void write(Capability capability, ByteBuffer out) {
        switch (capability) {
            case Multiprotocol item ->
                out.put(MULTIPROTOCOL)
                        .put((byte) 4)
                        .putInt(item.family().map(UnicastFamilies::word).orElse(0));
            case RouteRefresh _ -> out.put(ROUTE_REFRESH).put((byte) 0);
            case ExtendedNextHop _ ->
                out.put(EXTENDED_NEXT_HOP)
                        .put((byte) 6)
                        .putInt(UnicastFamilies.word(IpFamily.IPV4))
                        .putShort(UnicastFamilies.afi(IpFamily.IPV6));
            case GracefulRestart item -> {
                List<IpFamily> families =
                        Arrays.stream(IpFamily.values()).filter(this::offers).toList();
                out.put(GRACEFUL_RESTART).put((byte) (2 + 4 * families.size())).putShort((short)
                        ((item.restarted() ? RESTARTED : 0) | item.seconds()));
                for (IpFamily family : families) {
                    out.putShort(UnicastFamilies.afi(family))
                            .put(UnicastFamilies.SAFI)
                            .put(FORWARDING);
                }
            }
            case FourOctetAsn item -> out.put(FOUR_OCTET_ASN).put((byte) 4).putInt((int) item.asn());
        }
    }

    /**
     * Parses an OPEN. The session validates its values.
     *
     * @throws BadMessageException if the version is wrong, a parameter is unknown or the lengths are inconsistent
     */
    public static Open read(Message message) throws BadMessageException {
        ByteBuffer body = message.body();
        int version = Byte.toUnsignedInt(body.get());
        if (version != VERSION) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.BAD_VERSION, (byte) 0, VERSION),
                    "the router uses BGP version " + version + ", but version 4 is required");
        }
        long asn = body.getChar();
        int hold = body.getChar();
        int identifier = body.getInt();
        List<Capability> capabilities;
        try {
            capabilities = readParameters(body);
        } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.MALFORMED_OPEN),
                    "the router sent an OPEN with inconsistent length fields");
        }
        for (Capability item : capabilities) {
            if (item instanceof FourOctetAsn(long wide)) {
                asn = wide;
            }
        }
        return new Open(asn, hold, identifier, capabilities);
    }

    private static List<Capability> readParameters(ByteBuffer body) throws BadMessageException {
        // The parameters may have extended lengths (RFC 9072 section 2).
        boolean extended = body.get(body.position()) != 0 && body.get(body.position() + 1) == EXTENDED_LENGTH;
        ByteBuffer parameters = value(body.position(body.position() + (extended ? 2 : 0)), extended);
        if (body.hasRemaining()) {
            throw new IndexOutOfBoundsException("bytes after the parameters");
        }
        List<Capability> capabilities = new ArrayList<>();
        while (parameters.hasRemaining()) {
            int type = Byte.toUnsignedInt(parameters.get());
            ByteBuffer parameter = value(parameters, extended);
            if (type != CAPABILITIES) {
                throw new BadMessageException(
                        Notification.of(ErrorCode.UNSUPPORTED_PARAMETER),
                        "the router sent an OPEN with the unknown parameter " + type);
            }
            while (parameter.hasRemaining()) {
                readCapability(parameter.get(), value(parameter, false), capabilities);
            }
        }
        return capabilities;
    }

    private static void readCapability(byte code, ByteBuffer value, List<Capability> found) {
        switch (code) {
            case MULTIPROTOCOL -> found.add(new Multiprotocol(UnicastFamilies.family(value.getInt() & ~0xff00)));
            case ROUTE_REFRESH -> found.add(new RouteRefresh());
            case EXTENDED_NEXT_HOP -> {
                while (value.hasRemaining()) {
                    int routes = value.getInt();
                    if (value.getShort() == UnicastFamilies.afi(IpFamily.IPV6)
                            && routes == UnicastFamilies.word(IpFamily.IPV4)) {
                        found.add(new ExtendedNextHop());
                    }
                }
            }
            case GRACEFUL_RESTART -> {
                // Routers that predate the RFC send an empty value.
                int word = value.remaining() < 2 ? 0 : value.getChar();
                found.add(new GracefulRestart((word & RESTARTED) != 0, word & RESTART_TIME));
            }
            case FOUR_OCTET_ASN -> found.add(new FourOctetAsn(Integer.toUnsignedLong(value.getInt())));
            default -> {}
        }
    }

    /** Consumes a length field and returns the value that follows it. */
    private static ByteBuffer value(ByteBuffer from, boolean twoOctetLength) {
        int length = twoOctetLength ? from.getChar() : Byte.toUnsignedInt(from.get());
        ByteBuffer value = from.slice(from.position(), length);
        from.position(from.position() + length);
        return value;
    }
}
