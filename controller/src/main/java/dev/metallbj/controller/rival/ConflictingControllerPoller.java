package dev.metallbj.controller.rival;

import dev.metallbj.controller.lease.Leadership;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.controller.rival.ControllerLister.Pods;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for rivals during one term, and lets this controller decide while there is none: at once, then every minute, and every second while there is
 * one. Each look has a thread that ends with it, and the next one begins later, so that at rest there is none.
 */
final class ConflictingControllerPoller {

    private static final Logger LOG = LoggerFactory.getLogger(ConflictingControllerPoller.class);

    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration CONFLICT_INTERVAL = Duration.ofSeconds(1);

    /** With a role that allows no look at Pods, nobody waits for one. */
    private static final Duration FORBIDDEN_INTERVAL = Duration.ofMinutes(10);

    /** An API server that has just given the Lease and fails to list Pods this often in a row will go on so. */
    private static final int MAX_ATTEMPTS = 3;

    private final BiConsumer<Duration, Runnable> timer;
    private final Leadership.Listener delegate;
    private final Term term;
    private final ControllerLister lister;
    private final ConflictReporter report;
    // With this object's lock.
    private boolean allocating;
    private boolean ended;
    // From here on: the thread of the look.
    private Optional<String> lastWrite;
    private boolean waiting;
    private int failures;

    /** @param lastWrite as {@link Leadership.Listener#begun} */
    ConflictingControllerPoller(
            OtherControllers.Own own,
            EventRecorder events,
            BiConsumer<Duration, Runnable> timer,
            Leadership.Listener delegate,
            Term term,
            Optional<String> lastWrite) {
        this.timer = timer;
        this.delegate = delegate;
        this.term = term;
        this.lastWrite = lastWrite;
        this.lister = new ControllerLister(own, term::read);
        this.report = new ConflictReporter(own, events, lister);
    }

    /** Looks now, and again and again until the term is over; returns at once. */
    void start() {
        Thread.ofPlatform().daemon().name("other-controllers").start(() -> {
            if (term.isOver()) {
                return;
            }
            Duration pause = IDLE_INTERVAL;
            try {
                pause = poll();
            } catch (RuntimeException e) {
                // Whatever it is, Services must not wait for it.
                startAllocating();
                if (!term.isOver()) {
                    LOG.atError().setCause(e).log("cannot check for conflicting controllers");
                }
            }
            timer.accept(pause, this::start);
        });
    }

    /** The term is over. */
    synchronized void end() {
        stopAllocating();
        ended = true;
    }

    /** @return when to look again */
    private Duration poll() {
        Pods pods;
        try {
            pods = lister.pods();
            failures = 0;
        } catch (KubernetesClientException e) {
            return podListFailed(e);
        }
        if (pods.running().isEmpty()) {
            if (waiting) {
                // The watch of Services may be behind what that controller wrote last.
                lastWrite = Optional.of(pods.resourceVersion());
            }
            startAllocating();
        } else {
            stopAllocating();
        }
        waiting = !pods.running().isEmpty();
        report.podsListed(pods.running());
        return waiting || pods.anyPending() ? CONFLICT_INTERVAL : IDLE_INTERVAL;
    }

    private Duration podListFailed(KubernetesClientException failed) {
        if (failed.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
            if (isAllocating()) {
                // The API server is away, and others say so.
                return IDLE_INTERVAL;
            }
            if (waiting || ++failures < MAX_ATTEMPTS) {
                return CONFLICT_INTERVAL;
            }
        }
        waiting = false;
        startAllocating();
        return report.podListFailed(failed) ? IDLE_INTERVAL : FORBIDDEN_INTERVAL;
    }

    private synchronized boolean isAllocating() {
        return allocating;
    }

    private synchronized void startAllocating() {
        if (!allocating && !ended) {
            allocating = true;
            delegate.begun(term, lastWrite);
        }
    }

    private synchronized void stopAllocating() {
        if (allocating) {
            allocating = false;
            delegate.ended(term);
        }
    }
}
