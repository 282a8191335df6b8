package dev.metallbj.memberlist;

import dev.metallbj.memberlist.wire.Bytes;

/**
 * How the group regarded a member when it joined: at startup, after {@link MemberlistAgent#rejoin} or a process pause,
 * or after losing contact with all members. If it was not considered live, other members may have taken over its work.
 *
 * @param at when it joined, as a {@code System.nanoTime}; different for each join
 * @param wasLive whether the group considered it live throughout
 * @param meta its previous metadata; empty if the group no longer had it
 */
public record Reception(long at, boolean wasLive, Bytes meta) {
    /** The value before the first contact with a peer. */
    public static final Reception NONE = new Reception(0, false, Bytes.EMPTY);
}
