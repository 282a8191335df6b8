package dev.metallbj.speaker.bgp.peering;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.speaker.bgp.bfd.BfdSession;
import dev.metallbj.speaker.bgp.bfd.ControlPacket;
import dev.metallbj.speaker.bgp.socket.RouterPath;
import dev.metallbj.speaker.bgp.socket.SocketOptions;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Runs the BFD sessions on UDP sockets (RFC 5881 and RFC 5883). Peers with the same pair of addresses share one
 * session.
 */
final class BfdSessionManager {
    private static final int SINGLE_HOP_PORT = 3784;
    private static final int MULTI_HOP_PORT = 4784;
    private static final int FIRST_SOURCE_PORT = 49152;
    private static final int SOURCE_PORTS = 16384;
    private static final int MAX_PORT_ATTEMPTS = 64;

    /** This limit keeps a flood of packets from delaying the loop's timers. */
    private static final int MAX_PACKETS_PER_READ = 256;

    /** The index keeps a session from reusing sockets that are bound to an earlier device of the same name. */
    private record Port(InetSocketAddress address, String device, int deviceIndex) {}

    private record Key(Port port, InetAddress router) {}

    private record Receiver(DatagramChannel channel, SocketOptions options) {}

    /** A reference-counted session with its sending socket. */
    final class SharedSession {
        final BfdSession session;
        private final Key key;
        private final DatagramChannel sender;
        private final Counter sent;
        private final Counter received;
        private int minimumTtl = 255;
        private int users;

        private SharedSession(Key key, Peer peer, BfdProfile profile, long now) throws IOException {
            CRC32 checksum = new CRC32();
            checksum.update(key.port().address().getAddress().getAddress());
            checksum.update(key.router().getAddress());
            checksum.update((key.port().device() + " " + key.port().address().getPort()).getBytes(UTF_8));
            this.key = key;
            this.session =
                    new BfdSession(profile, (int) checksum.getValue() | 1, peer.gracefulRestart(), Math::random, now);
            this.sender = openSender(key, checksum.getValue());
            this.sent = metrics.bfdSent(peer.transport());
            this.received = metrics.bfdReceived(peer.transport());
        }

        /** Returns the UDP port that both sides send to, which depends on whether the session is multi-hop. */
        int port() {
            return key.port().address().getPort();
        }

        boolean isMultiHop() {
            return port() == MULTI_HOP_PORT;
        }

        private void tick(long now) {
            for (Optional<ControlPacket> next = session.tick(now); next.isPresent(); next = session.tick(now)) {
                try {
                    sender.send(
                            next.get().bytes(),
                            new InetSocketAddress(
                                    key.router(), key.port().address().getPort()));
                    sent.increment();
                } catch (IOException _) {
                    // Treat this as a lost packet, which the session itself detects.
                }
            }
        }

        /**
         * Releases one reference, and closes the session with the last one.
         *
         * @param silently whether to omit the AdminDown packet, so that the router waits for the next process
         */
        void release(boolean silently, long now) {
            if (--users > 0) {
                return;
            }
            if (!silently) {
                session.shutDown();
                tick(now);
            }
            sessions.remove(key);
            SessionLoop.close(sender);
            closeIfUnused(key.port());
        }
    }

    private final Selector selector;
    private final PeerMetrics metrics;
    private final Map<Key, SharedSession> sessions = new HashMap<>();
    private final Map<Port, Receiver> receivers = new HashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(256);

    BfdSessionManager(Selector selector, PeerMetrics metrics) {
        this.selector = selector;
        this.metrics = metrics;
    }

