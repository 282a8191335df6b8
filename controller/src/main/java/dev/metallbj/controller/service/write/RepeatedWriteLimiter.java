package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.StoredState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Limits how often the controller writes the same values to a Service again, which it does only if another client
 * changed them. The two would otherwise revert each other's writes as fast as the API server allows. The limit covers
 * the IPs, the conditions and the annotations alike, and never delays a write of new values.
 *
 * <p>Pure; used on the reconciler thread. Times are monotonic nanoseconds.
 */
public final class RepeatedWriteLimiter {
    /** The number of repetitions that are written at once. A person would not undo the same write this often. */
    public static final int MAX_REPETITIONS = 5;

    /** The limit if the status has other IPs each time, which suggests that a person is trying them out. */
    private static final int MAX_REPETITIONS_WITH_VARYING_IPS = 20;

    /** The time between further repetitions. Each one lets a speaker that has started since read the home node. */
    public static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    /** The time without a repetition after which counting starts again. */
    private static final Duration RESET_TIMEOUT = Duration.ofSeconds(60);

    /**
     * The last write to a Service. Hashes save memory, and a rare collision only counts one repetition.
     *
     * @param values the hash of what was written
     * @param replacedIps the hash of the IPs that the status had before
     * @param repetitions how often these values were written again
     * @param withSameIps how many of the latest repetitions replaced the same IPs
     */
    private record LastWrite(int values, int replacedIps, int repetitions, int withSameIps, long time) {
        boolean isAtLimit() {
            return withSameIps >= MAX_REPETITIONS || repetitions >= MAX_REPETITIONS_WITH_VARYING_IPS;
        }
    }

    private final Map<ServiceKey, LastWrite> lastWrites = new HashMap<>();
    /** Whether the conflict that was reported for a Service concerned its IPs. */
    private final Map<ServiceKey, Boolean> reported = new HashMap<>();

    /** Records a successful write. Returns true when a Service first reaches the limit, and first does so for its IPs. */
    public boolean written(StatusChange change, long now) {
        int values = hash(change);
        int replacedIps = change.before().hashCode();
        LastWrite last = lastWrites.get(change.service());
        LastWrite write = last != null && last.values == values && now - last.time <= RESET_TIMEOUT.toNanos()
                ? new LastWrite(
                        values,
                        replacedIps,
                        last.repetitions + 1,
                        last.replacedIps == replacedIps ? last.withSameIps + 1 : 1,
                        now)
                : new LastWrite(values, replacedIps, 0, 0, now);
        lastWrites.put(change.service(), write);
        if (!write.isAtLimit()) {
            return false;
        }
        Boolean before = reported.get(change.service());
        boolean movesIps = !change.before().equals(change.write().ingress());
        return !reported.merge(change.service(), movesIps, Boolean::logicalOr).equals(before);
    }

    /** Returns how long this change must wait; empty if it may be written now. */
    public Optional<Duration> delay(StatusChange change, long now) {
        LastWrite last = lastWrites.get(change.service());
        if (last == null || !last.isAtLimit() || last.values != hash(change)) {
            return Optional.empty();
        }
        return Optional.of(RETRY_INTERVAL.minusNanos(now - last.time)).filter(Duration::isPositive);
    }

    /** Forgets a Service that was deleted or is no longer managed by this controller. */
    public void forget(ServiceKey service) {
        lastWrites.remove(service);
        reported.remove(service);
    }

    /**
     * Omits what can differ between two writes of the same decision: the home node's revision, the message of a success,
     * and the history, which lists the other client's IPs.
     */
    private static int hash(StatusChange change) {
        DesiredStatus status = change.write();
        StoredState state = change.state();
        return Objects.hash(
                change.uid(),
                status.ingress(),
                status.pool(),
                status.condition().filter(condition -> !condition.isComplete()).map(AssignedCondition::message),
                state.home().map(home -> home.substring(0, home.indexOf('@') + 1)),
                state.homeAnnotation().isPresent(),
                state.historyAnnotation().equals(state.history()));
    }
}
