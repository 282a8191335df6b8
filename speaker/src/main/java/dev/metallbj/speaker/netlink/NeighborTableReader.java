package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessageDecoder;
import dev.metallbj.speaker.netlink.wire.RouteRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads the kernel's ARP and NDP neighbor tables. Not thread-safe. A read takes well under a millisecond, because the
 * kernel returns only cached entries: by default at most 1,024 for each family.
 */
public final class NeighborTableReader implements Supplier<Map<MacAddress, List<IpAddress>>> {
    private static final int SEQUENCE = 1;
    private static final Duration RECEIVE_TIMEOUT = Duration.ofMillis(100);
    private static final int RECEIVE_BUFFER_BYTES = 64 * 1024;

    private final Map<MacAddress, List<IpAddress>> found = new HashMap<>();
    private boolean ended;

    /** Returns the entries that have a MAC address, for all interfaces. Returns none if the read fails. */
    @Override
    public Map<MacAddress, List<IpAddress>> get() {
        found.clear();
        ended = false;
        try (NetlinkSocket socket =
                NetlinkSocket.open(NetlinkSocket.NO_GROUPS, RECEIVE_TIMEOUT, RECEIVE_BUFFER_BYTES)) {
            boolean more = socket.send(RouteRequest.neighbors(SEQUENCE));
            while (more && !ended) {
                more = socket.receive(true) > 0;
                if (more) {
                    RouteMessageDecoder.read(socket.received(), this::handle);
                }
            }
        } catch (IOException _) {
            return Map.of();
        }
        return Map.copyOf(found);
    }

    private void handle(RouteMessage message) {
        switch (message) {
            case RouteMessage.NeighborEntry one ->
                found.computeIfAbsent(one.mac(), _ -> new ArrayList<>()).add(one.ip());
            case RouteMessage.EndOfDump _, RouteMessage.Acknowledgement _ -> ended = true;
            default -> {
                // No other message type was requested.
            }
        }
    }
}
