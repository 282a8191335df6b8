package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import java.util.Map;

/**
 * One member's immutable snapshot of the group. Times come from {@code System.nanoTime}.
 *
 * @param phase this member's progress in joining
 * @param since when {@code phase} last changed
 * @param peers the other members by name: the live ones, and those that left or died in the last hour
 * @param confirmedAt when this snapshot was last confirmed; see {@link MemberlistAgent#confirm}
 * @param shortestDetection the silence, in nanoseconds, after which other members may have declared this one dead
 * @param reception how the group regarded this member when it last joined
 */
public record View(
        Phase phase,
        long since,
        Map<String, Member> peers,
        long confirmedAt,
        long shortestDetection,
        Reception reception) {
    /** A member's progress in joining the group. */
    public enum Phase {
        /** No peer has been reached yet, and some may still respond. */
        STARTING,
        /** A push/pull sync with a peer has succeeded. */
        JOINED,
        /** Every peer refused the connection or timed out, or there are no peers. */
        ALONE
    }

    public View {
        peers = Map.copyOf(peers);
    }
}
