package dev.metallbj.controller.bootstrap.conflict;

import dev.metallbj.controller.bootstrap.conflict.ControllerLister.Pods;
import dev.metallbj.controller.bootstrap.migration.LeftoverPool;
import dev.metallbj.controller.leader.Leadership;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for conflicting controllers during one term, and enables IP allocation while there is none. It polls
 * immediately, then every minute, or every second during a conflict. It does not watch, because users' own
 * roles may not allow that. Allocation also waits while Services depend on a {@link LeftoverPool}.
 */
final class ConflictingControllerPoller {

    private static final Logger LOG = LoggerFactory.getLogger(ConflictingControllerPoller.class);

    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration CONFLICT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration ADDRESS_POOL_INTERVAL = Duration.ofSeconds(5);

    /**
     * After this many failed Pod lists in a row, allocation proceeds without the check. A restarted API server grants
     * the Lease at once, but rejects these lists until it has filled its cache.
     */
    private static final int MAX_ATTEMPTS = 20;

    private final ConflictGuard.ControllerIdentity own;
    private final Leadership.Listener delegate;
    private final Term term;
    private final ControllerLister lister;
    private final ConflictReporter report;
    private final RetryLog podRetries;
    private final RetryLog addressPoolRetries;
    // Guarded by this object's lock.
    private boolean allocating;
    private boolean ended;
    // The remaining fields belong to the polling task.
    private Optional<String> lastWrite;
    private boolean waiting;
    private int failures;
    private List<LeftoverPool> addressPools = List.of();

    /** See {@link Leadership.Listener#onTermStarted} for {@code lastWrite}. */
    ConflictingControllerPoller(
            ConflictGuard.ControllerIdentity own,
            EventRecorder events,
            Leadership.Listener delegate,
            Term term,
            Optional<String> lastWrite) {
        this.own = own;
        this.delegate = delegate;
        this.term = term;
        this.lastWrite = lastWrite;
        this.lister = new ControllerLister(own, term::read);
        this.report = new ConflictReporter(own, events, lister);
        this.podRetries = new RetryLog(
                LOG,
                "namespace",
                own.namespace(),
                "cannot check for conflicting controllers, so no IPs are assigned yet; trying again");
        this.addressPoolRetries = new RetryLog(
                LOG,
                "namespace",
                own.namespace(),
                "cannot check for AddressPools of MetalLB 0.13, so no IPs are assigned yet; trying again");
    }

    /** Polls once and returns the delay until the next poll, or empty once the term has ended. */
    Optional<Duration> run() {
        if (term.isOver()) {
            return Optional.empty();
        }
        try {
            return Optional.of(poll());
        } catch (RuntimeException e) {
            // An unexpected failure must not block allocation.
            startAllocating();
            if (!term.isOver()) {
                LOG.atError().setCause(e).log("cannot check for conflicting controllers");
            }
            return Optional.of(IDLE_INTERVAL);
        }
    }

    /** Stops allocation permanently, at the end of the term. */
    synchronized void end() {
        stopAllocating();
        ended = true;
    }

    private Duration poll() {
        Pods pods;
        try {
            pods = lister.pods();
            failures = 0;
            podRetries.reset();
        } catch (KubernetesClientException e) {
            return podListFailed(e);
        }
        Duration delay = CONFLICT_INTERVAL;
        if (pods.running().isEmpty()) {
            if (waiting) {
                // The Service cache may not contain the other controller's last writes yet.
                lastWrite = Optional.of(pods.resourceVersion());
            }
            delay = allocateUnlessAddressPoolInUse();
        } else {
            stopAllocating();
        }
        waiting = !pods.running().isEmpty();
        report.podsListed(pods.running());
        return pods.anyPending() ? CONFLICT_INTERVAL : delay;
    }

    /**
     * Starts allocation once it is certain that no Service depends on an AddressPool, because such a Service would get
     * another IP. Returns the delay until the next poll.
     */
    private Duration allocateUnlessAddressPoolInUse() {
        if (isAllocating()) {
            return IDLE_INTERVAL;
        }
        List<LeftoverPool> found;
        try {
            found = term.read(client -> LeftoverPool.find(client, own.namespace(), own.lbClass()));
            addressPoolRetries.reset();
        } catch (KubernetesClientException e) {
            return retry(addressPoolRetries, e);
        }
        found.stream().filter(pool -> !addressPools.contains(pool)).forEach(report::addressPoolFound);
        addressPools = found;
        if (found.stream().anyMatch(LeftoverPool::isInUse)) {
            return ADDRESS_POOL_INTERVAL;
        }
        startAllocating();
        return IDLE_INTERVAL;
    }

    private Duration podListFailed(KubernetesClientException failed) {
        if (Failure.of(failed) != Failure.FORBIDDEN) {
            if (isAllocating()) {
                // The API server is unreachable, which other parts of the controller already log.
                return IDLE_INTERVAL;
            }
            if (waiting || ++failures < MAX_ATTEMPTS) {
                return retry(podRetries, failed);
            }
        }
        waiting = false;
        report.podListFailed(failed);
        return allocateUnlessAddressPoolInUse();
    }

    private Duration retry(RetryLog log, KubernetesClientException e) {
        if (!term.isOver()) {
            log.warn(Causes.line(e));
        }
        return RETRY_INTERVAL;
    }

    private synchronized boolean isAllocating() {
        return allocating;
    }

    private synchronized void startAllocating() {
        if (!allocating && !ended) {
            allocating = true;
            delegate.onTermStarted(term, lastWrite);
        }
    }

    private synchronized void stopAllocating() {
        if (allocating) {
            allocating = false;
            delegate.onTermEnded(term);
        }
    }
}
