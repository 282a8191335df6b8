package dev.metallbj.speaker.netlink.wire;

import dev.metallbj.config.IpAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Encodes rtnetlink requests in host byte order. */
public final class RouteRequest {
    private static final int NLMSG_NOOP = 1;
    private static final int RTM_GETLINK = 18;
    private static final int RTM_GETADDR = 22;
    private static final int RTM_GETROUTE = 26;
    private static final int RTM_GETNEIGH = 30;

    private static final int NLM_F_REQUEST = 0x1;
    private static final int NLM_F_ACK = 0x4;
    private static final int NLM_F_DUMP = 0x300;

    private static final int RTA_DST = 1;
    private static final int RTA_SRC = 2;

    private static final int IFLA_EXT_MASK = 29;
    private static final int RTEXT_FILTER_SKIP_STATS = 1 << 3;

    private static final int SKIP_STATISTICS_LENGTH = AttributeReader.HEADER_LENGTH + Integer.BYTES;
    private static final int LINK_ATTRIBUTES_OFFSET =
            RouteMessageDecoder.HEADER_LENGTH + RouteMessageDecoder.LINK_LENGTH;

    private RouteRequest() {}

    /** Requests all interfaces, without statistics. */
    public static byte[] links(int sequence) {
        byte[] request = begin(
                RTM_GETLINK,
                NLM_F_REQUEST | NLM_F_DUMP,
                sequence,
                RouteMessageDecoder.LINK_LENGTH + SKIP_STATISTICS_LENGTH);
        skipStatistics(request);
        return request;
    }

    /** Requests one interface. The response is its state, or the error {@code ENODEV} (19). */
    public static byte[] link(int sequence, String name) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        int attribute = AttributeReader.HEADER_LENGTH + text.length + 1;
        byte[] request = begin(
                RTM_GETLINK,
                NLM_F_REQUEST,
                sequence,
                RouteMessageDecoder.LINK_LENGTH + SKIP_STATISTICS_LENGTH + RouteMessageDecoder.align(attribute));
        skipStatistics(request);
        order(request)
                .position(LINK_ATTRIBUTES_OFFSET + SKIP_STATISTICS_LENGTH)
                .putShort((short) attribute)
                .putShort((short) RouteMessageDecoder.IFLA_IFNAME)
                .put(text);
        return request;
    }

    /** Requests all addresses of both families. */
    public static byte[] addresses(int sequence) {
        return begin(RTM_GETADDR, NLM_F_REQUEST | NLM_F_DUMP, sequence, RouteMessageDecoder.ADDRESS_LENGTH);
    }

    /**
     * Requests the route that a packet would take, as {@code ip route get} does.
     *
     * @param source an address of this node, in the destination's family
     * @param device the index of the interface or VRF that the socket is bound to, or 0 for none
     */
    public static byte[] route(int sequence, IpAddress source, IpAddress destination, int device) {
        int bytes = destination.family().byteLength();
        short address = (short) (AttributeReader.HEADER_LENGTH + bytes);
        short index = AttributeReader.HEADER_LENGTH + Integer.BYTES;
        byte[] request =
                begin(RTM_GETROUTE, NLM_F_REQUEST, sequence, RouteMessageDecoder.ROUTE_LENGTH + 2 * address + index);
        ByteBuffer body = order(request).position(RouteMessageDecoder.HEADER_LENGTH);
        body.put((byte) (destination.isV4() ? RouteMessageDecoder.AF_INET : RouteMessageDecoder.AF_INET6));
        body.put((byte) (8 * bytes)).put((byte) (8 * bytes)); // the prefix lengths of both addresses
        body.position(RouteMessageDecoder.HEADER_LENGTH + RouteMessageDecoder.ROUTE_LENGTH);
        body.putShort(address).putShort((short) RTA_DST).put(destination.toBytes());
        body.putShort(address).putShort((short) RTA_SRC).put(source.toBytes());
        body.putShort(index).putShort((short) RouteMessageDecoder.RTA_OIF).putInt(device);
        return request;
    }

    /** Requests the neighbor tables of both families. */
    public static byte[] neighbors(int sequence) {
        return begin(RTM_GETNEIGH, NLM_F_REQUEST | NLM_F_DUMP, sequence, RouteMessageDecoder.NEIGHBOR_LENGTH);
    }

    /** Requests only an acknowledgement, which wakes the thread that is blocked on the same socket. */
    public static byte[] noop(int sequence) {
        return begin(NLMSG_NOOP, NLM_F_REQUEST | NLM_F_ACK, sequence, 0);
    }

    private static byte[] begin(int type, int flags, int sequence, int bodyLength) {
        byte[] request = new byte[RouteMessageDecoder.HEADER_LENGTH + bodyLength];
        order(request)
                .putInt(request.length)
                .putShort((short) type)
                .putShort((short) flags)
                .putInt(sequence);
        return request;
    }

    private static void skipStatistics(byte[] request) {
        order(request)
                .position(LINK_ATTRIBUTES_OFFSET)
                .putShort((short) SKIP_STATISTICS_LENGTH)
                .putShort((short) IFLA_EXT_MASK)
                .putInt(RTEXT_FILTER_SKIP_STATS);
    }

    private static ByteBuffer order(byte[] request) {
        return ByteBuffer.wrap(request).order(ByteOrder.nativeOrder());
    }
}
