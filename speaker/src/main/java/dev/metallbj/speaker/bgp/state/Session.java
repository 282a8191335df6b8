package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.routes.PathAttributes;
import dev.metallbj.speaker.bgp.state.Effect.Kind;
import dev.metallbj.speaker.bgp.wire.BadMessageException;
import dev.metallbj.speaker.bgp.wire.ErrorCode;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageReader;
import dev.metallbj.speaker.bgp.wire.MessageType;
import dev.metallbj.speaker.bgp.wire.Notification;
import dev.metallbj.speaker.bgp.wire.Open;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.DoubleSupplier;

/**
 * The state machine for one peer, across all of its connections. After each call, the caller must drain
 * {@link #nextEffect}, and call {@link #nextMessage} whenever the connection can take data. No input from a router
 * causes an exception.
 */
public final class Session {
    /**
     * How long a router keeps the routes during a graceful restart. With a 100m CPU limit, a speaker with 10,000
     * Services needs most of this time.
     */
    public static final Duration RESTART_TIME = Duration.ofSeconds(90);

    private static final long NEVER = Long.MAX_VALUE;
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

    /** After a session has lasted this long, its failure resets the retry backoff. */
    private static final long STABLE_SESSION_NANOS = 60 * SECOND;

    /** The default send hold time of RFC 9687 section 6. */
    private static final long SEND_HOLD_TIMEOUT = 480 * SECOND;

    /** The delay between the last withdrawal and the NOTIFICATION. */
    private static final long WITHDRAWAL_DELAY = SECOND / 5;

    /** A router that only reflects the other nodes' routes sends fewer UPDATEs than this. */
    private static final int UPDATE_WARNING_THRESHOLD = 100_000;

    private final int nodeIdentifier;
    private final DoubleSupplier random;
    private final Queue<Effect> effects = new ArrayDeque<>();
    private final Queue<Message> controlMessages = new ArrayDeque<>();
    /** Problems that were detected once and last until the connection ends. */
    private final Set<SessionWarning> connectionWarnings = new LinkedHashSet<>();

    private final AdjRibOut rib = new AdjRibOut(connectionWarnings::add);

    private Peer peer;
    private SessionState state = SessionState.ACTIVE;
    private MessageReader reader = new MessageReader();
    private Optional<Handshake> handshake = Optional.empty();
    private Optional<Open> routerOpen = Optional.empty();
    private NegotiatedParameters negotiated = NegotiatedParameters.NONE;
    private FamilyOffer familyOffer;
    private String reason = "";
    private boolean reasonIsFromRouter;
    private boolean restarted = true;
    private boolean withoutCapabilities;
    private int failures;
    private int updatesReceived;
    private long establishedAt;
    private long sentAt;
    private long dialAt;
    private long holdUntil = NEVER;
    private long keepaliveAt = NEVER;
    private long leaveAt = NEVER;

    /**
     * Creates a session that connects at its first {@link #tick}.
     *
     * @param nodeIdentifier the BGP identifier to use if neither the peer nor the interface provides one
     * @param random returns values from 0 to 1, for jitter
     */
    public Session(Peer peer, int nodeIdentifier, DoubleSupplier random, long now) {
        this.peer = peer;
        this.nodeIdentifier = nodeIdentifier;
        this.random = random;
        this.dialAt = now;
        this.familyOffer = new FamilyOffer(peer);
    }

    public Peer peer() {
        return peer;
    }

    public SessionState state() {
        return state;
    }

    /**
     * Returns why the session is not established, with a suggested fix. The result is empty if it is established, or if
     * the first attempt is still running.
     */
    public String reason() {
        return reason;
    }

    /** Returns the current problems of the established session. */
    public List<SessionWarning> warnings() {
        if (state != SessionState.ESTABLISHED) {
            return List.of();
        }
        List<SessionWarning> warnings = new ArrayList<>(connectionWarnings);
        warnings.addAll(rib.unsentFamilies());
        if (peer.gracefulRestart() && !negotiated.gracefulRestart()) {
            warnings.add(SessionWarning.degraded(
                    "enableGracefulRestart has no effect", "enable graceful restart on the router too"));
        }
        // A hold time of 0 in the BGPPeer itself is reported as a configuration warning.
        if (negotiated.hold().isZero()
                && !peer.timers().hold().isZero()
                && peer.bfd().isEmpty()) {
            warnings.add(SessionWarning.degraded(
                    "the router's hold time is 0, so it keeps the routes of a failed node indefinitely",
                    "set a hold time on the router, or use BFD"));
        }
        return warnings;
    }

    /** Returns the number of prefixes that the peer should get. */
    public int wantedRoutes() {
        return rib.wanted();
    }

