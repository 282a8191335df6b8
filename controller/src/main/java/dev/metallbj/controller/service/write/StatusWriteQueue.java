package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.thread.Scheduler;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.log.LogEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends changes to the API server, a few at a time, and never two for one Service. Changes of only the stored
 * state go last. A failed change is planned again with backoff, while the allocator keeps its IPs reserved. Owned by
 * the reconciler thread; only the requests run on other threads.
 */
public final class StatusWriteQueue {

    /** The usual limit for concurrent requests. More would not speed up the API server, and each one needs a thread. */
    public static final int MAX_IN_FLIGHT = 8;

    /** The limit for a namespace without a request in flight, because another one's admission webhook may hang. */
    public static final int MAX_IN_FLIGHT_WITH_RESERVE = 12;

    /** The limit for writes of only the stored state. It is lower, so that IP assignments never wait for them. */
    static final int MAX_STATE_WRITES_IN_FLIGHT = 2;

    /** At the longest backoff this is at most 30 minutes, so a new Event is emitted before the last one expires. */
    private static final int REJECTIONS_PER_EVENT = 60;

    private static final Logger LOG = LoggerFactory.getLogger(StatusWriteQueue.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(30));

    /**
     * The backoff while the API server is unreachable. It is short because IPs wait for it, and only a few
     * requests retry.
     */
    private static final Backoff UNREACHABLE_BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

    /** Receives the results of writes on the reconciler thread. */
    public interface Owner {
        /** Called when the change has been written. */
        void written(StatusChange change, StatusWriter.Outcome.Written response);

        /** The change was rejected or timed out. Called for the first failure, and now and then while they continue. */
        void rejected(StatusChange change, String cause);

        /** The request got no response, so the change may have been written. */
        void unconfirmed(StatusChange change);

        /** The Service must be reconciled again, because it changed during a write or a retry is due. */
        void reconcileAgain(ServiceKey service);
    }

    private final Scheduler thread;
    private final Executor requests;
    private final StatusWriter writer;
    private final Owner owner;
    private final DoubleSupplier random;

    private final NamespaceQueues queued = new NamespaceQueues();
    private final NamespaceQueues queuedState = new NamespaceQueues();
    private final Map<ServiceKey, StatusChange> inFlight = new HashMap<>();
    private final Set<ServiceKey> toReconcile = new HashSet<>();
    // The Services that were deleted while a request was in flight, whose results are ignored.
    private final Set<ServiceKey> forgotten = new HashSet<>();
    // The changes whose requests failed. They may have been applied anyway.
    private final Map<ServiceKey, StatusChange> failed = new HashMap<>();
    // The changes that add IPs and got no response. Only a successful write or a later revision ends the doubt.
    private final Map<ServiceKey, SequencedSet<StatusChange>> unconfirmed = new HashMap<>();
    // The failed changes whose backoff has not ended yet.
    private final Map<ServiceKey, StatusChange> inBackoff = new HashMap<>();
    private final Map<ServiceKey, Integer> failures = new HashMap<>();
    private final Map<ServiceKey, Integer> rejections = new HashMap<>();
    private int unreachableCount;
    private boolean paused;
    private boolean closed;

    /**
     * Creates an empty queue.
     *
     * @param requests runs the blocking requests, at least {@link #MAX_IN_FLIGHT_WITH_RESERVE} at a time
     * @param random a number from 0 (inclusive) to 1 (exclusive), for the jitter of retries
     */
    public StatusWriteQueue(
            Scheduler thread, Executor requests, StatusWriter writer, Owner owner, DoubleSupplier random) {
        this.thread = thread;
        this.requests = requests;
        this.writer = writer;
        this.owner = owner;
        this.random = random;
    }

    /**
     * Returns whether a write of this Service is in flight. If so, {@link Owner#reconcileAgain} follows when it ends.
     */
    public boolean postponed(ServiceKey service) {
        if (!inFlight.containsKey(service)) {
            return false;
        }
        toReconcile.add(service);
        return true;
    }

    /** Returns whether a change of this Service's IPs or its Assigned condition waits to be sent. */
    public boolean isQueued(ServiceKey service) {
        return queued.contains(service);
    }

