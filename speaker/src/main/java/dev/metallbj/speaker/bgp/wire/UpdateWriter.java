package dev.metallbj.speaker.bgp.wire;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.CommunityValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Encodes the UPDATEs of one family on one session, each with as many prefixes as fit (RFC 4271 section 4.3, RFC 4760).
 *
 * @param asn the local ASN
 * @param internal whether the session is iBGP, which has an empty AS path and a local preference
 * @param fourOctets whether the router supports four-octet ASNs
 * @param nextHop one address, or a global and a link-local IPv6 address (RFC 2545 section 3)
 */
public record UpdateWriter(IpFamily family, long asn, boolean internal, boolean fourOctets, List<IpAddress> nextHop) {
    private static final int WELL_KNOWN = 0x40;
    private static final int OPTIONAL = 0x80;
    private static final int OPTIONAL_TRANSITIVE = 0xc0;
    private static final int EXTENDED_LENGTH = 0x10;

    private static final int ORIGIN = 1;
    private static final int AS_PATH = 2;
    private static final int NEXT_HOP = 3;
    private static final int LOCAL_PREF = 5;
    private static final int COMMUNITIES = 8;
    private static final int MP_REACH_NLRI = 14;
    private static final int MP_UNREACH_NLRI = 15;
    private static final int AS4_PATH = 17;
    private static final int LARGE_COMMUNITY = 32;

    private static final byte AS_SEQUENCE = 2;
    private static final int MAX_PREFIX_BYTES = 17;

    /**
     * The space for prefixes and attributes after the header, the two length fields and the longest MP_REACH_NLRI
     * header.
     */
    private static final int MAX_PAYLOAD_BYTES = Message.MAX_LENGTH - Message.HEADER_LENGTH - 4 - 41;

    public UpdateWriter {
        nextHop = List.copyOf(nextHop);
    }

    /** Returns the marker that follows the initial routes of a family (RFC 4724 section 2). */
    public static Message endOfRib(IpFamily family) {
        return withdrawal(family, family != IpFamily.IPV4, ByteBuffer.allocate(0));
    }

    /**
     * Returns the UPDATEs for the prefixes, or none if the communities leave no space for a prefix.
     *
     * @param asPathPrepend the number of additional copies of the local ASN. An iBGP session ignores it, because the
     *     router would drop a route with its own ASN as a loop.
     */
    public List<Message> announce(
            List<Cidr> prefixes, long localPref, int asPathPrepend, List<CommunityValue> communities) {
        ByteBuffer attributes = attributes(localPref, 1 + asPathPrepend, communities);
        int capacity = MAX_PAYLOAD_BYTES - attributes.remaining();
        return capacity < MAX_PREFIX_BYTES
                ? List.of()
                : pack(prefixes, capacity, nlri -> announcement(attributes.duplicate(), nlri));
    }

    public List<Message> withdraw(List<Cidr> prefixes) {
        return pack(prefixes, MAX_PAYLOAD_BYTES, nlri -> withdrawal(family, isMultiprotocol(), nlri));
    }

    private boolean isMultiprotocol() {
        return !nextHop.getFirst().isV4();
    }

    private static List<Message> pack(List<Cidr> prefixes, int capacity, Function<ByteBuffer, Message> wrap) {
        List<Message> messages = new ArrayList<>();
        ByteBuffer nlri = ByteBuffer.allocate(capacity);
        for (Cidr prefix : prefixes) {
            int length = Math.ceilDiv(prefix.prefixLength(), 8);
            if (nlri.remaining() <= length) {
                messages.add(wrap.apply(nlri.flip()));
                nlri.clear();
            }
            nlri.put((byte) prefix.prefixLength()).put(prefix.base().toBytes(), 0, length);
        }
        if (nlri.position() > 0) {
            messages.add(wrap.apply(nlri.flip()));
        }
        return messages;
    }

