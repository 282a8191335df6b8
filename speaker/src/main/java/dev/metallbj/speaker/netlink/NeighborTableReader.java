package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads the kernel's ARP and NDP neighbor tables. Thread-safe. A read takes well under a millisecond, because the
 * kernel returns only cached entries: by default at most 1,024 for each family.
 */
public final class NeighborTableReader implements Supplier<Map<MacAddress, List<IpAddress>>> {
    /** Returns the entries that have a MAC address, for all interfaces. Returns none if the read fails. */
    @Override
    public Map<MacAddress, List<IpAddress>> get() {
        Map<MacAddress, List<IpAddress>> found = new HashMap<>();
        try {
            for (RouteMessage message : NetlinkSocket.dump(RouteRequest::neighbors)) {
                if (message instanceof RouteMessage.NeighborEntry entry) {
                    found.computeIfAbsent(entry.mac(), _ -> new ArrayList<>()).add(entry.ip());
                }
            }
        } catch (IOException _) {
            return Map.of();
        }
        return Map.copyOf(found);
    }
}
