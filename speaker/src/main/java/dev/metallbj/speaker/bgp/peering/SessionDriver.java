package dev.metallbj.speaker.bgp.peering;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.socket.AddressSelector;
import dev.metallbj.speaker.bgp.socket.ForeignSessionDetector;
import dev.metallbj.speaker.bgp.socket.RouterPath;
import dev.metallbj.speaker.bgp.socket.TcpConnector;
import dev.metallbj.speaker.bgp.state.Effect;
import dev.metallbj.speaker.bgp.state.Effect.Kind;
import dev.metallbj.speaker.bgp.state.LocalEndpoint;
import dev.metallbj.speaker.bgp.state.Session;
import dev.metallbj.speaker.bgp.state.SessionState;
import dev.metallbj.speaker.bgp.state.SessionWarning;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Performs the effects of one peer's {@link Session}, and connects it to its BFD session (RFC 5882). Used only on the
 * session loop.
 */
final class SessionDriver {
    private static final long NEVER = Long.MAX_VALUE;

    /** How long to wait before a restart for the router to confirm the long BFD interval. */
    private static final long BFD_SLOWDOWN_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private static final long BFD_RETRY_INTERVAL = Duration.ofSeconds(5).toNanos();

    /** How long BFD may stay down on an established session before a warning. It normally needs up to 3 s. */
    private static final long BFD_GRACE_PERIOD = Duration.ofSeconds(10).toNanos();

    /** The properties by which a router distinguishes connections. */
    record ConnectionKey(InetAddress source, InetAddress router, int port, String device) {}

    /**
     * The resources that all drivers of one loop share.
     *
     * @param connections the name of the BGPPeer that has or is opening each connection
     */
    record Shared(
            Selector selector,
            Executor loop,
            Executor addressReader,
            Supplier<AddressSelector> addresses,
            BfdSessionManager bfd,
            Map<ConnectionKey, String> connections,
            PeerMetrics metrics,
            PeerListener listener) {}

    @FunctionalInterface
    private interface AttemptStep {
        void run() throws IOException;
    }

    final Session session;
    private final Shared shared;
    private Optional<Thread> attempt = Optional.empty();
    private Optional<BgpConnection> connection = Optional.empty();
    private Optional<RouterPath> path = Optional.empty();
    private Optional<BfdSessionManager.SharedSession> bfd = Optional.empty();
    private Optional<PeerStatus> published = Optional.empty();
    private Optional<SessionWarning> bfdStartFailure = Optional.empty();
    private boolean readingAddresses;
    private boolean addressesStale;
    private boolean bfdOverdue;
    private long bfdOverdueAt = NEVER;
    private boolean bfdUp;
    private int bfdFailures;
    private long bfdRetryAt = NEVER;
    private long restartAt = NEVER;

    SessionDriver(Session session, Shared shared) {
        this.session = session;
        this.shared = shared;
    }

    void configure(Peer next, long now) {
        Peer before = session.peer();
        if (next.equals(before)) {
            return;
        }
        session.configure(next, now);
        applyEffects();
        if (!PeerMetrics.haveSameLabels(before.transport(), next.transport())) {
            shared.metrics().removeSeries(before.transport());
            path = Optional.empty();
        }
        updateBfdSession(now);
    }

    /**
     * Starts a graceful restart or a drain, because the speaker is stopping.
     *
     * @param isReplaced whether another speaker will run on this node
     */
    void leave(boolean isReplaced, Duration drain, long now) {
        if (isReplaced && session.canRestartGracefully()) {
            bfd.ifPresent(bfdSession -> bfdSession.session.slowDown(Session.RESTART_TIME));
            restartAt = now + BFD_SLOWDOWN_TIMEOUT;
        } else {
            session.leave(drain, now);
        }
    }

    /** Runs the due timers and effects, and returns whether the session has ended permanently. */
    boolean process(long now) {
        applyBfdState(now);
        if (restartAt != NEVER
                && (now >= restartAt
                        || bfd.map(bfdSession -> bfdSession.session.hasConfirmedIntervals())
                                .orElse(true))) {
            session.restart();
        }
        session.tick(now);
        applyEffects();
        connection.ifPresent(open -> open.write(now));
        applyEffects();
        if (session.state() != SessionState.IDLE) {
            checkBfdOverdue(now);
            publish();
            return false;
        }
        bfd.ifPresent(bfdSession -> bfdSession.release(restartAt != NEVER, now));
        shared.metrics().removeSeries(session.peer().transport());
        shared.listener().removed(session.peer());
        return true;
    }

