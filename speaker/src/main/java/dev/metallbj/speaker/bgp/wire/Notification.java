package dev.metallbj.speaker.bgp.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A NOTIFICATION message, which states why one side closes a session (RFC 4271 section 4.5). Immutable. */
public final class Notification {
    private final int code;
    private final int subcode;
    private final byte[] data;

    private Notification(int code, int subcode, byte[] data) {
        this.code = code;
        this.subcode = subcode;
        this.data = data;
    }

    public static Notification of(ErrorCode error, byte... data) {
        return new Notification(error.code, error.subcode, data.clone());
    }

    /**
     * Returns an administrative shutdown with a reason that routers log (RFC 9003).
     *
     * @param text at most 128 bytes, which is the limit of older routers
     */
    public static Notification shutdown(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return of(
                ErrorCode.SHUTDOWN,
                ByteBuffer.allocate(1 + bytes.length)
                        .put((byte) bytes.length)
                        .put(bytes)
                        .array());
    }

    /** Parses a NOTIFICATION, treating missing fields as 0. For a hard reset, it returns the enclosed reason. */
    public static Notification read(Message message) {
        Notification outer = read(message.body());
        return outer.error() == ErrorCode.HARD_RESET && outer.data.length >= 2
                ? read(ByteBuffer.wrap(outer.data))
                : outer;
    }

    private static Notification read(ByteBuffer body) {
        int code = body.hasRemaining() ? Byte.toUnsignedInt(body.get()) : 0;
        int subcode = body.hasRemaining() ? Byte.toUnsignedInt(body.get()) : 0;
        byte[] data = new byte[body.remaining()];
        body.get(data);
        return new Notification(code, subcode, data);
    }

    public ErrorCode error() {
        return Arrays.stream(ErrorCode.values())
                .filter(one -> one.code == code && one.subcode == subcode)
                .findFirst()
                .orElse(ErrorCode.OTHER);
    }

    /** Returns the administrator's shutdown message without control characters, or an empty string if there is none. */
    public String text() {
        boolean mayHave = error() == ErrorCode.SHUTDOWN || error() == ErrorCode.RESET;
        if (!mayHave || data.length == 0 || Byte.toUnsignedInt(data[0]) >= data.length) {
            return "";
        }
        return new String(data, 1, Byte.toUnsignedInt(data[0]), UTF_8).replaceAll("\\p{C}", " ");
    }

    public Message message() {
        return new Message(
                MessageType.NOTIFICATION,
                ByteBuffer.allocate(2 + data.length)
                        .put((byte) code)
                        .put((byte) subcode)
                        .put(data)
                        .flip());
    }

    /** Returns the code and subcode, such as {@code 6/2}. */
    @Override
    public String toString() {
        return code + "/" + subcode;
    }
}
