package dev.metallbj.controller.leader;

import dev.metallbj.controller.leader.state.LeaseMachine;
import dev.metallbj.controller.leader.state.LeaseRecord;
import dev.metallbj.controller.leader.state.LeaseSettings;
import dev.metallbj.controller.leader.state.ObservedLease;
import dev.metallbj.controller.leader.state.Step;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.model.Lease;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs leader election: carries out the steps of {@link LeaseMachine} and notifies a listener when a term begins or
 * ends.
 *
 * <p>One thread owns the state machine and never waits for the API server. A second thread sends the requests, one at a
 * time. A standby watches the Lease, so that it notices a release within milliseconds, and reads it after a retry
 * period without a watch event. The leader needs no watch, because its next renewal fails if another replica has
 * written the Lease.
 */
public final class Leadership {

    /** The name of the Lease in the controller's namespace. */
    public static final String LEASE_NAME = "metallb-controller";

    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    /** The loop runs at least this often. The liveness probe allows 60 s. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /**
     * Identifies the Lease and this replica.
     *
     * @param namespace the controller's namespace
     * @param name the Lease's name
     * @param identity the Pod's name, so that a restarted container does not wait for its own Lease to expire
     */
    public record LeaseNames(String namespace, String name, String identity) {}

    /** Receives the start and end of each term, on the leadership thread. Must not block. */
    public interface Listener {
        /**
         * Called when this replica becomes the leader.
         *
         * @param lastWrite a resourceVersion that the caches must reach before the leader allocates IPs, if known
         */
        void onTermStarted(Term term, Optional<String> lastWrite);

        /** Called when this replica is no longer the leader. The term already rejects writes. */
        void onTermEnded(Term term);
    }

    private final LeaseNames names;
    private final LeaseSettings settings;
    private final Listener listener;
    private final Health health;
    private final LeaseApi api;
    private final LeaseClock clock = new LeaseClock(Clock.systemUTC());
    private final KubernetesClient client;
    private final LeaseMachine machine;
    private final LinkedBlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final ExecutorService requests = WorkThreads.lasting("lease-request");
    private final Thread thread;
    private final RetryLog retryLog;

    private volatile Optional<Term> term = Optional.empty();
    private volatile boolean closed;
    private volatile boolean awaitsExpiry;
    private volatile Optional<Informers> watch = Optional.empty();
    // The remaining fields belong to the loop's thread. The latest term is kept after it ends, for its last write.
    private Optional<Term> latest = Optional.empty();
    private int termNumber;
    private Optional<String> observedLeader = Optional.empty();
    private boolean wasHeld;
    private boolean closing;
    private boolean releasing;

    /** Creates an instance that does nothing until {@link #start} is called. */
    public Leadership(
            KubernetesClient client, LeaseNames names, LeaseSettings settings, Listener listener, Health health) {
        this.names = names;
        this.settings = settings;
        this.listener = listener;
        this.health = health;
        this.api = new LeaseApi(new BoundedRequests(client, settings.requestLimit()), names.namespace(), names.name());
        this.client = client;
        this.retryLog = new RetryLog(
                LOG,
                "lease",
                names.namespace() + "/" + names.name(),
                "cannot read or write the Lease for leader election, trying again");
        this.machine = new LeaseMachine(names.identity(), settings, System.nanoTime());
        this.thread = Thread.ofPlatform().daemon().name("leadership").unstarted(this::run);
    }

    /** Starts to compete for the Lease and returns immediately. Call it once the caches are synced. */
    public synchronized void start() {
        if (closed) {
            return;
        }
        thread.start();
    }

    private void watch() {
        Informers informers = new Informers(client);
        informers.add(
                Selection.one(names.namespace(), names.name(), Lease.class),
                change -> inbox.add(() -> noticed(change)));
        informers.start();
        watch = Optional.of(informers);
    }

    private void stopWatch() {
        watch.ifPresent(Informers::close);
        watch = Optional.empty();
    }

    /** Returns whether the leader has stopped renewing the Lease, which has not expired yet. Thread-safe. */
    public boolean awaitsExpiry() {
        return awaitsExpiry;
    }

    /** Revokes the write permit now and ends the term soon after, without releasing the Lease. Thread-safe. */
    public void stepDown() {
        term.ifPresent(Term::end);
        inbox.add(machine::stepDown);
    }

    /**
     * Steps down and stops the threads.
     *
     * @param release whether to release the Lease so that another replica takes over immediately. Pass false if a write
     *     may still be in flight, because the Lease must then expire.
     * @param limit how long to wait for the shutdown
     */
    public void close(boolean release, Duration limit) throws InterruptedException {
        stepDown();
        synchronized (this) {
            closed = true;
        }
        inbox.add(() -> {
            closing = true;
            releasing = release;
        });
        if (thread.getState() != Thread.State.NEW) {
            thread.join(limit);
        }
        requests.shutdownNow();
        thread.interrupt();
        stopWatch();
    }

    private void run() {
        Health.Loop loop = health.loop("leadership");
        try {
            while (!closing || releasing && machine.isRequestInFlight()) {
                loop.heartbeat();
                runOnce();
            }
        } catch (InterruptedException e) {
            return;
        }
        if (releasing) {
            try {
                release();
            } catch (KubernetesClientException e) {
                retryLog.warn(Causes.line(e));
            }
        }
    }

