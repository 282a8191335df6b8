package dev.metallbj.controller.bootstrap.conflict;

import dev.metallbj.controller.leader.Leadership;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import java.util.Optional;

/**
 * Delays a term for the Service reconciler while a MetalLB controller runs in the same namespace, because that
 * controller does not use the Lease. A log line and an Event name the Pod and explain how to remove it. This replica
 * keeps the Lease and stays ready while it waits. Thread-safe.
 */
public final class ConflictGuard implements Leadership.Listener {

    /**
     * Identifies this controller.
     *
     * @param namespace the controller's namespace
     * @param pod its Pod's name, or empty outside a Pod
     * @param deployment the value of {@code --deployment}, or empty
     * @param lbClass the value of {@code --lb-class}
     */
    public record ControllerIdentity(String namespace, String pod, String deployment, String lbClass) {}

    private final ControllerIdentity own;
    private final EventRecorder events;
    private final BackgroundScheduler scheduler;
    private final Leadership.Listener delegate;
    private Optional<ConflictingControllerPoller> poller = Optional.empty();

    /**
     * Creates an instance that sends no request until a term begins.
     *
     * @param delegate sees the term begin when there is no conflict and end when one appears, possibly several times
     *     per term. It is called on any thread, one call at a time, and must not block.
     */
    public ConflictGuard(
            ControllerIdentity own, EventRecorder events, BackgroundScheduler scheduler, Leadership.Listener delegate) {
        this.own = own;
        this.events = events;
        this.scheduler = scheduler;
        this.delegate = delegate;
    }

    @Override
    public synchronized void onTermStarted(Term term, Optional<String> lastWrite) {
        ConflictingControllerPoller begun = new ConflictingControllerPoller(own, events, delegate, term, lastWrite);
        poller = Optional.of(begun);
        scheduler.repeat(begun::run);
    }

    @Override
    public synchronized void onTermEnded(Term term) {
        poller.ifPresent(ConflictingControllerPoller::end);
        poller = Optional.empty();
    }
}
