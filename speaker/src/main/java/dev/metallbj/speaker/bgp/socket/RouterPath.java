package dev.metallbj.speaker.bgp.socket;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.state.LocalEndpoint;
import dev.metallbj.speaker.netlink.RouteLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The path that the kernel uses from this node to a router.
 *
 * @param device the interface or VRF to bind sockets to, or empty for none
 * @param deviceIndex the device's index, or 0. A socket stays bound to it even if the device is recreated
 */
public record RouterPath(InetAddress source, InetAddress router, String device, int deviceIndex, LocalEndpoint local) {
    /**
     * Determines the current path. This blocks, for several seconds on an unnumbered link.
     *
     * @throws IOException if there is no path; the message suggests a fix
     */
    public static RouterPath find(Peer.Transport transport, Supplier<AddressSelector> selector) throws IOException {
        InetAddress router = transport.address().isPresent()
                ? InetAddress.getByAddress(transport.address().get().toBytes())
                : RouterDiscovery.find(transport.link());
        String device = device(transport);
        InetAddress source = source(transport, router, device);
        return new RouterPath(
                source,
                router,
                device,
                RouteLookup.findIndex(device).orElse(0),
                localEndpoint(transport, source, router, selector.get())
                        .orElseGet(() -> selector.get().select(ip(source), "", List.of(), false)));
    }

    /** Returns whether the device has been removed or recreated. Blocks briefly. */
    public boolean hasLostDevice() {
        try {
            return !RouteLookup.findIndex(device).equals(Optional.of(deviceIndex));
        } catch (IOException _) {
            return false; // The hold timer still ends a session without a device.
        }
    }

    /**
     * Reads the current addresses of the interface that has the source address. Blocks briefly.
     *
     * @return empty if the node no longer has the source address
     */
    public Optional<LocalEndpoint> readLocalEndpoint(Peer.Transport transport, AddressSelector selector)
            throws IOException {
        return localEndpoint(transport, source, router, selector);
    }

    private static Optional<LocalEndpoint> localEndpoint(
            Peer.Transport transport, InetAddress source, InetAddress router, AddressSelector selector)
            throws IOException {
        NetworkInterface link = transport.link().isEmpty()
                ? NetworkInterface.getByInetAddress(source)
                : NetworkInterface.getByName(transport.link());
        if (link == null) {
            return Optional.empty();
        }
        List<InterfaceAddress> addresses = link.getInterfaceAddresses();
        List<IpAddress> others = addresses.stream()
                .map(InterfaceAddress::getAddress)
                .filter(address -> !address.isLoopbackAddress())
                .map(RouterPath::ip)
                .toList();
        // The router is on the link only if the selected route leads straight to it. It must also be able to reach the
        // source address directly: that address is on the outgoing interface, or in the router's subnet.
        boolean inSubnet = addresses.stream().anyMatch(address -> contains(address, ip(router)));
        boolean onLink = RouteLookup.find(ip(source), ip(router), device(transport))
                .map(route -> route.gateway().orElse(ip(router)).equals(ip(router))
                        && (inSubnet || route.index() == link.getIndex()))
                .orElse(inSubnet);
        return Optional.of(selector.select(ip(source), link.getName(), others, onLink));
    }

    private static String device(Peer.Transport transport) {
        return transport.link().isEmpty() ? transport.vrf() : transport.link();
    }

    /** Finds the source address by connecting a datagram socket, which consults the routing table but sends nothing. */
    private static InetAddress source(Peer.Transport transport, InetAddress router, String device) throws IOException {
        try (DatagramChannel probe = DatagramChannel.open(SocketOptions.family(router))) {
            SocketOptions.prepare(probe, router, device);
            if (transport.source().isPresent()) {
                bind(probe, transport.source().get(), router);
            }
            probe.connect(new InetSocketAddress(router, transport.port()));
            return ((InetSocketAddress) probe.getLocalAddress()).getAddress();
        } catch (SocketException | UnsupportedOperationException e) {
            throw new IOException(
                    "this node has no route to " + ip(router) + " (" + e.getMessage()
                            + "): check peerAddress and the link",
                    e);
        }
    }

    private static void bind(DatagramChannel probe, IpAddress source, InetAddress router) throws IOException {
        if (source.family() != ip(router).family()) {
            throw new IOException("sourceAddress "
                    + source
                    + " is not in the router's IP family: use an "
                    + ip(router).family()
                    + " address, or remove sourceAddress");
        }
        try {
            probe.bind(new InetSocketAddress(InetAddress.getByAddress(source.toBytes()), 0));
        } catch (SocketException e) {
            throw new IOException(
                    "sourceAddress " + source
                            + " is not an address of this node: correct it, or select its node with nodeSelectors",
                    e);
        }
    }

    private static boolean contains(InterfaceAddress network, IpAddress router) {
        IpAddress own = ip(network.getAddress());
        int length = network.getNetworkPrefixLength();
        return own.family() == router.family() && Cidr.containing(own, length).equals(Cidr.containing(router, length));
    }

    static IpAddress ip(InetAddress address) {
        byte[] bytes = address.getAddress();
        return IpAddress.ofBytes(bytes, 0, bytes.length);
    }
}
