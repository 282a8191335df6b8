package dev.metallbj.speaker.netlink.wire;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decodes the data received on an rtnetlink socket.
 *
 * <p>Numbers are in the buffer's byte order, which is the host's. Addresses are in network order.
 */
public final class RouteMessageDecoder {
    static final int HEADER_LENGTH = 16;
    static final int LINK_LENGTH = 16;
    static final int ADDRESS_LENGTH = 8;
    static final int NEIGHBOR_LENGTH = 12;
    static final int ROUTE_LENGTH = 12;

    static final int NLMSG_ERROR = 2;
    static final int NLMSG_DONE = 3;
    static final int RTM_NEWLINK = 16;
    static final int RTM_DELLINK = 17;
    static final int RTM_NEWADDR = 20;
    static final int RTM_DELADDR = 21;
    static final int RTM_NEWROUTE = 24;
    static final int RTM_NEWNEIGH = 28;

    private static final int NLM_F_DUMP_INTR = 0x10;
    static final int AF_UNSPEC = 0;
    static final int AF_INET = 2;
    static final int AF_INET6 = 10;

    private static final int IFLA_ADDRESS = 1;
    static final int IFLA_IFNAME = 3;
    private static final int IFLA_MASTER = 10;
    private static final int IFLA_OPERSTATE = 16;
    private static final int IFLA_LINKINFO = 18;
    private static final int IFLA_INFO_KIND = 1;
    private static final int IFLA_CARRIER = 33;
    private static final int IFLA_CARRIER_CHANGES = 35;
    private static final int IFLA_PARENT_DEV_BUS_NAME = 57;
    static final int MAX_NAME_LENGTH = 15;

    private static final int IFA_ADDRESS = 1;
    private static final int IFA_LOCAL = 2;
    private static final int IFA_FLAGS = 8;

    static final int RTA_OIF = 4;
    private static final int RTA_GATEWAY = 5;
    private static final int RTA_VIA = 18;

    private static final int NDA_DST = 1;
    private static final int NDA_LLADDR = 2;
    /** The states with a known MAC: NUD_REACHABLE, STALE, DELAY, PROBE and PERMANENT. */
    private static final int NUD_WITH_MAC = 0x02 | 0x04 | 0x08 | 0x10 | 0x80;

    private RouteMessageDecoder() {}

    /**
     * Passes each relevant message to {@code sink}, in order.
     *
     * @param received read from its position to its limit, neither of which is changed
     * @return the number of messages that were skipped because of invalid lengths
     */
    public static int read(ByteBuffer received, Consumer<RouteMessage> sink) {
        int malformed = 0;
        int end = received.limit();
        int at = received.position();
        while (end - at >= HEADER_LENGTH) {
            int length = received.getInt(at);
            if (length < HEADER_LENGTH || length > end - at) {
                return malformed + 1; // the start of the next message is unknown
            }
            malformed += readOne(received, at, at + length, sink) ? 0 : 1;
            at += Math.min(align(length), end - at);
        }
        return at == end ? malformed : malformed + 1;
    }

    private static boolean readOne(ByteBuffer bytes, int start, int end, Consumer<RouteMessage> sink) {
        int type = bytes.getShort(start + 4) & 0xffff;
        int sequence = bytes.getInt(start + 8);
        if ((bytes.getShort(start + 6) & NLM_F_DUMP_INTR) != 0) {
            sink.accept(new RouteMessage.DumpInterrupted(sequence));
        }
        int body = start + HEADER_LENGTH;
        return switch (type) {
            case NLMSG_DONE -> {
                sink.accept(new RouteMessage.EndOfDump(sequence));
                yield true;
            }
            case NLMSG_ERROR -> readAcknowledgement(bytes, body, end, sequence, sink);
            case RTM_NEWLINK, RTM_DELLINK -> readLink(bytes, body, end, type == RTM_DELLINK, sink);
            case RTM_NEWADDR, RTM_DELADDR -> readAddress(bytes, body, end, type == RTM_DELADDR, sink);
            case RTM_NEWROUTE -> readRoute(bytes, body, end, sink);
            case RTM_NEWNEIGH -> readNeighbor(bytes, body, end, sink);
            default -> true;
        };
    }

