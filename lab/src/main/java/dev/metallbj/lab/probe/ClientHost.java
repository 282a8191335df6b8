package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A host that uses Services. IPs are IPv4 or IPv6 strings, unless a method states otherwise. Thread-safe. */
public final class ClientHost {
    private static final Duration ARP_WINDOW = Duration.ofMillis(300);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    // The unprivileged ports below the kernel's ephemeral range.
    private static final int FIRST_PROBE_PORT = 1_024;
    private static final int PROBE_PORTS = 32_768 - FIRST_PROBE_PORT;

    private final Host host;
    private final Injector injector;
    private final AtomicInteger probePortsUsed = new AtomicInteger();

    /** Creates a client that is closed when the run ends. */
    public ClientHost(Host host, Run run) {
        this.host = host;
        this.injector = Injector.open(host.namespace(), host.port().interfaceName());
        run.onClose(injector);
    }

    /** Returns the underlying host. */
    public Host host() {
        return host;
    }

    /** Returns the MAC of the client's interface. */
    public MacAddress mac() {
        return MacAddress.parse(host.addresses().mac());
    }

    /** Broadcasts an ARP request and returns all replies within 300 ms, in order of arrival. */
    public List<ResolutionReply> arp(String ip) {
        return arp(ip, ARP_WINDOW);
    }

    /**
     * Like {@link #arp(String)}, with another window. Always waits for the whole window, to detect duplicate replies.
     */
    public List<ResolutionReply> arp(String ip, Duration window) {
        IpAddress address = IpAddress.parse(ip);
        try (PacketCapture wire = PacketCapture.on(
                host.port(), "arp and arp[6:2] = 2 and arp[14:4] = " + Integer.toUnsignedLong(address.v4Bits()))) {
            long sent = System.nanoTime();
            inject(arpRequest(address));
            wire.await(frame -> false, window);
            List<ResolutionReply> answers = new ArrayList<>();
            for (CapturedFrame frame : wire.frames(frame -> frame.destination().equals(mac()))) {
                frame.arp()
                        .ifPresent(arp -> answers.add(
                                new ResolutionReply(arp.senderMac(), Duration.ofNanos(frame.nanoTime() - sent))));
            }
            return answers;
        }
    }

    /** Like {@link #arp(String, Duration)}, for an IPv6 address, with a multicast solicitation (RFC 4861). */
    public List<ResolutionReply> ndp(String ip, Duration window) {
        IpAddress address = IpAddress.parse(ip);
        try (PacketCapture wire = PacketCapture.on(host.port(), "icmp6 and ip6[40] = " + Ndp.ADVERTISEMENT)) {
            long sent = System.nanoTime();
            inject(Ndp.solicitation(mac(), IpAddress.parse(host.addresses().v6()), address)
                    .encode());
            wire.await(frame -> false, window);
            List<ResolutionReply> answers = new ArrayList<>();
            for (CapturedFrame frame : wire.frames(frame -> frame.destination().equals(mac()))) {
                Ndp.of(frame.bytes())
                        .filter(message ->
                                message.solicited() && message.target().equals(address))
                        .ifPresent(message -> answers.add(new ResolutionReply(
                                message.linkLayerAddress().orElse(message.source()),
                                Duration.ofNanos(frame.nanoTime() - sent))));
            }
            return answers;
        }
    }

    /** Like {@link #resolve(String, Duration)}, with a window of 300 ms. */
    public List<ResolutionReply> resolve(String ip) {
        return resolve(ip, ARP_WINDOW);
    }

    /** Resolves an IP by ARP or NDP, depending on its family, and returns all replies. */
    public List<ResolutionReply> resolve(String ip, Duration window) {
        return ip.indexOf(':') >= 0 ? ndp(ip, window) : arp(ip, window);
    }

    /** Builds this client's ARP request for an IPv4 address. */
    public byte[] arpRequest(IpAddress address) {
        return new ArpPacket(
                        MacAddress.BROADCAST,
                        mac(),
                        ArpView.REQUEST,
                        mac(),
                        IpAddress.parse(host.addresses().v4()),
                        MacAddress.ZERO,
                        address)
                .encode();
    }

    /**
     * Sends a raw frame.
     *
     * @throws IllegalStateException if the interface is down
     */
    public void inject(byte[] frame) {
        injector.send(frame);
    }

    /** Returns whether an ICMP echo request gets a reply within {@code limit}. */
    public boolean ping(String ip, Duration limit) {
        try {
            return host.namespace().call(() -> InetAddress.getByName(ip).isReachable((int) limit.toMillis()));
        } catch (IOException e) {
            return false; // no route, or no ARP reply
        }
    }

    /**
     * Sends {@code GET /}.
     *
     * @throws IOException if there is no complete response within about 2 s
     */
    public Http.Reply http(String ip, int port) throws IOException {
        String literal = ip.indexOf(':') >= 0 ? "[" + ip + "]" : ip;
        return Http.get(host.namespace(), "http://" + literal + ":" + port + "/", REQUEST_TIMEOUT, Map.of());
    }

    /**
     * Returns the least recently used source port for an {@link HttpProbe}. A connection that is open while its IP
     * moves stays in the old node's conntrack table. If the IP returns, a connection from the same port goes to the
     * same Pod, even if that has been deleted. The kernel would reuse some ports within seconds.
     */
    int nextProbePort() {
        return FIRST_PROBE_PORT + probePortsUsed.getAndIncrement() % PROBE_PORTS;
    }

    /** Sends a datagram and returns the response, or empty if none arrives within 2 s. */
    public Optional<String> udp(String ip, int port, String text) {
        SocketAddress server = new InetSocketAddress(ip, port);
        try (DatagramSocket socket = host.namespace().call(() -> new DatagramSocket())) {
            socket.setSoTimeout((int) REQUEST_TIMEOUT.toMillis());
            socket.connect(server);
            byte[] payload = text.getBytes(StandardCharsets.UTF_8);
            socket.send(new DatagramPacket(payload, payload.length));
            DatagramPacket reply = new DatagramPacket(new byte[2048], 2048);
            socket.receive(reply);
            return Optional.of(new String(reply.getData(), 0, reply.getLength(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the MAC in the kernel's neighbor cache, or empty if there is none. */
    public Optional<MacAddress> neighbor(String ip) {
        String[] words = host.namespace().ip("neigh", "show", "to", ip).trim().split("\\s+");
        for (int i = 0; i < words.length - 1; i++) {
            if (words[i].equals("lladdr")) {
                return MacAddress.tryParse(words[i + 1]);
            }
        }
        return Optional.empty();
    }

    /** Flushes the kernel's neighbor cache. */
    public void flushNeighbors() {
        host.namespace().ip("neigh", "flush", "all");
    }

    /**
     * Makes neighbor cache entries become stale after one second instead of 30. One second after a stale entry is used,
     * the kernel sends up to three unicast probes, and then falls back to broadcast or multicast.
     */
    public void shortenNeighborTimeouts() {
        for (String family : List.of("ipv4", "ipv6")) {
            String settings = family + "/neigh/" + host.port().interfaceName() + "/";
            host.namespace().sysctl(settings + "base_reachable_time_ms", "1000");
            host.namespace().sysctl(settings + "delay_first_probe_time", "1");
        }
    }

    /** Starts a capture on the client's interface. */
    public PacketCapture capture(String filter) {
        return PacketCapture.on(host.port(), filter);
    }

    @Override
    public String toString() {
        return host.name();
    }
}