    /** Returns the number of prefixes that the session currently carries. */
    public int announcedRoutes() {
        return rib.announced();
    }

    /** Returns whether the router keeps the routes if the connection closes without a NOTIFICATION. */
    public boolean canRestartGracefully() {
        return state == SessionState.ESTABLISHED && negotiated.gracefulRestart();
    }

    public Optional<Effect> nextEffect() {
        return Optional.ofNullable(effects.poll());
    }

    /** Returns the next message to send. Keepalives have priority over routes. */
    public Optional<Message> nextMessage(long now) {
        sentAt = now;
        return controlMessages.isEmpty() ? rib.next() : Optional.of(controlMessages.remove());
    }

    /** Returns the time at which {@link #tick} must run next, or {@link Long#MAX_VALUE} for never. */
    public long nextDue() {
        return Math.min(Math.min(dialAt, leaveAt), Math.min(holdUntil, keepaliveAt));
    }

    /** Announces the prefix, or withdraws it if there are no attributes. */
    public void route(Cidr prefix, Optional<PathAttributes> attributes) {
        rib.put(prefix, attributes);
    }

    /** Sets whether all routes are sent with the lowest preference. */
    public void deprefer(boolean wanted) {
        rib.deprefer(wanted);
    }

    /** Applies a changed BGPPeer. An established session continues unless the change affects TCP or the OPEN. */
    public void configure(Peer next, long now) {
        Peer before = peer;
        peer = next;
        if (state == SessionState.IDLE
                || next.equals(before)
                || state == SessionState.ESTABLISHED
                        && connectionSettings(before).equals(connectionSettings(next))) {
            return;
        }
        familyOffer = new FamilyOffer(next);
        // The router must drop its restart state if a family disappears; see FamilyOffer.
        boolean keepsRoutes = canRestartGracefully()
                && familyOffer.families().containsAll(negotiated.families())
                && next.gracefulRestart()
                && identity(before).equals(identity(next));
        end(
                keepsRoutes ? Optional.empty() : Optional.of(Notification.of(ErrorCode.CONFIGURATION_CHANGED)),
                "the BGPPeer or its password has changed");
        withoutCapabilities = false;
        failures = 0;
        state = SessionState.ACTIVE;
        dialAt = now;
    }

    /** Returns the values by which the router recognizes a restarted session. */
    private static List<Object> identity(Peer peer) {
        return List.of(
                peer.transport().toString(),
                peer.transport().source(),
                peer.transport().vrf(),
                peer.localAsn());
    }

    private static List<Object> connectionSettings(Peer peer) {
        return List.of(
                peer.transport(),
                peer.localAsn(),
                peer.remoteAsn(),
                peer.timers().hold(),
                peer.routerId(),
                peer.gracefulRestart(),
                peer.dualStack(),
                peer.disableMp());
    }

    /** Skips the rest of the retry delay, because the router may be reachable again. */
    public void dialNow(long now) {
        if (state == SessionState.ACTIVE) {
            dialAt = now;
        }
    }

    /** Handles the success of an {@link Effect.Dial}. */
    public void connected(LocalEndpoint local, long now) {
        Handshake offer = Handshake.of(
                peer,
                local,
                nodeIdentifier,
                withoutCapabilities
                        ? List.of()
                        : Handshake.capabilities(peer, local, familyOffer.families(), restarted));
        withoutCapabilities = false;
        handshake = Optional.of(offer);
        reader = new MessageReader();
        controlMessages.add(offer.ours().message());
        holdUntil = now + OPEN_TIMEOUT.toNanos();
        state = SessionState.OPEN_SENT;
    }

    /** Updates the next hops after the addresses of the session's interface have changed (RFC 4271 section 5.1.3). */
    public void localAddressesChanged(LocalEndpoint local) {
        handshake = handshake.map(current -> new Handshake(current.peer(), local, current.ours()));
        if (state == SessionState.OPEN_CONFIRM || state == SessionState.ESTABLISHED) {
            negotiated = handshake.orElseThrow().negotiate(routerOpen.orElseThrow());
            rib.changeNextHops(negotiated);
        }
    }

    /**
     * Handles the failure of an {@link Effect.Dial}.
     *
     * @param kind {@link Kind#REFUSED} or {@link Kind#EXISTS}
     */
    public void dialFailed(Kind kind, String cause, long now) {
        fail(kind, Optional.empty(), cause, now);
    }

