package dev.metallbj.controller.rival;

import dev.metallbj.controller.lease.Leadership;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Stands between the Lease and whoever decides about Services: MetalLB's controller knows no Lease, so while a Pod of it runs in the operator's
 * namespace nothing is decided here, and a person is told which Pod is waited for and how it goes away. The Lease is held all the same: this
 * replica is the one that waits, and ready.
 */
public final class OtherControllers implements Leadership.Listener {

    /**
     * This controller.
     *
     * @param namespace the operator's
     * @param pod it runs in; empty = none
     * @param deployment {@code --deployment}; empty = not known
     * @param lbClass {@code --lb-class}
     */
    public record Own(String namespace, String pod, String deployment, String lbClass) {}

    private final Own own;
    private final EventRecorder events;
    private final BiConsumer<Duration, Runnable> timer;
    private final Leadership.Listener delegate;
    private Optional<ConflictingControllerPoller> poller = Optional.empty();

    /**
     * Looks at nothing before a term begins.
     *
     * @param timer runs a task that does not block once, after a time
     * @param delegate is told that a term begins when nobody else decides, and that it ends when somebody does, any number of times in a term; on any
     *     thread, one call at a time. It must not block
     */
    public OtherControllers(
            Own own, EventRecorder events, BiConsumer<Duration, Runnable> timer, Leadership.Listener delegate) {
        this.own = own;
        this.events = events;
        this.timer = timer;
        this.delegate = delegate;
    }

    @Override
    public synchronized void begun(Term term, Optional<String> lastWrite) {
        ConflictingControllerPoller begun =
                new ConflictingControllerPoller(own, events, timer, delegate, term, lastWrite);
        poller = Optional.of(begun);
        begun.start();
    }

    @Override
    public synchronized void ended(Term term) {
        poller.ifPresent(ConflictingControllerPoller::end);
        poller = Optional.empty();
    }
}