    private Message announcement(ByteBuffer attributes, ByteBuffer nlri) {
        ByteBuffer body = ByteBuffer.allocate(Message.MAX_LENGTH).putInt(0);
        if (isMultiprotocol()) {
            // MP_REACH_NLRI must be the first attribute (RFC 7606 section 5.1), and it contains the prefixes.
            int hops = 16 * nextHop.size();
            writeHeader(body, OPTIONAL, MP_REACH_NLRI, 5 + hops + nlri.remaining())
                    .putShort(UnicastFamilies.afi(family))
                    .put(UnicastFamilies.SAFI)
                    .put((byte) hops);
            nextHop.forEach(hop -> body.put(hop.toBytes()));
            body.put((byte) 0).put(nlri);
        }
        endAttributes(body.put(attributes));
        return new Message(MessageType.UPDATE, body.put(nlri).flip());
    }

    private static Message withdrawal(IpFamily family, boolean multiprotocol, ByteBuffer nlri) {
        ByteBuffer body = ByteBuffer.allocate(Message.MAX_LENGTH);
        if (multiprotocol) {
            writeHeader(body.putInt(0), OPTIONAL, MP_UNREACH_NLRI, 3 + nlri.remaining())
                    .putShort(UnicastFamilies.afi(family))
                    .put(UnicastFamilies.SAFI)
                    .put(nlri);
            endAttributes(body);
        } else {
            body.putShort((short) nlri.remaining()).put(nlri).putShort((short) 0);
        }
        return new Message(MessageType.UPDATE, body.flip());
    }

    private static void endAttributes(ByteBuffer body) {
        body.putShort(2, (short) (body.position() - 4));
    }

    /** Encodes the attributes in the order of their type codes. */
    private ByteBuffer attributes(long localPref, int pathLength, List<CommunityValue> communities) {
        ByteBuffer out = ByteBuffer.allocate(64 + 6 * pathLength + 12 * communities.size());
        writeHeader(out, WELL_KNOWN, ORIGIN, 1).put((byte) 0);
        if (internal) {
            writeHeader(out, WELL_KNOWN, AS_PATH, 0);
        } else {
            writePath(out, WELL_KNOWN, AS_PATH, pathLength, fourOctets);
        }
        if (!isMultiprotocol()) {
            writeHeader(out, WELL_KNOWN, NEXT_HOP, 4).putInt(nextHop.getFirst().v4Bits());
        }
        if (internal) {
            writeHeader(out, WELL_KNOWN, LOCAL_PREF, 4).putInt((int) localPref);
        }
        List<CommunityValue> standard =
                communities.stream().filter(community -> !community.large()).toList();
        if (!standard.isEmpty()) {
            writeHeader(out, OPTIONAL_TRANSITIVE, COMMUNITIES, 4 * standard.size());
            standard.forEach(
                    community -> out.putShort((short) community.first()).putShort((short) community.second()));
        }
        if (!internal && !fourOctets && asn > 0xffff) {
            writePath(out, OPTIONAL_TRANSITIVE, AS4_PATH, pathLength, true);
        }
        List<CommunityValue> large =
                communities.stream().filter(CommunityValue::large).toList();
        if (!large.isEmpty()) {
            writeHeader(out, OPTIONAL_TRANSITIVE, LARGE_COMMUNITY, 12 * large.size());
            large.forEach(community -> out.putInt((int) community.first())
                    .putInt((int) community.second())
                    .putInt((int) community.third()));
        }
        return out.flip();
    }

    /** Writes an attribute with one segment that repeats the local ASN. */
    private void writePath(ByteBuffer out, int flags, int type, int length, boolean hasFourOctets) {
        writeHeader(out, flags, type, 2 + length * (hasFourOctets ? 4 : 2))
                .put(AS_SEQUENCE)
                .put((byte) length);
        for (int i = 0; i < length; i++) {
            if (hasFourOctets) {
                out.putInt((int) asn);
            } else {
                out.putShort(Open.twoOctets(asn));
            }
        }
    }

    private static ByteBuffer writeHeader(ByteBuffer out, int flags, int type, int length) {
        return length > 255
                ? out.put((byte) (flags | EXTENDED_LENGTH)).put((byte) type).putShort((short) length)
                : out.put((byte) flags).put((byte) type).put((byte) length);
    }
}
