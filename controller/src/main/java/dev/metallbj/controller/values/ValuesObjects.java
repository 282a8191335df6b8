package dev.metallbj.controller.values;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.controller.service.TermListener;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.kubernetes.Informers;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.kubernetes.ObjectRef;
import dev.metallbj.runtime.kubernetes.Selection;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps pools and advertisements in sync with the chart's ConfigMap. A dedicated thread reconciles when the ConfigMap
 * changes or a term begins, and retries while an object is rejected. The leader applies and prunes; a standby only
 * checks that the objects exist. A missing or invalid ConfigMap changes nothing, so pools outlive an installation.
 *
 * <p>The controller becomes ready only when all objects exist, so a user who waits for the installation finds them.
 */
public final class ValuesObjects implements TermListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ValuesObjects.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(20));

    private final String namespace;
    private final String name;
    private final ValuesApplier applier;
    private final EventRecorder events;
    private final Health.Condition ready;
    private final Informers watch;
    private final ObjectCache<ConfigMap> source;
    private final Semaphore changes = new Semaphore(0);
    private final Thread thread;
    private volatile Optional<Term> term = Optional.empty();
    private volatile boolean closed;
    // The remaining fields belong to the dedicated thread.
    private String lastWarning = "";
    private boolean established;

    /**
     * Creates an instance that does nothing until {@link #start} is called.
     *
     * @param client remains owned by the caller
     * @param namespace the controller's namespace
     * @param name the ConfigMap's name
     * @param ready the readiness condition, which is met once the objects exist
     */
    public ValuesObjects(
            KubernetesClient client, String namespace, String name, EventRecorder events, Health.Condition ready) {
        this.namespace = namespace;
        this.name = name;
        this.applier = new ValuesApplier(client, new ObjectsApi(namespace));
        this.events = events;
        this.ready = ready;
        this.watch = new Informers(client);
        this.source = watch.add(Selection.one(namespace, name, ConfigMap.class), change -> changes.release());
        this.thread = Thread.ofPlatform().daemon().name("values-objects").unstarted(this::run);
    }

    /** Starts the watch and returns immediately. */
    public void start() {
        // A missing ConfigMap causes no watch event, so also reconcile after the initial list.
        watch.start(changes::release);
        thread.start();
    }

    @Override
    public void begun(Term begun) {
        term = Optional.of(begun);
        changes.release();
    }

    @Override
    public void counted(SortedMap<String, PoolCounters> pools) {
        // Pool usage does not affect the desired objects.
    }

    @Override
    public void ended() {
        term = Optional.empty();
    }

    /** Stops without waiting. The objects remain in the cluster. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        watch.close();
    }

    private void run() {
        int failures = 0;
        try {
            while (!closed) {
                changes.drainPermits();
                failures = reconcileOnce() ? 0 : failures + 1;
                if (failures == 0) {
                    changes.acquire();
                } else {
                    Duration pause =
                            BACKOFF.delay(failures, ThreadLocalRandom.current().nextDouble());
                    if (changes.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                        failures = 0;
                    }
                }
            }
        } catch (InterruptedException e) {
            LOG.atDebug().log("the objects of the values are no longer kept");
        }
    }

    /** Returns false if the reconciliation must be retried. */
    private boolean reconcileOnce() {
        if (!source.synced()) {
            return true;
        }
        try {
            ConfigMap map = source.get(namespace + "/" + name)
                    .orElseThrow(() -> new ValuesDocument.InvalidDocumentException(
                            "it does not exist: create it (the chart does), or remove --objects-configmap"));
            List<DesiredObject> desired = ValuesDocument.read(requireNonNullElse(map.getData(), Map.of()), namespace);
            Optional<Term> leading = term;
            return leading.isPresent() ? lead(leading.get(), desired, map) : standBy(desired);
        } catch (ValuesDocument.InvalidDocumentException e) {
            warnOnce("ConfigMap " + name + ": " + e.getMessage());
            // Only a change to the ConfigMap can help, and that triggers a reconciliation.
            return true;
        } catch (KubernetesClientException e) {
            warnOnce(Causes.line(e));
            return false;
        }
    }

    private boolean lead(Term leading, List<DesiredObject> desired, ConfigMap map) {
        List<ValuesApplier.Rejection> rejections = new ArrayList<>();
        boolean sent = applier.reconcile(leading, desired, rejections);
        if (!rejections.isEmpty()) {
            String text = String.join(
                    "; ", rejections.stream().map(ValuesApplier.Rejection::text).toList());
            if (!text.equals(lastWarning)) {
                events.record(
                        ObjectRef.of(map),
                        EventRecorder.Type.WARNING,
                        "ValuesRefused",
                        "Pools or advertisements in the chart values were rejected: " + text);
            }
            warnOnce(text);
            return false;
        }
        if (sent) {
            established();
        }
        // If the term has ended, the next one triggers a reconciliation.
        return true;
    }

    private boolean standBy(List<DesiredObject> desired) {
        if (established) {
            return true;
        }
        if (applier.exist(desired)) {
            established();
            return true;
        }
        ready.fails("the leader has not applied the objects of ConfigMap " + name + " yet");
        return false;
    }

    private void established() {
        established = true;
        lastWarning = "";
        ready.holds();
    }

    /** Logs each cause once. A ready controller stays ready, because its previous objects still work. */
    private void warnOnce(String cause) {
        if (closed || cause.equals(lastWarning)) {
            return;
        }
        lastWarning = cause;
        if (!established) {
            ready.fails(cause);
        }
        LOG.atWarn()
                .addKeyValue("event", "waiting")
                .addKeyValue("configMap", namespace + "/" + name)
                .addKeyValue("cause", cause)
                .log("cannot apply all pools and advertisements from the chart values, trying again");
    }
}