    private static boolean readAcknowledgement(
            ByteBuffer bytes, int body, int end, int sequence, Consumer<RouteMessage> sink) {
        if (end - body < Integer.BYTES) {
            return false;
        }
        sink.accept(new RouteMessage.Acknowledgement(sequence, -bytes.getInt(body)));
        return true;
    }

    private static boolean readLink(ByteBuffer bytes, int body, int end, boolean removed, Consumer<RouteMessage> sink) {
        if (end - body < LINK_LENGTH) {
            return false;
        }
        // A bridge reports its ports with the same message types but its own family. When a port leaves the bridge, it
        // sends RTM_DELLINK although the interface still exists.
        if (bytes.get(body) != AF_UNSPEC) {
            return true;
        }
        int index = bytes.getInt(body + 4);
        if (index <= 0) {
            return false;
        }
        if (removed) {
            sink.accept(new RouteMessage.LinkRemoved(index));
            return true;
        }
        return readLinkState(bytes, body, end, index, sink);
    }

    private static boolean readLinkState(ByteBuffer bytes, int body, int end, int index, Consumer<RouteMessage> sink) {
        String name = "";
        Optional<MacAddress> mac = Optional.empty();
        int operstate = 0;
        boolean carrier = true;
        int changes = 0;
        int master = 0;
        String kind = "";
        String bus = "";
        AttributeReader attributes = new AttributeReader(bytes, body + LINK_LENGTH, end);
        while (attributes.next()) {
            switch (attributes.type()) {
                case IFLA_IFNAME -> name = readName(attributes);
                case IFLA_ADDRESS -> mac = mac(attributes);
                case IFLA_OPERSTATE -> operstate = attributes.u8();
                case IFLA_CARRIER -> carrier = attributes.u8() != 0;
                case IFLA_CARRIER_CHANGES -> changes = attributes.u32();
                case IFLA_MASTER -> master = attributes.u32();
                case IFLA_LINKINFO -> kind = readKind(attributes.nested());
                case IFLA_PARENT_DEV_BUS_NAME -> bus = readName(attributes);
                default -> {
                    // Ignore statistics, other kinds of addresses and so on.
                }
            }
        }
        if (attributes.isMalformed()) {
            return false;
        }
        if (!name.isEmpty()) { // wireless drivers send events as messages of this type without a name
            int type = bytes.getShort(body + 2) & 0xffff;
            int flags = bytes.getInt(body + 8);
            sink.accept(new RouteMessage.LinkState(
                    index, name, type, flags, mac, operstate, carrier, changes, master, kind, bus));
        }
        return true;
    }

    private static String readKind(AttributeReader linkInfo) {
        while (linkInfo.next()) {
            if (linkInfo.type() == IFLA_INFO_KIND) {
                return readName(linkInfo);
            }
        }
        return "";
    }

    private static boolean readAddress(
            ByteBuffer bytes, int body, int end, boolean removed, Consumer<RouteMessage> sink) {
        if (end - body < ADDRESS_LENGTH) {
            return false;
        }
        Optional<IpFamily> family = family(bytes.get(body));
        int index = bytes.getInt(body + 4);
        if (family.isEmpty() || index <= 0) {
            return family.isEmpty();
        }
        int prefixLength = bytes.get(body + 1) & 0xff;
        int flags = bytes.get(body + 2) & 0xff;
        Optional<IpAddress> address = Optional.empty();
        Optional<IpAddress> local = Optional.empty();
        AttributeReader attributes = new AttributeReader(bytes, body + ADDRESS_LENGTH, end);
        while (attributes.next()) {
            switch (attributes.type()) {
                case IFA_ADDRESS -> address = ip(attributes, family.get());
                case IFA_LOCAL -> local = ip(attributes, family.get());
                case IFA_FLAGS -> flags = attributes.u32();
                default -> {
                    // Ignore lifetimes and labels.
                }
            }
        }
        // On a point-to-point link, IFA_ADDRESS is the peer's address.
        Optional<IpAddress> own = local.isPresent() ? local : address;
        if (attributes.isMalformed()
                || own.isEmpty()
                || prefixLength > family.get().byteLength() * 8) {
            return false;
        }
        sink.accept(
                removed
                        ? new RouteMessage.AddressRemoved(index, own.get(), prefixLength)
                        : new RouteMessage.AddressState(index, own.get(), prefixLength, flags));
        return true;
    }

