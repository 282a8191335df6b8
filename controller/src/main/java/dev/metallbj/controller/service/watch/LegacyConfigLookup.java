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
    private static final Duration SHORTEST = Duration.ofSeconds(2);

    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Supplier<Optional<String>> found;
    private final Consumer<Runnable> looking;
    private final ReconcilerThread thread;
    // The decisions that wait for the running check.
    private final List<Runnable> decisions = new ArrayList<>();
    private Duration pause = SHORTEST;
    private Optional<Long> lastLook = Optional.empty();
    private boolean waits;

    /**
     * Makes no check yet.
     *
     * @param found returns the legacy ConfigMap, if the last check found one
     * @param looking starts a check, and runs its argument when the result is known
     */
    public LegacyConfigLookup(Supplier<Optional<String>> found, Consumer<Runnable> looking, ReconcilerThread thread) {
        this.found = found;
        this.looking = looking;
        this.thread = thread;
    }

    /** Returns the legacy ConfigMap to mention in messages. */
    public Optional<String> oldConfigMap() {
        return found.get();
    }

    /** Runs the decision once the result is known, which is at once if the last check was recent. */
    public void whenKnown(Runnable decision) {
        if (decisions.isEmpty() && left() > 0) {
            decision.run();
            return;
        }
        decisions.add(decision);
        if (decisions.size() == 1) {
            look(this::decide);
        }
    }

    private void decide() {
        List<Runnable> inOrder = List.copyOf(decisions);
        decisions.clear();
        inOrder.forEach(Runnable::run);
    }

    /** Checks once more after the current interval. */
    public void lookLater(Runnable then) {
        if (!waits) {
            waits = true;
            thread.after(Duration.ofNanos(Math.max(0, left())), () -> {
                waits = false;
                look(then);
            });
        }
    }

    private void look(Runnable then) {
        lastLook = Optional.of(System.nanoTime());
        Optional<String> before = found.get();
        looking.accept(() -> {
            Duration longer = pause.multipliedBy(2);
            boolean news = !found.get().equals(before);
            pause = news ? SHORTEST : longer.compareTo(LONGEST) < 0 ? longer : LONGEST;
            then.run();
        });
    }

    /** Nanoseconds of the pause that are left; 0 and less = none. */
    private long left() {
        return lastLook.map(last -> last + pause.toNanos() - System.nanoTime()).orElse(0L);
    }
}
