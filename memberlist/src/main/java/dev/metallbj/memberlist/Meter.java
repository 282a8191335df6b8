package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Note;
import dev.metallbj.memberlist.wire.DropReason;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.util.Map;

/** Receives an agent's metrics. Called on the agent's thread, in part for every packet, so it must not block. */
public interface Meter {
    /** Discards all metrics. */
    Meter NONE = new Meter() {};

    /** The transport protocols. */
    enum Transport {
        UDP,
        /** Each message on a stream counts as one packet. */
        TCP
    }

    /** Reports the number of members by status, including this one. A status without members is omitted. */
    default void members(Map<MemberStatus, Integer> counts) {}

    /**
     * Reports the queue and the local health periodically.
     *
     * @param length the number of queued broadcasts
     * @param awareness Lifeguard's local health score, where 0 is healthy
     */
    default void queue(int length, int awareness) {}

    /** Reports the round-trip time of a probe. */
    default void probeAcked(long nanos) {}

    /** Counts a protocol event that does not change the membership. */
    default void noted(Note note) {}

    /** Counts input that could not be decoded. */
    default void dropped(DropReason reason) {}

    /** Counts dropped packets, streams or updates. */
    default void dropped(Drop reason, int count) {}

    /** Counts each occurrence of a problem. */
    default void problem(Problem problem) {}

    /** Counts one sent packet and its payload size. */
    default void sent(Transport transport, int bytes) {}

    /** Counts one received packet and its payload size. */
    default void received(Transport transport, int bytes) {}
}
