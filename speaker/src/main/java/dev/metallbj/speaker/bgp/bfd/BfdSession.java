package dev.metallbj.speaker.bgp.bfd;

import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.speaker.bgp.bfd.ControlPacket.State;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * The state machine of one BFD session (RFC 5880 section 6.8). After each call, the caller must send the packets from
 * {@link #tick} until it returns empty.
 *
 * <p>A session can survive a restart. The old process negotiates a long interval with {@link #slowDown}. The new
 * process uses the same discriminator and resumes from the router's next packet.
 */
public final class BfdSession {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long DOWN_INTERVAL_MICROS = 1_000_000;
    private static final int DETECTION_TIME_EXPIRED = 1;
    private static final int NEIGHBOR_SIGNALED_DOWN = 3;
    private static final int ADMINISTRATIVELY_DOWN = 7;
    private static final ControlPacket NO_PACKET = new ControlPacket(State.DOWN, 0, 0, 0, 0, 0, 0, 1);

    /** Packet intervals in microseconds. */
    private record Intervals(long transmit, long receive) {}

    private final int discriminator;
    private final DoubleSupplier random;
    private BfdProfile profile;
    private State state = State.DOWN;
    private ControlPacket remote = NO_PACKET;
    private int diagnostic;
    private long slowMicros;

    /** The intervals in outgoing packets. A poll sequence runs until the router confirms them. */
    private Intervals offered;

    private Intervals confirmed;
    private boolean finalPending;
    private boolean sendImmediately = true;
    private long listenUntil;
    private long receivedAt;
    private long sentAt;
    private double jitter = 1;
    private int failures;

    /**
     * Creates a session in the Down state.
     *
     * @param discriminator a nonzero value that is the same for this path in every process
     * @param mayResume whether to listen first for a session that an earlier process left up, which one Down packet
     *     would end
     * @param random returns values from 0 to 1, for jitter
     */
    public BfdSession(BfdProfile profile, int discriminator, boolean mayResume, DoubleSupplier random, long now) {
        this.profile = profile;
        this.discriminator = discriminator;
        this.random = random;
        this.offered = wanted();
        this.confirmed = offered;
        this.listenUntil = mayResume ? now + 3000 * Math.max(DOWN_INTERVAL_MICROS, offered.receive()) : now;
    }

    public boolean isUp() {
        return state == State.UP;
    }

    /**
     * Returns the number of detected path failures. An AdminDown from the router does not count (RFC 5882 section 3.2).
     */
    public int failures() {
        return failures;
    }

    /** Returns whether the router has confirmed the desired intervals. */
    public boolean hasConfirmedIntervals() {
        return !isUp() || confirmed.equals(wanted());
    }

    public void configure(BfdProfile next) {
        profile = next;
    }

    /** Asks the router to tolerate this much time without packets. */
    public void slowDown(Duration silence) {
        slowMicros = silence.toNanos() / 1000 / profile.detectMultiplier();
    }

    /** Enters AdminDown, which signals that the session ends although the path has not failed. */
    public void shutDown() {
        enter(State.ADMIN_DOWN, ADMINISTRATIVELY_DOWN);
    }

    /** Processes a received packet (section 6.8.6). */
    public void received(ControlPacket packet, long now) {
        if (packet.yourDiscriminator() != 0 && packet.yourDiscriminator() != discriminator
                || state == State.ADMIN_DOWN) {
            return;
        }
        boolean resumes = now < listenUntil && packet.state() == State.UP;
        listenUntil = Long.MIN_VALUE;
        remote = packet;
        receivedAt = now;
        finalPending |= packet.has(ControlPacket.POLL);
        if (packet.has(ControlPacket.FINAL)) {
            confirmed = offered;
        }
        if (resumes) {
            // Force a poll sequence, because the router still has the intervals of the previous process.
            offered = new Intervals(Integer.MAX_VALUE, offered.receive());
            confirmed = offered;
            enter(State.UP, 0);
        } else {
            applyRemoteState(packet.state());
        }
    }

    private void applyRemoteState(State theirs) {
        if (theirs == State.ADMIN_DOWN && state != State.DOWN) {
            enter(State.DOWN, NEIGHBOR_SIGNALED_DOWN);
        } else if (theirs == State.DOWN && state == State.UP) {
            failures++;
            enter(State.DOWN, NEIGHBOR_SIGNALED_DOWN);
        } else if (theirs == State.DOWN && state == State.DOWN) {
            enter(State.INIT, diagnostic);
        } else if (theirs == State.INIT && state != State.UP || theirs == State.UP && state == State.INIT) {
            enter(State.UP, 0);
        }
    }

    /**
     * Runs the timers and returns the packet to send now, if any. Pass all pending packets to {@link #received} first.
     */
    public Optional<ControlPacket> tick(long now) {
        if (now >= expiresAt()) {
            remote = NO_PACKET;
            failures += isUp() ? 1 : 0;
            if (state == State.UP || state == State.INIT) {
                enter(State.DOWN, DETECTION_TIME_EXPIRED);
            }
        }
        if (!isUp()) {
            offered = wanted();
            confirmed = offered;
        }
        if (finalPending) {
            finalPending = false;
            return Optional.of(packet(ControlPacket.FINAL));
        }
        if (!isPolling() && !hasConfirmedIntervals()) {
            offered = wanted();
            sendImmediately = true;
        }
        if (now < sendAt()) {
            return Optional.empty();
        }
        sendImmediately = false;
        sentAt = now;
        jitter = 1 - random.getAsDouble() / 4;
        return Optional.of(packet(isPolling() ? ControlPacket.POLL : 0));
    }

    /** Returns the time at which {@link #tick} must run next, or {@link Long#MAX_VALUE} for never. */
    public long nextDue() {
        return Math.min(sendAt(), expiresAt());
    }

    /**
     * Returns the time of the next packet. A longer interval applies only after the router confirms it (sections 6.8.3
     * and 6.8.7).
     */
    private long sendAt() {
        boolean onDemand = remote.has(ControlPacket.DEMAND) && isUp() && remote.state() == State.UP && !isPolling();
        if (profile.passive() && remote.myDiscriminator() == 0
                || !sendImmediately && (remote.receiveMicros() == 0 || onDemand)) {
            return NEVER;
        }
        long micros = Math.max(Math.min(offered.transmit(), confirmed.transmit()), remote.receiveMicros());
        return sendImmediately ? listenUntil : sentAt + (long) (1000 * micros * jitter);
    }

    /**
     * Returns the detection deadline. A shorter interval applies only after the router confirms it (sections 6.8.3 and
     * 6.8.4).
     */
    private long expiresAt() {
        long micros = Math.max(Math.max(offered.receive(), confirmed.receive()), remote.transmitMicros());
        return remote.myDiscriminator() == 0 ? NEVER : receivedAt + 1000 * micros * remote.multiplier();
    }

    private boolean isPolling() {
        return !offered.equals(confirmed);
    }

    private Intervals wanted() {
        return new Intervals(
                Math.max(1000L * profile.transmitMillis(), isUp() ? slowMicros : DOWN_INTERVAL_MICROS),
                1000L * profile.receiveMillis());
    }

    private void enter(State next, int cause) {
        state = next;
        diagnostic = cause;
        sendImmediately = true;
    }

    private ControlPacket packet(int flags) {
        return new ControlPacket(
                state,
                diagnostic,
                flags,
                profile.detectMultiplier(),
                discriminator,
                remote.myDiscriminator(),
                offered.transmit(),
                offered.receive());
    }
}
