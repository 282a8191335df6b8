package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessageDecoder;
import dev.metallbj.speaker.netlink.wire.RouteRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks the kernel which route a packet would take, so that the longest prefix, routing rules and VRFs all apply.
 * Thread-safe. A lookup takes well under a millisecond.
 */
public final class RouteLookup {
    private static final int SEQUENCE = 1;
    private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(1);
    private static final int RECEIVE_BUFFER_BYTES = 64 * 1024;

    private RouteLookup() {}

    /**
     * Returns the route, or empty if the kernel has none.
     *
     * @param device the interface or VRF that the socket is bound to, or an empty string for none
     * @throws IOException if a system call fails
     */
    public static Optional<RouteMessage.Route> find(IpAddress source, IpAddress destination, String device)
            throws IOException {
        Optional<Integer> index = findIndex(device);
        return index.isEmpty()
                ? Optional.empty()
                : query(RouteRequest.route(SEQUENCE, source, destination, index.get()), RouteMessage.Route.class);
    }

    /**
     * Returns the index of an interface or VRF, or empty if there is no such device. Unlike Java's own lookup, this also
     * finds a device without addresses.
     *
     * @param device an empty string stands for no device, which has the index 0
     * @throws IOException if a system call fails
     */
    public static Optional<Integer> findIndex(String device) throws IOException {
        return device.isEmpty()
                ? Optional.of(0)
                : query(RouteRequest.link(SEQUENCE, device), RouteMessage.LinkState.class)
                        .map(RouteMessage.LinkState::index);
    }

    /** Returns the response, or empty if the kernel responds with an error. */
    private static <T extends RouteMessage> Optional<T> query(byte[] request, Class<T> type) throws IOException {
        List<RouteMessage> messages = new ArrayList<>();
        try (NetlinkSocket socket =
                NetlinkSocket.open(NetlinkSocket.NO_GROUPS, RECEIVE_TIMEOUT, RECEIVE_BUFFER_BYTES)) {
            if (!socket.send(request) || socket.receive(true) <= 0) {
                throw new IOException("the kernel did not respond to a route lookup");
            }
            RouteMessageDecoder.read(socket.received(), messages::add);
        }
        return messages.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