    /** Handles a connection that failed or that the router closed. */
    public void disconnected(long now) {
        if (state == SessionState.ESTABLISHED) {
            // A router that closes with unread UPDATEs resets the connection, which can discard its NOTIFICATION.
            fail(Kind.DOWN, Optional.empty(), "the router closed the connection: check its log", now);
        } else if (state.isConnected() && reasonIsFromRouter) {
            // For some time after an error, routers close connections without a NOTIFICATION, so keep the last reason.
            familyOffer.closedSilently();
            failByRouter(Optional.empty(), reason, now);
        } else if (state.isConnected()) {
            familyOffer.closedSilently();
            fail(
                    Kind.REFUSED,
                    Optional.empty(),
                    "the router closed the connection without sending a message: check that "
                            + handshake.orElseThrow().local().address()
                            + " is configured as a neighbor and is not shut down; after an error, some routers"
                            + " reject connections for several minutes",
                    now);
        }
    }

    /** Handles a path failure that BFD has detected (RFC 5882 section 10.2). */
    public void pathDown(long now) {
        if (state == SessionState.ESTABLISHED) {
            fail(
                    ErrorCode.BFD_DOWN,
                    "BFD detected a path failure: check the link, or increase the intervals in the BFDProfile",
                    now);
        }
    }

    /** Handles the removal of the interface or VRF that the connection is bound to. */
    public void deviceRemoved(String device, long now) {
        if (state.isConnected()) {
            fail(Kind.REFUSED, Optional.empty(), "the node's device \"" + device + "\" was removed", now);
        }
    }

    /** Processes received bytes, which may be split at any point. */
    public void received(ByteBuffer bytes, long now) {
        try {
            while (state.isConnected() && bytes.hasRemaining()) {
                Optional<Message> message = reader.next(bytes);
                if (message.isPresent()) {
                    handle(message.get(), now);
                }
            }
        } catch (BadMessageException e) {
            failByRouter(Optional.of(e.notification()), String.valueOf(e.getMessage()), now);
        }
    }

    private void handle(Message message, long now) throws BadMessageException {
        MessageType type = message.type();
        effects.add(new Effect.Received(type));
        if (type == MessageType.NOTIFICATION) {
            handleNotification(Notification.read(message), now);
            return;
        }
        if (state == SessionState.OPEN_SENT) {
            expect(type == MessageType.OPEN, type, ErrorCode.UNEXPECTED_IN_OPEN_SENT);
            routerOpen = Optional.of(Open.read(message));
            negotiated = handshake.orElseThrow().accept(routerOpen.get());
            state = SessionState.OPEN_CONFIRM;
            keepAlive(now);
        } else if (state == SessionState.OPEN_CONFIRM) {
            expect(type == MessageType.KEEPALIVE, type, ErrorCode.UNEXPECTED_IN_OPEN_CONFIRM);
            establish(now);
        } else {
            expect(type != MessageType.OPEN, type, ErrorCode.UNEXPECTED_IN_ESTABLISHED);
            if (type == MessageType.ROUTE_REFRESH) {
                message.refreshedFamily().ifPresent(rib::refresh);
            } else if (type == MessageType.UPDATE && ++updatesReceived == UPDATE_WARNING_THRESHOLD) {
                connectionWarnings.add(SessionWarning.degraded(
                        "the router sends many routes, which the speaker ignores",
                        "configure the router to export no routes to the nodes"));
            }
        }
        holdUntil = currentHoldTime().isZero() ? NEVER : now + currentHoldTime().toNanos();
    }

    private Duration currentHoldTime() {
        return state == SessionState.ESTABLISHED ? negotiated.hold() : OPEN_TIMEOUT;
    }

    private void expect(boolean condition, MessageType type, ErrorCode otherwise) throws BadMessageException {
        if (!condition) {
            throw new BadMessageException(
                    Notification.of(otherwise), "the router sent an unexpected " + type + " in state " + state);
        }
    }

    private void handleNotification(Notification notification, long now) {
        String cause = handshake.orElseThrow().explain(notification, rib.wanted());
        if (!cause.equals(reason)) {
            effects.add(new Effect.Report(Kind.NOTIFICATION, notification.toString()));
        }
        withoutCapabilities = notification.error() == ErrorCode.UNSUPPORTED_PARAMETER;
        if (notification.error() == ErrorCode.UNSUPPORTED_CAPABILITY) {
            familyOffer.rejected();
        }
        failByRouter(Optional.empty(), cause, now);
    }

    private void establish(long now) {
        state = SessionState.ESTABLISHED;
        establishedAt = now;
        restarted = false;
        reason = "";
        updatesReceived = 0;
        connectionWarnings.clear();
        effects.add(new Effect.Report(
                Kind.UP,
                "from " + handshake.orElseThrow().local().address() + ", hold time "
                        + negotiated.hold().toSeconds() + " s"));

        rib.begin(negotiated);
    }