    /** Returns the IPs of the writes that may have replaced this revision of the Service. */
    public List<String> sentIps(ServiceView service) {
        return Stream.concat(Stream.ofNullable(inFlight.get(service.key())), unconfirmed(service).stream())
                .filter(change -> change.isBasedOn(service))
                .flatMap(change -> change.write().ingress().stream())
                .toList();
    }

    /**
     * Sends the latest change again that may have added IPs to this revision of the Service. The response settles whether
     * the Service has them, which a new plan without a write would leave open. A change that also removes an IP is not
     * repeated once it was withdrawn, because the reason for the removal has ended.
     *
     * @param isAllowed whether the Service may still get these IPs
     * @return whether there is such a change
     */
    public boolean repeatUnconfirmed(ServiceView service, Predicate<List<String>> isAllowed) {
        StatusChange last = failed.get(service.key());
        Optional<StatusChange> change = unconfirmed(service).reversed().stream()
                .filter(sent ->
                        sent.write().ingress().containsAll(sent.before()) || last != null && last.isSameRequestAs(sent))
                .filter(sent -> isAllowed.test(sent.write().ingress()))
                .findFirst();
        change.ifPresent(this::submit);
        return change.isPresent();
    }

    private SequencedSet<StatusChange> unconfirmed(ServiceView service) {
        SequencedSet<StatusChange> changes = unconfirmed.computeIfPresent(service.key(), (_, sent) -> {
            sent.removeIf(change -> !change.isBasedOn(service));
            return sent.isEmpty() ? null : sent;
        });
        return changes == null ? Collections.emptyNavigableSet() : changes;
    }

    /** Withdraws a change that has not been sent, or whose outcome is unknown. */
    public Optional<StatusChange> withdraw(ServiceKey service) {
        Optional<StatusChange> waiting = queued.remove(service);
        Optional<StatusChange> home = queuedState.remove(service);
        StatusChange unknown = failed.remove(service);
        return waiting.or(() -> home).or(() -> Optional.ofNullable(unknown));
    }

    /**
     * Queues the change, unless it repeats a request whose backoff has not ended. Without that exception, Services whose
     * failed writes wake each other would retry without a pause. No other change of this Service may be queued or in
     * flight.
     */
    public void submit(StatusChange change) {
        StatusChange last = inBackoff.get(change.service());
        if (last != null && last.isSameRequestAs(change)) {
            failed.put(change.service(), change);
            return;
        }
        inBackoff.remove(change.service());
        (change.changesOnlyState() ? queuedState : queued).add(change);
        send();
    }

    /** Drops all queued writes and retries of a deleted Service. */
    public void forget(ServiceKey service) {
        queued.remove(service);
        queuedState.remove(service);
        failed.remove(service);
        unconfirmed.remove(service);
        inBackoff.remove(service);
        failures.remove(service);
        rejections.remove(service);
        toReconcile.remove(service);
        if (inFlight.containsKey(service)) {
            forgotten.add(service);
        }
    }

    /** Stops new writes and retries. Requests in flight run to their end. */
    public void close() {
        closed = true;
        queued.clear();
        queuedState.clear();
        failed.clear();
        failures.clear();
    }

    /** Returns whether a write that adds an IP has got no response, so that it may still be stored. */
    public boolean hasUnconfirmed() {
        return !unconfirmed.isEmpty();
    }

    public boolean isClosed() {
        return closed;
    }

    private void send() {
        while (!paused && !closed && inFlight.size() < MAX_IN_FLIGHT_WITH_RESERVE) {
            Optional<StatusChange> next = poll(queued, MAX_IN_FLIGHT).or(this::pollState);
            if (next.isEmpty()) {
                return;
            }
            StatusChange change = next.get();
            inFlight.put(change.service(), change);
            requests.execute(() -> {
                StatusWriter.Outcome outcome = attempt(change);
                thread.execute(() -> onFinished(change, outcome));
            });
        }
    }

    /** Writes of only the stored state get a reserve of one request. */
    private Optional<StatusChange> pollState() {
        long sent = inFlight.values().stream()
                .filter(StatusChange::changesOnlyState)
                .count();
        return sent > MAX_STATE_WRITES_IN_FLIGHT ? Optional.empty() : poll(queuedState, MAX_STATE_WRITES_IN_FLIGHT);
    }

