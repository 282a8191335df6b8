package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import java.util.function.LongSupplier;

/**
 * Monotonic nanoseconds since the agent was made, as {@link dev.metallbj.memberlist.state.Membership} wants them: never negative,
 * while {@code System.nanoTime} may be.
 *
 * @param nanoTime {@code System.nanoTime}, or a virtual clock
 * @param origin the {@code System.nanoTime} of 0
 */
record LoopClock(LongSupplier nanoTime, long origin) {
    static LoopClock startingNow(LongSupplier nanoTime) {
        return new LoopClock(nanoTime, nanoTime.getAsLong());
    }

    long now() {
        return nanoTime.getAsLong() - origin;
    }

    /** The moment that {@code System.nanoTime} called so; before this clock's start it is negative. */
    long fromNanoTime(long time) {
        return time - origin;
    }

    /** The same moment as {@code System.nanoTime} says it. */
    long toNanoTime(long time) {
        return time + origin;
    }

    /** The same member, with times as {@code System.nanoTime} says them. */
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
                member.isStranger());
    }
}