    long nextDue() {
        return Math.min(session.nextDue(), Math.min(restartAt, Math.min(bfdRetryAt, bfdOverdueAt)));
    }

    /** Reacts to a change of the node's interfaces or addresses. */
    void linksChanged(long now) {
        session.dialNow(now);
        checkDevice();
        refreshNextHops();
    }

    /** The kernel reports no error on a connection whose device is gone, so only the hold timer would end it. */
    private void checkDevice() {
        if (connection.isEmpty() || path.isEmpty() || path.get().device().isEmpty()) {
            return;
        }
        RouterPath current = path.get();
        shared.addressReader().execute(() -> {
            if (current.hasLostDevice()) {
                shared.loop().execute(() -> {
                    if (path.equals(Optional.of(current))) {
                        session.deviceRemoved(current.device(), System.nanoTime());
                    }
                });
            }
        });
    }

    /** Reads the interface's addresses off the loop, because that is slow on a node with many interfaces. */
    private void refreshNextHops() {
        // The only next hop of an IPv4-only session is its source address.
        if (connection.isEmpty() || path.isEmpty() || !session.peer().carries(IpFamily.IPV6)) {
            return;
        }
        addressesStale = readingAddresses;
        if (readingAddresses) {
            return;
        }
        readingAddresses = true;
        RouterPath current = path.get();
        Peer.Transport transport = session.peer().transport();
        shared.addressReader().execute(() -> {
            Optional<LocalEndpoint> local = readLocalEndpoint(current, transport);
            shared.loop().execute(() -> {
                readingAddresses = false;
                if (path.equals(Optional.of(current))) {
                    local.ifPresent(session::localAddressesChanged);
                }
                if (addressesStale) {
                    refreshNextHops();
                }
            });
        });
    }

    private Optional<LocalEndpoint> readLocalEndpoint(RouterPath path, Peer.Transport transport) {
        try {
            return path.readLocalEndpoint(transport, shared.addresses().get());
        } catch (IOException _) {
            // An interface disappeared during the read, and that change triggers another one.
            return Optional.empty();
        }
    }

    private void checkBfdOverdue(long now) {
        if (bfd.isEmpty() || bfdUp || session.state() != SessionState.ESTABLISHED) {
            bfdOverdue = false;
            bfdOverdueAt = NEVER;
        } else if (now >= bfdOverdueAt) {
            bfdOverdue = true;
            bfdOverdueAt = NEVER;
        } else if (!bfdOverdue && bfdOverdueAt == NEVER) {
            bfdOverdueAt = now + BFD_GRACE_PERIOD;
        }
    }

    private List<SessionWarning> warnings() {
        List<SessionWarning> warnings = new ArrayList<>(session.warnings());
        bfdStartFailure.ifPresent(warnings::add);
        if (bfdOverdue) {
            BfdSessionManager.SharedSession down = bfd.orElseThrow();
            warnings.add(SessionWarning.bfdDown(
                    down.isMultiHop(), down.port(), session.peer().bfd().orElseThrow()));
        }
        return warnings;
    }

    private void publish() {
        PeerStatus status = new PeerStatus(
                session.peer(),
                session.state(),
                bfdUp,
                session.reason(),
                session.wantedRoutes(),
                session.announcedRoutes(),
                warnings());
        if (!published.equals(Optional.of(status))) {
            published = Optional.of(status);
            shared.metrics().publish(status);
            shared.listener().changed(status);
        }
    }

    private void applyEffects() {
        for (Optional<Effect> next = session.nextEffect(); next.isPresent(); next = session.nextEffect()) {
            Peer peer = session.peer();
            switch (next.get()) {
                case Effect.Dial _ -> startAttempt(() -> findPath(peer.transport()));
                case Effect.Close close -> {
                    attempt.ifPresent(Thread::interrupt);
                    attempt = Optional.empty();
                    connection.ifPresent(open -> open.close(close.notification()));
                    connection = Optional.empty();
                    shared.connections().values().remove(peer.name());
                }
                case Effect.Received received -> shared.metrics().message(peer.transport(), received.type(), false);
                case Effect.Report report -> shared.listener().report(peer, report);
            }
        }
    }

    /** Runs a blocking step of a connection attempt on its own thread. */
    private void startAttempt(AttemptStep step) {
        attempt = Optional.of(Thread.ofPlatform().daemon().name("bgp-dial").start(() -> {
            try {
                step.run();
            } catch (IOException | RuntimeException e) {
                String cause = requireNonNullElse(e.getMessage(), e.toString());
                postToLoop(now -> session.dialFailed(Kind.REFUSED, cause, now), () -> {});
            }
        }));
    }

