package dev.metallbj.controller.rival;

import dev.metallbj.controller.lease.Leadership;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.controller.rival.ControllerObjects.Pods;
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
final class Looks {

    private static final Logger LOG = LoggerFactory.getLogger(Looks.class);

    private static final Duration AT_REST = Duration.ofMinutes(1);
    private static final Duration WAITING = Duration.ofSeconds(1);

    /** With a role that allows no look at Pods, nobody waits for one. */
    private static final Duration BLIND = Duration.ofMinutes(10);

    /** An API server that has just given the Lease and fails to list Pods this often in a row will go on so. */
    private static final int ATTEMPTS = 3;

    private final BiConsumer<Duration, Runnable> timer;
    private final Leadership.Listener deciding;
    private final Term term;
    private final ControllerObjects objects;
    private final RivalReport report;
    // With this object's lock.
    private boolean decides;
    private boolean over;
    // From here on: the thread of the look.
    private Optional<String> lastWrite;
    private boolean waits;
    private int failures;

    /** @param lastWrite as {@link Leadership.Listener#begun} */
    Looks(
            OtherControllers.Own own,
            EventRecorder events,
            BiConsumer<Duration, Runnable> timer,
            Leadership.Listener deciding,
            Term term,
            Optional<String> lastWrite) {
        this.timer = timer;
        this.deciding = deciding;
        this.term = term;
        this.lastWrite = lastWrite;
        this.objects = new ControllerObjects(own, term::read);
        this.report = new RivalReport(own, events, objects);
    }

    /** Looks now, and again and again until the term is over; returns at once. */
    void start() {
        Thread.ofPlatform().daemon().name("other-controllers").start(() -> {
            if (term.isOver()) {
                return;
            }
            Duration pause = AT_REST;
            try {
                pause = look();
            } catch (RuntimeException unexpected) {
                // Whatever it is, Services must not wait for it.
                decide();
                if (!term.isOver()) {
                    LOG.atError().setCause(unexpected).log("cannot check for conflicting controllers");
                }
            }
            timer.accept(pause, this::start);
        });
    }

    /** The term is over. */
    synchronized void end() {
        stopDeciding();
        over = true;
    }

    /** @return when to look again */
    private Duration look() {
        Pods pods;
        try {
            pods = objects.pods();
            failures = 0;
        } catch (KubernetesClientException failed) {
            return unseen(failed);
        }
        if (pods.running().isEmpty()) {
            if (waits) {
                // The watch of Services may be behind what that controller wrote last.
                lastWrite = Optional.of(pods.resourceVersion());
            }
            decide();
        } else {
            stopDeciding();
        }
        waits = !pods.running().isEmpty();
        report.seen(pods.running());
        return waits || pods.coming() ? WAITING : AT_REST;
    }

    private Duration unseen(KubernetesClientException failed) {
        if (failed.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
            if (isDeciding()) {
                // The API server is away, and others say so.
                return AT_REST;
            }
            if (waits || ++failures < ATTEMPTS) {
                return WAITING;
            }
        }
        waits = false;
        decide();
        return report.unseen(failed) ? AT_REST : BLIND;
    }

    private synchronized boolean isDeciding() {
        return decides;
    }

    private synchronized void decide() {
        if (!decides && !over) {
            decides = true;
            deciding.begun(term, lastWrite);
        }
    }

    private synchronized void stopDeciding() {
        if (decides) {
            decides = false;
            deciding.ended(term);
        }
    }
}
