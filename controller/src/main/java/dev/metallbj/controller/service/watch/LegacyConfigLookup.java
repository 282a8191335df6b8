package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.thread.Scheduler;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Schedules checks for a legacy ConfigMap while Services are pending because there is no pool. A check runs before a
 * Service's message is written, so that it is written once, and again a little later in case both were applied together.
 * One instance per leadership term, used on the reconciler thread.
 */
public final class LegacyConfigLookup {

    /** The shortest interval between checks. It doubles each time until the result changes. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(10);

    /** Reads the ConfigMap. */
    public interface Source {
        /** Starts a check. Later, on the reconciler thread, {@code then} receives the ConfigMap's name if it exists. */
        void check(Consumer<Optional<String>> then);
    }

    private final Source source;
    private final Scheduler thread;
    private final BiConsumer<Optional<String>, List<ServiceKey>> listener;
    private final SequencedSet<ServiceKey> postponed = new LinkedHashSet<>();
    private Optional<String> found = Optional.empty();
    private Duration interval = MIN_INTERVAL;
    private long nextCheck;
    private boolean checking;
    private boolean checkScheduled;

    /** @param listener receives the result of each check, and the Services that waited for it */
    public LegacyConfigLookup(
            Source source, Scheduler thread, BiConsumer<Optional<String>, List<ServiceKey>> listener) {
        this.source = source;
        this.thread = thread;
        this.listener = listener;
        this.nextCheck = thread.nanoTime();
    }

    /** Starts a check unless the last one was recent, and returns whether the Service must wait for its result. */
    public boolean postponed(ServiceKey service) {
        checkIfDue();
        if (checking) {
            postponed.add(service);
        }
        return checking;
    }

    /** Starts a check unless the last one was recent. */
    public void checkIfDue() {
        if (!checking && nextCheck - thread.nanoTime() <= 0) {
            checking = true;
            source.check(this::checked);
        }
    }

    /** Checks once more after the current interval. */
    public void checkLater() {
        if (!checking && !checkScheduled) {
            checkScheduled = true;
            thread.after(Duration.ofNanos(nextCheck - thread.nanoTime()), () -> {
                checkScheduled = false;
                checkIfDue();
            });
        }
    }

    private void checked(Optional<String> result) {
        Duration longer = interval.multipliedBy(2);
        interval = !result.equals(found) ? MIN_INTERVAL : longer.compareTo(MAX_INTERVAL) < 0 ? longer : MAX_INTERVAL;
        nextCheck = thread.nanoTime() + interval.toNanos();
        found = result;
        checking = false;
        List<ServiceKey> services = List.copyOf(postponed);
        postponed.clear();
        listener.accept(result, services);
    }
}
