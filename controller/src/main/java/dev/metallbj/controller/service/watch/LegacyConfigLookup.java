package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds out what to tell Services while there is no pool at all: they may have one in a configuration that is not read any more. It is asked for before a
 * Service is told, so that it is told once, and once more a little later, for whoever applies both together; never while nothing changes. On the
 * reconciler's thread.
 */
public final class LegacyConfigLookup {

    /** From one look to the next, however many Services change: twice as long each time, until there is news. */
    private static final Duration SHORTEST = Duration.ofSeconds(2);

    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Supplier<Optional<String>> found;
    private final Consumer<Runnable> looking;
    private final ReconcilerThread thread;
    // Those that wait for the answer of a look under way.
    private final List<Runnable> decisions = new ArrayList<>();
    private Duration pause = SHORTEST;
    private Optional<Long> lastLook = Optional.empty();
    private boolean waits;

    /**
     * Looks at nothing yet.
     *
     * @param found the configuration that is not read any more, if there was one at the last look
     * @param looking looks, and runs what it is given when it has an answer
     */
    public LegacyConfigLookup(Supplier<Optional<String>> found, Consumer<Runnable> looking, ReconcilerThread thread) {
        this.found = found;
        this.looking = looking;
        this.thread = thread;
    }

    /** What is to be named. */
    public Optional<String> oldConfigMap() {
        return found.get();
    }

    /** Runs this when it is known what to say: at once, if the last look was a moment ago. */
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

    /** Looks once more, when the pause is over. */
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
