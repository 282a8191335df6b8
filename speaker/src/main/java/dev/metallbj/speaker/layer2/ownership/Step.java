package dev.metallbj.speaker.layer2.ownership;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of one transition of an {@link Ownership}. Immutable.
 *
 * @param reason explains the next state, for the debug log
 * @param dueAt when to step again although nothing has changed, in monotonic nanoseconds, or {@link #NEVER}
 */
record Step(Ownership next, String reason, long dueAt, List<Effect> effects) {
    static final long NEVER = Long.MAX_VALUE;

    /** What the planner has to do. */
    sealed interface Effect {
        /** Claim the IPs again, because clients may have missed the last claims. */
        record Defend() implements Effect {}

        /** Ask every speaker that has not done so since the given time to confirm its holdings. */
        record ConfirmHoldings(long since) implements Effect {}

        /** Keep checking that a speaker responds, because this one would otherwise have to follow the election. */
        record Watch(String speaker) implements Effect {}

        /** Step again when this speaker has read every change that the watched one has. */
        record AwaitCatchUp(String speaker) implements Effect {}

        /** Keep checking a node whose speaker is down. */
        record RequestStandIn(String node) implements Effect {}

        /** Stop replying for the IPs. The reason is one word in camel case, for the log. */
        record Withdraw(String reason) implements Effect {}
    }

    static Step to(Ownership next, String reason) {
        return new Step(next, reason, NEVER, List.of());
    }

    Step until(long time) {
        return new Step(next, reason, time, effects);
    }

    Step with(Effect effect) {
        return new Step(
                next,
                reason,
                dueAt,
                Stream.concat(effects.stream(), Stream.of(effect)).toList());
    }
}
