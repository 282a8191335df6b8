package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import java.util.function.LongSupplier;

/**
 * Counts monotonic nanoseconds since the agent was created. {@link dev.metallbj.memberlist.state.Membership} requires
 * times that are not negative, which {@code System.nanoTime} does not guarantee.
 *
 * @param nanoTime {@code System.nanoTime}, or a virtual clock
 * @param origin the value of {@code nanoTime} at time 0
 */
record LoopClock(LongSupplier nanoTime, long origin) {
    static LoopClock startingNow(LongSupplier nanoTime) {
        return new LoopClock(nanoTime, nanoTime.getAsLong());
    }

    long now() {
        return nanoTime.getAsLong() - origin;
    }

    /** Converts a {@code System.nanoTime} to this clock. The result is negative for a time before the origin. */
    long fromNanoTime(long time) {
        return time - origin;
    }

    /** Converts a time of this clock to a {@code System.nanoTime}. */
    long toNanoTime(long time) {
        return time + origin;
    }

    /** Returns a copy of the member with its times converted to {@code System.nanoTime}. */
    Member toNanoTime(Member member) {
        return new Member(
                member.name(),
                member.endpoint(),
                member.meta(),
                member.incarnation(),
                member.versions(),
                member.status(),
                toNanoTime(member.since()),
                toNanoTime(member.heardAt()),
                member.isUnknown());
    }
}
