package dev.metallbj.memberlist.wire;

import java.util.Objects;

/**
 * The destination for a ping's ack. Older nodes omit it, and the ack then goes to the packet's sender.
 *
 * @param address 4 or 16 bytes; empty if omitted
 * @param port 0 to 65535; 0 if omitted
 * @param node the requester's name; empty if omitted
 */
public record ReplyTo(Bytes address, int port, String node) {
    /** No explicit destination, so the ack goes to the sender. */
    public static final ReplyTo SENDER = new ReplyTo(Bytes.EMPTY, 0, "");

    public ReplyTo {
        Objects.requireNonNull(address);
        Objects.requireNonNull(node);
        MessageRanges.port(port);
    }
}
