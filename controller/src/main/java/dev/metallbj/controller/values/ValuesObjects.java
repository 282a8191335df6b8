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
 * Keeps the objects of the values as the ConfigMap has them. Its own thread looks whenever the ConfigMap has changed and when a term of leadership
 * begins, and tries again while something is refused. The controller that leads applies and prunes; a standby looks whether the objects exist.
 * Without a ConfigMap, and with one that cannot be read, everything stays as it is: pools outlive an installation.
 *
 * <p>Ready once all of them have been applied, or seen: who waits for the installation finds them.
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
    // From here on: the thread's only.
    private String lastWarning = "";
    private boolean established;

    /**
     * {@link #start} begins.
     *
     * @param client is not closed here
     * @param namespace the operator's
     * @param name of the ConfigMap
     * @param ready reports when the objects are there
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

    /** Begins to watch; returns at once. */
    public void start() {
        // Once more when it has been read: then a ConfigMap that is missing is known to be missing.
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
        // Says nothing about what the values ask for.
    }

    @Override
    public void ended() {
        term = Optional.empty();
    }

    /** Stops watching and waits for nothing; the objects stay. */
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

    /** @return whether there is nothing to do before the next change */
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
            // Only its change can help, and that wakes.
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
        // A term that has ended meanwhile: the next one wakes.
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

    /** Once for each cause. Does not make a controller unready that was ready: it still serves what it served. */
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