    private static boolean readRoute(ByteBuffer bytes, int body, int end, Consumer<RouteMessage> sink) {
        if (end - body < ROUTE_LENGTH) {
            return false;
        }
        int index = 0;
        Optional<IpAddress> gateway = Optional.empty();
        AttributeReader attributes = new AttributeReader(bytes, body + ROUTE_LENGTH, end);
        while (attributes.next()) {
            switch (attributes.type()) {
                case RTA_OIF -> index = attributes.u32();
                case RTA_GATEWAY -> gateway = gateway(attributes, 0);
                // A gateway of the other IP family follows the number of that family.
                case RTA_VIA -> gateway = gateway(attributes, Short.BYTES);
                default -> {
                    // Ignore the table, the metrics and the cache information.
                }
            }
        }
        if (attributes.isMalformed()) {
            return false;
        }
        sink.accept(new RouteMessage.Route(index, gateway));
        return true;
    }

    private static Optional<IpAddress> gateway(AttributeReader attribute, int offset) {
        int length = attribute.length() - offset;
        return length == IpFamily.IPV4.byteLength() || length == IpFamily.IPV6.byteLength()
                ? Optional.of(IpAddress.ofBytes(attribute.bytes(), offset, length))
                : Optional.empty();
    }

    private static boolean readNeighbor(ByteBuffer bytes, int body, int end, Consumer<RouteMessage> sink) {
        if (end - body < NEIGHBOR_LENGTH) {
            return false;
        }
        Optional<IpFamily> family = family(bytes.get(body));
        if (family.isEmpty() || (bytes.getShort(body + 8) & NUD_WITH_MAC) == 0) {
            return true;
        }
        Optional<IpAddress> ip = Optional.empty();
        Optional<MacAddress> mac = Optional.empty();
        AttributeReader attributes = new AttributeReader(bytes, body + NEIGHBOR_LENGTH, end);
        while (attributes.next()) {
            switch (attributes.type()) {
                case NDA_DST -> ip = ip(attributes, family.get());
                case NDA_LLADDR -> mac = mac(attributes);
                default -> {
                    // Ignore ages and counters.
                }
            }
        }
        if (attributes.isMalformed()) {
            return false;
        }
        if (ip.isPresent() && mac.isPresent()) {
            sink.accept(new RouteMessage.NeighborEntry(bytes.getInt(body + 4), ip.get(), mac.get()));
        }
        return true;
    }

    private static Optional<IpFamily> family(byte value) {
        return switch (value) {
            case AF_INET -> Optional.of(IpFamily.IPV4);
            case AF_INET6 -> Optional.of(IpFamily.IPV6);
            default -> Optional.empty();
        };
    }

    private static Optional<IpAddress> ip(AttributeReader attribute, IpFamily family) {
        return attribute.length() == family.byteLength()
                ? Optional.of(IpAddress.ofBytes(attribute.bytes(), 0, attribute.length()))
                : Optional.empty();
    }

    private static Optional<MacAddress> mac(AttributeReader attribute) {
        return attribute.length() == MacAddress.LENGTH
                ? Optional.of(MacAddress.ofBytes(attribute.bytes(), 0))
                : Optional.empty();
    }

    private static String readName(AttributeReader attribute) {
        byte[] bytes = attribute.bytes();
        int length = 0;
        while (length < bytes.length && bytes[length] != 0) {
            length++;
        }
        return length > MAX_NAME_LENGTH ? "" : new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /** Messages and attributes begin at multiples of four bytes. */
    static int align(int length) {
        return length + 3 & ~3;
    }
}