    /**
     * Runs the timers. Pass all pending input to {@link #received} first, or a pause of this process can expire the
     * hold timer.
     */
    public void tick(long now) {
        if (now >= leaveAt && rib.announced() > 0) {
            rib.withdrawAll();
            leaveAt = now + WITHDRAWAL_DELAY;
        } else if (now >= leaveAt) {
            end(Optional.of(Notification.shutdown("the speaker is stopping")), "the speaker is stopping");
        } else if (now >= dialAt) {
            dialAt = NEVER;
            state = SessionState.CONNECT;
            effects.add(new Effect.Dial());
        } else if (now >= holdUntil) {
            fail(
                    ErrorCode.HOLD_TIMER_EXPIRED,
                    "nothing received from the router for "
                            + currentHoldTime().toSeconds()
                            + " s: check the link; a router that is not directly connected needs multihop enabled"
                            + " for this neighbor",
                    now);
        } else if (now >= keepaliveAt
                && !controlMessages.isEmpty()
                && now - sentAt
                        > Math.max(SEND_HOLD_TIMEOUT, 2 * negotiated.hold().toNanos())) {
            fail(
                    ErrorCode.SEND_HOLD_TIMER_EXPIRED,
                    "the router is not reading from the connection: check its load and the path MTU",
                    now);
        } else if (now >= keepaliveAt) {
            keepAlive(now);
        }
    }

    /** Queues a KEEPALIVE and schedules the next one (RFC 4271 sections 4.4 and 10). */
    private void keepAlive(long now) {
        if (!controlMessages.contains(Message.KEEPALIVE)) {
            controlMessages.add(Message.KEEPALIVE);
        }
        long third = negotiated.hold().toNanos() / 3;
        long configured = peer.timers().keepalive().toNanos();
        long interval = configured > 0 ? Math.min(configured, third) : third;
        keepaliveAt = third == 0 ? NEVER : now + Math.max(SECOND, jittered(interval));
    }

    /**
     * Ends the session permanently without losing traffic. It lowers the preference of the routes, withdraws them after
     * {@code drain}, and then sends a NOTIFICATION.
     */
    public void leave(Duration drain, long now) {
        rib.deprefer(true);
        leaveAt = rib.announced() > 0 ? now + drain.toNanos() : now;
    }

    /**
     * Ends the session permanently without a NOTIFICATION, so that the router keeps the routes for the next speaker.
     */
    public void restart() {
        end(Optional.empty(), "the speaker is restarting, and the router keeps its routes");
    }

    /** Ends the session permanently and immediately. */
    public void remove() {
        end(
                Optional.of(Notification.of(ErrorCode.DECONFIGURED)),
                "the BGPPeer was deleted or no longer selects this node");
    }

    private void end(Optional<Notification> notification, String cause) {
        if (state == SessionState.ESTABLISHED) {
            effects.add(new Effect.Report(Kind.ENDED, cause));
        }
        close(notification, cause);
    }

    private void failByRouter(Optional<Notification> notification, String cause, long now) {
        fail(Kind.REFUSED, notification, cause, now);
        reasonIsFromRouter = true;
    }

    private void fail(ErrorCode error, String cause, long now) {
        fail(Kind.REFUSED, Optional.of(Notification.of(error)), cause, now);
    }

    private void fail(Kind kind, Optional<Notification> notification, String cause, long now) {
        boolean wasUp = state == SessionState.ESTABLISHED;
        boolean isLeaving = leaveAt != NEVER;
        if (!cause.equals(reason)) {
            effects.add(new Effect.Report(wasUp ? Kind.DOWN : kind, cause));
        }
        // Do not back off while another process has the session. It can end at any time, as in a migration, and the
        // check does not involve the router.
        if (wasUp && now - establishedAt >= STABLE_SESSION_NANOS || kind == Kind.EXISTS) {
            failures = kind == Kind.EXISTS ? 1 : 0;
        }
        close(notification, cause);
        if (!isLeaving) {
            state = SessionState.ACTIVE;
            dialAt = now
                    + jittered(Math.min(
                            SECOND << Math.min(failures++, 16),
                            peer.timers().connect().toNanos()));
        }
    }

    private void close(Optional<Notification> notification, String cause) {
        effects.add(new Effect.Close(notification.filter(_ -> state.isConnected())));
        state = SessionState.IDLE;
        reason = cause;
        reasonIsFromRouter = false;
        controlMessages.clear();
        rib.end();
        dialAt = NEVER;
        holdUntil = NEVER;
        keepaliveAt = NEVER;
        leaveAt = NEVER;
    }

    private long jittered(long nanos) {
        return (long) (nanos * (1 - random.getAsDouble() / 4));
    }
}