    /** @param maxInFlight the number of requests of any kind from which only a namespace without one may send */
    private Optional<StatusChange> poll(NamespaceQueues changes, int maxInFlight) {
        return changes.poll(namespace -> inFlight.size() < maxInFlight
                || inFlight.keySet().stream()
                        .noneMatch(service -> service.namespace().equals(namespace)));
    }

    private StatusWriter.Outcome attempt(StatusChange change) {
        try {
            return writer.write(change);
        } catch (RuntimeException e) {
            return new StatusWriter.Outcome.Unreachable(e.toString());
        }
    }

    private void onFinished(StatusChange change, StatusWriter.Outcome outcome) {
        ServiceKey service = change.service();
        inFlight.remove(service);
        if (!forgotten.remove(service)) {
            handleOutcome(change, outcome);
        }
        if (toReconcile.remove(service)) {
            owner.reconcileAgain(service);
        }
        send();
    }

    private void handleOutcome(StatusChange change, StatusWriter.Outcome outcome) {
        switch (outcome) {
            case StatusWriter.Outcome.Written written -> {
                unreachableCount = 0;
                failed.remove(change.service());
                unconfirmed.remove(change.service());
                failures.remove(change.service());
                rejections.remove(change.service());
                owner.written(change, written);
            }
            case StatusWriter.Outcome.Outdated _ -> onConflict(change);
            case StatusWriter.Outcome.Rejected refused -> onRejected(change, refused.cause());
            case StatusWriter.Outcome.TimedOut timeout -> {
                markUnconfirmed(change);
                onRejected(change, timeout.cause());
            }
            case StatusWriter.Outcome.NotLeading _ -> close();
            case StatusWriter.Outcome.Unreachable failure -> onUnreachable(change, failure.cause());
        }
    }

    /**
     * Waits for the watch event, which normally comes before the retry. Reading the Service instead would compare it with
     * older revisions of the Services that share its IPs.
     */
    private void onConflict(StatusChange change) {
        ServiceKey service = change.service();
        unreachableCount = 0;
        failed.put(service, change);
        retryAfter(BACKOFF.delay(failures.merge(service, 1, Integer::sum), random.getAsDouble()), change);
    }

    private void onRejected(StatusChange change, String cause) {
        ServiceKey service = change.service();
        unreachableCount = 0;
        failed.put(service, change);
        int count = failures.merge(service, 1, Integer::sum);
        Duration delay = BACKOFF.delay(count, random.getAsDouble());
        LOG.atWarn()
                .addKeyValue("event", LogEvent.WRITE_FAILED)
                .addKeyValue("service", service.toString())
                .addKeyValue("retryInMs", delay.toMillis())
                .addKeyValue("cause", cause)
                .log("the status update of a Service failed, trying again");
        if (rejections.merge(service, 1, Integer::sum) % REJECTIONS_PER_EVENT == 1) {
            owner.rejected(change, cause);
        }
        retryAfter(delay, change);
    }

    private void retryAfter(Duration delay, StatusChange change) {
        ServiceKey service = change.service();
        inBackoff.put(service, change);
        thread.after(delay, () -> {
            if (inBackoff.remove(service, change) && failed.containsKey(service)) {
                owner.reconcileAgain(service);
            }
        });
    }

    private void markUnconfirmed(StatusChange change) {
        owner.unconfirmed(change);
        if (!change.before().containsAll(change.write().ingress())) {
            unconfirmed
                    .computeIfAbsent(change.service(), _ -> new LinkedHashSet<>())
                    .add(change);
        }
    }

    /** Pauses all writes, because they would fail in the same way. */
    private void onUnreachable(StatusChange change, String cause) {
        markUnconfirmed(change);
        failed.put(change.service(), change);
        toReconcile.add(change.service());
        if (paused) {
            return;
        }
        paused = true;
        Duration delay = UNREACHABLE_BACKOFF.delay(++unreachableCount, random.getAsDouble());
        if (unreachableCount == 1) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.WRITE_FAILED)
                    .addKeyValue("service", change.service().toString())
                    .addKeyValue("cause", cause)
                    .log("cannot write to the API server, trying again");
        }
        thread.after(delay, () -> {
            paused = false;
            send();
        });
    }
}
