package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Versions;

/**
 * An immutable snapshot of one node.
 *
 * @param incarnation 0 to 2^32-1; the node raises it to refute a suspicion
 * @param since when the status last changed
 * @param heardAt when the node last showed that it is alive, by a ping, an ack or a new alive message
 * @param isUnknown whether the member's name is not in {@link Input.Nodes}
 */
public record Member(
        String name,
        Endpoint endpoint,
        Bytes meta,
        long incarnation,
        Versions versions,
        MemberStatus status,
        long since,
        long heardAt,
        boolean isUnknown) {
    /** Returns whether the node is alive or suspect. */
    public boolean isLive() {
        return !status.isGone();
    }
}
