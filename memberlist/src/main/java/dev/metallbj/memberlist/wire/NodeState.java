package dev.metallbj.memberlist.wire;

import java.util.Objects;

/**
 * One node's entry in a push/pull message.
 *
 * @param name not validated; it may be empty
 * @param address as received; normally 4 or 16 bytes
 * @param port 0 to 65535
 * @param meta the application's metadata, by convention at most 512 bytes
 * @param incarnation 0 to 2^32-1
 * @param status the node's status according to the sender
 * @param versions {@link Versions#NONE} if absent
 */
public record NodeState(
        String name, Bytes address, int port, Bytes meta, long incarnation, MemberStatus status, Versions versions) {
    public NodeState {
        Objects.requireNonNull(name);
        Objects.requireNonNull(status);
        MessageRanges.port(port);
        MessageRanges.u32("Incarnation", incarnation);
    }
}
