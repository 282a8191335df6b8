package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessage.LinkState;
import dev.metallbj.speaker.netlink.wire.RouteMessageDecoder;
import dev.metallbj.speaker.netlink.wire.RouteRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls the kernel for the carrier of the interface that has a given address. Each poll is one netlink request.
 *
 * <p>Polling is necessary because the kernel delays notifications by up to a second when the carrier flaps, and its
 * change counter reveals any loss between two polls. Not thread-safe.
 */
public final class CarrierPoller implements Supplier<Optional<Carrier>> {
    private static final Duration RECEIVE_TIMEOUT = Duration.ofMillis(100);
    private static final int RECEIVE_BUFFER_BYTES = 32 * 1024;
    private static final int IFF_UP = 0x1;
    private static final int IFF_LOOPBACK = 0x8;

    private final Supplier<Links> links;
    private final IpAddress address;
    private Optional<String> name = Optional.empty();
    private Optional<Carrier> last = Optional.empty();
    private @Nullable NetlinkSocket socket;
    private int sequence;
    private @Nullable RouteMessage response;

    /**
     * Creates the poller.
     *
     * @param links used to find the interface that has the address
     * @param address the interface's address, which may not be assigned yet
     */
    public CarrierPoller(Supplier<Links> links, IpAddress address) {
        this.links = links;
        this.address = address;
    }

    /**
     * Returns the current carrier state, which is down if the interface was removed. Returns empty for loopback, and
     * while no interface has the address.
     */
    @Override
    public Optional<Carrier> get() {
        // The address can move, as when its interface joins a bridge or a bond. An interface that is down may lose it.
        String current = links.get().local().get(address);
        if (current != null) {
            name = Optional.of(current);
        }
        if (name.isEmpty()) {
            last = Optional.empty();
            return last;
        }
        try {
            last = read(name.get());
        } catch (IOException _) {
            close(); // reopen on the next poll, and keep the last known state
        }
        return last;
    }

    private Optional<Carrier> read(String interfaceName) throws IOException {
        return switch (requestLink(interfaceName)) {
            case LinkState state when (state.flags() & IFF_LOOPBACK) != 0 -> Optional.empty();
            case LinkState state ->
                Optional.of(new Carrier(
                        interfaceName,
                        (state.flags() & IFF_UP) != 0 && state.hasCarrier(),
                        Integer.toUnsignedLong(state.carrierChanges())));
            default -> {
                // The interface was removed or renamed, so another interface may now have the address.
                name = Optional.empty();
                yield Optional.of(new Carrier(
                        interfaceName, false, last.map(Carrier::changes).orElse(0L)));
            }
        };
    }

    private RouteMessage requestLink(String interfaceName) throws IOException {
        NetlinkSocket open = socket;
        if (open == null) {
            open = NetlinkSocket.open(NetlinkSocket.NO_GROUPS, RECEIVE_TIMEOUT, RECEIVE_BUFFER_BYTES);
            socket = open;
        }
        response = null;
        if (!open.send(RouteRequest.link(++sequence, interfaceName))) {
            throw new IOException("the kernel did not accept the netlink request");
        }
        RouteMessage received = null;
        while (received == null) {
            if (open.receive(true) <= 0) {
                throw new IOException("the kernel did not respond to the netlink request");
            }
            RouteMessageDecoder.read(open.received(), message -> response = message);
            received = response;
        }
        return received;
    }

    private void close() {
        NetlinkSocket open = socket;
        socket = null;
        if (open != null) {
            open.close();
        }
    }
}
