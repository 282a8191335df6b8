package dev.metallbj.speaker.announce.hold;

import dev.metallbj.speaker.announce.decide.AnnouncementPlan.HandOver;
import dev.metallbj.speaker.announce.decide.AnnouncementPlan.Manner;
import java.time.Duration;

/**
 * One Service's addresses on their way from this node to another: answered until the other has claimed them, so that no question stays
 * unanswered (behaviour 6.4).
 */
final class Handover {
    /** Without a claim for so long, the new owner is asked. */
    private static final long ASK_AFTER = Duration.ofMillis(300).toNanos();

    private static final long ASK_AGAIN = Duration.ofMillis(200).toNanos();
    private static final long ASK_SELDOM = Duration.ofSeconds(1).toNanos();
    private static final long LIMIT = Duration.ofSeconds(2).toNanos();
    /** Until somebody claims it, or it is decided anew. */
    private static final long NO_LIMIT = Duration.ofDays(1_000).toNanos();

    private static final long LIMIT_LEAVING = Duration.ofSeconds(1).toNanos();

    /** An original claims an address when it takes over, if it does; it has no MAC that we could ask. */
    private static final long LIMIT_TO_ORIGINAL = Duration.ofMillis(300).toNanos();

    /**
     * Without a serving endpoint under Local, what comes here is lost: so this ends at once, but for the moment in which the new owner learns of the
     * same change. A client that finds nobody asks again after a whole second; one that finds us is moved by the new owner's claim.
     */
    private static final long LIMIT_WITHOUT_ENDPOINT = Duration.ofMillis(50).toNanos();

    private final HandOver plan;
    private final boolean canAsk;
    private final long endsAt;
    private long nextAsk;

    private Handover(HandOver plan, boolean canAsk, long endsAt, long nextAsk) {
        this.plan = plan;
        this.canAsk = canAsk;
        this.endsAt = endsAt;
        this.nextAsk = nextAsk;
    }

    /** Begins now. */
    static Handover begin(HandOver plan, long now) {
        long limit = switch (plan.manner()) {
            case WITHOUT_ENDPOINT -> LIMIT_WITHOUT_ENDPOINT;
            case LEAVING -> plan.toOriginal() ? LIMIT_TO_ORIGINAL : LIMIT_LEAVING;
            case UNTIL_SEEN -> NO_LIMIT;
            case ORDINARY, REPLACED -> plan.toOriginal() ? LIMIT_TO_ORIGINAL : LIMIT;
            case AT_ONCE, WITHOUT_INTERFACE -> 0;
        };
        return new Handover(plan, !plan.toOriginal(), now + limit, now + ASK_AFTER);
    }

    String to() {
        return plan.to();
    }

    /** Whether this is it already, and not one that waits for the other to learn of it. */
    boolean is(HandOver other) {
        return to().equals(other.to()) && isEndless() == (other.manner() == Manner.UNTIL_SEEN);
    }

    /** Whether this node goes on for good unless something changes. */
    boolean isEndless() {
        return plan.manner() == Manner.UNTIL_SEEN;
    }

    /** Whether this node keeps the addresses, and the other one only answers for them. */
    boolean keepsOwner() {
        return plan.manner() == Manner.REPLACED;
    }

    boolean isOver(long now) {
        return now >= endsAt;
    }

    /** Whether the new owner is to be asked now; at most one yes in 200 ms. */
    boolean takeAsk(long now) {
        if (!canAsk || now < nextAsk) {
            return false;
        }
        nextAsk = now + (isEndless() ? ASK_SELDOM : ASK_AGAIN);
        return true;
    }

    /** When one of the above becomes true. */
    long nextDue() {
        return canAsk ? Math.min(endsAt, nextAsk) : endsAt;
    }
}