    /** Runs on the connection attempt's thread. */
    private void findPath(Peer.Transport transport) throws IOException {
        RouterPath found = RouterPath.find(transport, shared.addresses());
        if (ForeignSessionDetector.exists(found, transport.port())) {
            String cause = "another BGP daemon on this node (such as Calico, frr-k8s or MetalLB) has a"
                    + " session from "
                    + found.local().address()
                    + " to "
                    + transport.router()
                    + ", which a second session would disrupt. The speaker takes over when that session ends, even"
                    + " during a restart, and the daemon then cannot reconnect. Unless you are replacing that daemon,"
                    + " delete this BGPPeer or give it a different sourceAddress";
            postToLoop(now -> session.dialFailed(Kind.EXISTS, cause, now), () -> {});
        } else {
            postToLoop(now -> connect(found, transport, now), () -> {});
        }
    }

    /**
     * Connects unless another BGPPeer uses the same connection. Validation cannot detect that if only one of the two
     * sets a source address, because the kernel chooses the other's.
     */
    private void connect(RouterPath found, Peer.Transport transport, long now) {
        ConnectionKey key = new ConnectionKey(found.source(), found.router(), transport.port(), found.device());
        String holder = shared.connections().putIfAbsent(key, session.peer().name());
        if (holder != null) {
            session.dialFailed(
                    Kind.EXISTS,
                    "BGPPeer " + holder + " already connects from "
                            + found.local().address() + " to "
                            + transport.router() + ": remove one of the two BGPPeers, or give them nodeSelectors"
                            + " that select different nodes",
                    now);
            return;
        }
        path = Optional.of(found);
        updateBfdSession(now);
        startAttempt(() -> {
            SocketChannel channel = TcpConnector.connect(found, transport);
            postToLoop(at -> connected(channel, found, at), () -> SessionLoop.close(channel));
        });
    }

    /** Passes a result of the calling thread's attempt to the loop, unless that attempt has been abandoned. */
    private void postToLoop(LongConsumer result, Runnable ifAbandoned) {
        Optional<Thread> caller = Optional.of(Thread.currentThread());
        shared.loop().execute(() -> {
            if (attempt.equals(caller)) {
                result.accept(System.nanoTime());
            } else {
                ifAbandoned.run();
            }
        });
    }

    private void connected(SocketChannel channel, RouterPath found, long now) {
        Peer.Transport transport = session.peer().transport();
        try {
            connection = Optional.of(new BgpConnection(
                    channel,
                    shared.selector(),
                    session,
                    type -> shared.metrics().message(transport, type, true)));
            session.connected(found.local(), now);
            // The addresses may have changed while the connection was being opened.
            refreshNextHops();
        } catch (IOException e) {
            session.dialFailed(Kind.REFUSED, e.toString(), now);
        }
    }

    /**
     * Updates the BFD session for the current path and profile. BGP does not wait for BFD, so a router without BFD also
     * gets routes.
     */
    private void updateBfdSession(long now) {
        Peer peer = session.peer();
        Optional<BfdSessionManager.SharedSession> before = bfd;
        bfd = Optional.empty();
        try {
            if (path.isPresent() && peer.bfd().isPresent()) {
                bfd = Optional.of(
                        shared.bfd().acquire(path.get(), peer, peer.bfd().get(), now));
            }
            bfdRetryAt = NEVER;
            bfdStartFailure = Optional.empty();
        } catch (IOException e) {
            bfdStartFailure = Optional.of(SessionWarning.degraded(
                    "BFD is not running: " + e.getMessage(),
                    "stop any other BFD daemon on this node, or remove bfdProfile"));
            bfdRetryAt = now + BFD_RETRY_INTERVAL;
        }
        before.ifPresent(bfdSession -> bfdSession.release(false, now));
        bfdFailures = bfdFailures();
    }

    private int bfdFailures() {
        return bfd.isPresent() ? bfd.get().session.failures() : 0;
    }

    private void applyBfdState(long now) {
        if (now >= bfdRetryAt) {
            updateBfdSession(now);
        }
        if (bfdFailures != bfdFailures()) {
            bfdFailures = bfdFailures();
            session.pathDown(now);
        }
        if (bfdUp != (bfd.isPresent() && bfd.get().session.isUp())) {
            bfdUp = !bfdUp;
            shared.metrics().bfdChanged(session.peer().transport(), bfdUp);
            if (bfdUp) {
                session.dialNow(now);
            }
        }
    }
}