    /** Returns the session for the path, creating it if necessary. The caller must release it. */
    SharedSession acquire(RouterPath path, Peer peer, BfdProfile profile, long now) throws IOException {
        // Routers decide in the same way, and both sides must agree because the UDP ports differ.
        boolean multiHop = peer.multiHop() || peer.isInternal() && !path.local().onLink();
        Port port = new Port(
                new InetSocketAddress(path.source(), multiHop ? MULTI_HOP_PORT : SINGLE_HOP_PORT),
                path.device(),
                path.deviceIndex());
        Key key = new Key(port, path.router());
        try {
            int ttl = multiHop ? profile.minimumTtl() : 255;
            // All routers that send to this port share one socket, and therefore one TTL limit.
            receiver(port)
                    .options()
                    .minimumTtl(sessionsOn(port)
                            .filter(other -> !other.key.equals(key))
                            .mapToInt(other -> other.minimumTtl)
                            .reduce(ttl, Math::min));
            SharedSession bfdSession = sessions.get(key);
            if (bfdSession == null) {
                bfdSession = new SharedSession(key, peer, profile, now);
                sessions.put(key, bfdSession);
            }
            bfdSession.minimumTtl = ttl;
            bfdSession.session.configure(profile);
            bfdSession.users++;
            return bfdSession;
        } catch (BindException e) {
            throw new IOException(
                    "UDP port " + port.address().getPort() + " cannot be opened (" + e.getMessage() + ")", e);
        } finally {
            closeIfUnused(port);
        }
    }

    void slowDown(Duration silence) {
        sessions.values().forEach(bfdSession -> bfdSession.session.slowDown(silence));
    }

    boolean haveConfirmedIntervals() {
        return sessions.values().stream().allMatch(bfdSession -> bfdSession.session.hasConfirmedIntervals());
    }

    void tick(long now) {
        sessions.values().forEach(bfdSession -> bfdSession.tick(now));
    }

    long nextDue() {
        long due = Long.MAX_VALUE;
        for (SharedSession bfdSession : sessions.values()) {
            due = Math.min(due, bfdSession.session.nextDue());
        }
        return due;
    }

    private Stream<SharedSession> sessionsOn(Port port) {
        return sessions.values().stream().filter(shared -> shared.key.port().equals(port));
    }

    private void closeIfUnused(Port port) {
        if (sessionsOn(port).findAny().isEmpty()) {
            Optional.ofNullable(receivers.remove(port)).ifPresent(unused -> SessionLoop.close(unused.channel()));
        }
    }

    private Receiver receiver(Port port) throws IOException {
        Receiver known = receivers.get(port);
        if (known != null) {
            return known;
        }
        Receiver opened = open(port.address(), port.device());
        receivers.put(port, opened);
        opened.channel().register(selector, SelectionKey.OP_READ, (Runnable) () -> receive(port, opened.channel()));
        return opened;
    }

    private void receive(Port port, DatagramChannel channel) {
        try {
            for (int i = 0;
                    i < MAX_PACKETS_PER_READ && channel.receive(buffer.clear()) instanceof InetSocketAddress from;
                    i++) {
                SharedSession bfdSession = sessions.get(new Key(port, from.getAddress()));
                if (bfdSession != null) {
                    bfdSession.received.increment();
                    ControlPacket.read(buffer.flip())
                            .ifPresent(packet -> bfdSession.session.received(packet, System.nanoTime()));
                }
            }
        } catch (IOException _) {
            // Treat this as a lost packet.
        }
    }

    /** Opens a socket with the same source port in every process, unless that port is in use. */
    private static DatagramChannel openSender(Key key, long seed) throws IOException {
        for (int tried = 0; ; tried++) {
            int number = FIRST_SOURCE_PORT + (int) ((seed + tried) % SOURCE_PORTS);
            try {
                return open(
                                new InetSocketAddress(key.port().address().getAddress(), number),
                                key.port().device())
                        .channel();
            } catch (BindException e) {
                if (tried == MAX_PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static Receiver open(InetSocketAddress local, String device) throws IOException {
        InetAddress address = local.getAddress();
        DatagramChannel channel = DatagramChannel.open(SocketOptions.family(address));
        try {
            SocketOptions options = SocketOptions.prepare(channel, address, device);
            options.minimumTtl(255);
            channel.bind(local).configureBlocking(false);
            return new Receiver(channel, options);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