    private void runOnce() throws InterruptedException {
        Step step = machine.next(System.nanoTime());
        publishState();
        switch (step) {
            case Step.Read _ ->
                request(() -> {
                    Optional<ObservedLease> lease = api.read();
                    return () -> {
                        retryLog.reset();
                        machine.read(lease, System.nanoTime());
                    };
                });
            case Step.Write write -> {
                // A Lease that was deleted was not released by its holder.
                wasHeld = write.before()
                        .map(lease -> !lease.record().holder().isEmpty())
                        .orElse(machine.hasSeenHolder());
                LeaseRecord record = LeaseRecord.taken(
                        write.before().map(ObservedLease::record), names.identity(), settings, clock.next());
                Optional<String> lastWrite = latest.flatMap(Term::lastWrite);
                request(() -> {
                    ObservedLease lease = api.write(write.before(), record, lastWrite);
                    return () -> {
                        retryLog.reset();
                        machine.written(lease, System.nanoTime());
                    };
                });
            }
            case Step.Wait wait -> {
                Runnable task = inbox.poll(Math.min(wait.nanos(), HEARTBEAT_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
                if (task != null) {
                    task.run();
                }
            }
        }
    }

    /** Runs an attempt on the request thread. The attempt returns the action that applies its response. */
    private void request(Callable<Runnable> attempt) {
        try {
            requests.execute(() -> inbox.add(outcome(attempt)));
        } catch (RejectedExecutionException e) {
            machine.failed(System.nanoTime());
        }
    }

    private Runnable outcome(Callable<Runnable> attempt) {
        try {
            return attempt.call();
        } catch (KubernetesClientException e) {
            return () -> failed(e);
        } catch (Exception e) {
            return () -> {
                retryLog.warn(e.toString());
                machine.failed(System.nanoTime());
            };
        }
    }

    private void failed(KubernetesClientException failed) {
        int code = failed.getCode();
        // A 404 response to a create means that the namespace is missing, not the Lease.
        boolean gone = code == HttpURLConnection.HTTP_NOT_FOUND && machine.leaseExists();
        if (code == HttpURLConnection.HTTP_CONFLICT || gone) {
            machine.conflict(System.nanoTime());
            return;
        }
        retryLog.warn(Causes.line(failed));
        machine.failed(System.nanoTime());
    }

    private void noticed(Change<Lease> change) {
        ObservedLease seen = LeaseApi.toObserved(change.object());
        if (change.kind() == Change.Kind.DELETED) {
            machine.vanished(seen.resourceVersion(), System.nanoTime());
        } else {
            machine.noticed(seen, System.nanoTime());
        }
    }

    /** Logs changes of leadership, notifies the listener, and starts or stops the watch. */
    private void publishState() {
        if (term.isPresent() && (!machine.leads() || machine.term() != termNumber)) {
            lose(term.get());
        }
        if (machine.leads()) {
            if (term.isPresent()) {
                term.get().renewed(machine.renewed());
            } else {
                acquire();
            }
        }
        awaitsExpiry = machine.awaitsExpiry(System.nanoTime());
        Optional<String> other = machine.otherHolder();
        if (other.isEmpty()) {
            stopWatch();
        } else if (watch.isEmpty() && !closed) {
            watch();
        }
        if (!other.equals(observedLeader)) {
            observedLeader = other;
            other.ifPresent(holder -> LOG.atInfo()
                    .addKeyValue("event", LogEvent.STANDBY)
                    .addKeyValue("leader", holder)
                    .addKeyValue("identity", names.identity())
                    .log("another controller is the leader, standing by"));
        }
    }

    private void acquire() {
        termNumber = machine.term();
        Term begun = new Term(client, settings.renewDeadline(), System::nanoTime, machine.renewed());
        if (wasHeld) {
            begun.tookUnreleasedLease();
        }
        term = Optional.of(begun);
        latest = term;
        LOG.atInfo()
                .addKeyValue("event", LogEvent.LEADER_ACQUIRED)
                .addKeyValue("leader", names.identity())
                .addKeyValue("previous", observedLeader.orElse(""))
                .log("this controller is now the leader");
        listener.onTermStarted(begun, machine.lastWrite());
    }

    private void lose(Term ended) {
        ended.end();
        term = Optional.empty();
        LOG.atInfo()
                .addKeyValue("event", LogEvent.LEADER_LOST)
                .addKeyValue("identity", names.identity())
                .addKeyValue("leader", machine.otherHolder().orElse(""))
                .log("this controller is no longer the leader");
        listener.onTermEnded(ended);
    }

    /** Releases the Lease. If this throws {@link KubernetesClientException}, the Lease expires instead. */
    private void release() {
        for (int attempt = 1; attempt <= 2 && machine.ours().isPresent(); attempt++) {
            ObservedLease ours = machine.ours().get();
            LeaseRecord released = ours.record().released(clock.next());
            try {
                api.write(Optional.of(ours), released, latest.flatMap(Term::lastWrite));
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
            // A renewal that timed out may have succeeded anyway.
            machine.read(api.read(), System.nanoTime());
        }
    }
}
