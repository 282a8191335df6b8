package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Schedules checks for a legacy ConfigMap while there is no pool. A check runs before a Service's message is written,
 * so that it is written once, and again a little later in case both were applied together. No check runs while nothing
 * changes. Used on the reconciler thread.
 */
public final class LegacyConfigLookup {

    /** The shortest interval between checks. It doubles each time until the result changes. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(10);

    private final Supplier<Optional<String>> found;
    private final Consumer<Runnable> startCheck;
    private final ReconcilerThread thread;
    // The decisions that wait for the running check.
    private final List<Runnable> decisions = new ArrayList<>();
    private Duration interval = MIN_INTERVAL;
    private Optional<Long> lastCheck = Optional.empty();
    private boolean checkScheduled;

    /**
     * Creates the lookup without starting a check.
     *
     * @param found returns the legacy ConfigMap, if the last check found one
     * @param startCheck starts a check, and runs its argument when the result is known
     */
    public LegacyConfigLookup(
            Supplier<Optional<String>> found, Consumer<Runnable> startCheck, ReconcilerThread thread) {
        this.found = found;
        this.startCheck = startCheck;
        this.thread = thread;
    }

    /** Returns the legacy ConfigMap to mention in messages. */
    public Optional<String> oldConfigMap() {
        return found.get();
    }

    /** Runs the decision once the result is known, which is at once if the last check was recent. */
    public void whenKnown(Runnable decision) {
        if (decisions.isEmpty() && nanosUntilNextCheck() > 0) {
            decision.run();
            return;
        }
        decisions.add(decision);
        if (decisions.size() == 1) {
            check(this::runDecisions);
        }
    }

    private void runDecisions() {
        List<Runnable> inOrder = List.copyOf(decisions);
        decisions.clear();
        inOrder.forEach(Runnable::run);
    }

    /** Checks once more after the current interval. */
    public void checkLater(Runnable then) {
        if (!checkScheduled) {
            checkScheduled = true;
            thread.after(Duration.ofNanos(Math.max(0, nanosUntilNextCheck())), () -> {
                checkScheduled = false;
                check(then);
            });
        }
    }

    private void check(Runnable then) {
        lastCheck = Optional.of(System.nanoTime());
        Optional<String> before = found.get();
        startCheck.accept(() -> {
            Duration longer = interval.multipliedBy(2);
            boolean changed = !found.get().equals(before);
            interval = changed ? MIN_INTERVAL : longer.compareTo(MAX_INTERVAL) < 0 ? longer : MAX_INTERVAL;
            then.run();
        });
    }

    /** Returns the nanoseconds until the next check is allowed; zero or less if it is allowed now. */
    private long nanosUntilNextCheck() {
        return lastCheck
                .map(last -> last + interval.toNanos() - System.nanoTime())
                .orElse(0L);
    }
}
