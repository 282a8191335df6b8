package dev.metallbj.speaker.bgp.bfd;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A BFD control packet without authentication (RFC 5880 section 4.1). Outgoing packets never request echo packets.
 *
 * @param flags a combination of {@link #POLL}, {@link #FINAL} and {@link #DEMAND}
 * @param myDiscriminator the sender's discriminator
 * @param yourDiscriminator the receiver's discriminator, or 0 if it is unknown
 * @param transmitMicros the sender's desired minimum transmit interval
 * @param receiveMicros the sender's required minimum receive interval, or 0 if it wants no packets
 */
public record ControlPacket(
        State state,
        int diagnostic,
        int flags,
        int multiplier,
        int myDiscriminator,
        int yourDiscriminator,
        long transmitMicros,
        long receiveMicros) {
    static final int POLL = 0x20;
    static final int FINAL = 0x10;
    static final int DEMAND = 0x02;

    private static final int AUTHENTICATED_OR_MULTIPOINT = 0x05;
    private static final int VERSION = 1;
    private static final int LENGTH = 24;
    private static final List<State> BY_CODE = List.of(State.values());

    /** The session states, in the order of their codes. */
    public enum State {
        ADMIN_DOWN,
        DOWN,
        INIT,
        UP
    }

    /** Parses a packet. Returns empty for a packet that section 6.8.6 discards regardless of the session. */
    public static Optional<ControlPacket> read(ByteBuffer bytes) {
        int available = bytes.remaining();
        if (available < LENGTH) {
            return Optional.empty();
        }
        int first = Byte.toUnsignedInt(bytes.get());
        int second = Byte.toUnsignedInt(bytes.get());
        int multiplier = Byte.toUnsignedInt(bytes.get());
        int length = Byte.toUnsignedInt(bytes.get());
        ControlPacket packet = new ControlPacket(
                BY_CODE.get(second >> 6),
                first & 0x1f,
                second & 0x3f,
                multiplier,
                bytes.getInt(),
                bytes.getInt(),
                Integer.toUnsignedLong(bytes.getInt()),
                Integer.toUnsignedLong(bytes.getInt()));
        boolean valid = first >> 5 == VERSION
                && length >= LENGTH
                && length <= available
                && multiplier != 0
                && !packet.has(AUTHENTICATED_OR_MULTIPOINT)
                && packet.myDiscriminator != 0
                && (packet.yourDiscriminator != 0 || packet.state == State.DOWN || packet.state == State.ADMIN_DOWN);
        return valid ? Optional.of(packet) : Optional.empty();
    }

    public ByteBuffer bytes() {
        return ByteBuffer.allocate(LENGTH)
                .put((byte) (VERSION << 5 | diagnostic))
                .put((byte) (BY_CODE.indexOf(state) << 6 | flags))
                .put((byte) multiplier)
                .put((byte) LENGTH)
                .putInt(myDiscriminator)
                .putInt(yourDiscriminator)
                .putInt((int) transmitMicros)
                .putInt((int) receiveMicros)
                .putInt(0)
                .flip();
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
