package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;

/**
 * Requests a reconciliation when an object from the chart values is deleted, or its spec or labels change. It backs off
 * while objects have to be restored repeatedly, because another tool may manage them too. Thread-safe.
 */
final class DriftWatch implements AutoCloseable {

    /** The longest delay is well below the 30 s for which Services keep the IPs of a deleted pool. */
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

    private static final Duration BACKOFF_RESET_INTERVAL = Duration.ofMinutes(1);

    private final Informers informers;
    private final BiConsumer<Duration, Runnable> timer;
    private final Runnable reconcile;
    private boolean isScheduled;
    private String valuesVersion = "";
    private int restores;
    private long lastWriteNanos;

    /**
     * Declares the watches.
     *
     * @param timer runs a task after a delay
     * @param reconcile must not block
     */
    DriftWatch(KubernetesClient client, String namespace, BiConsumer<Duration, Runnable> timer, Runnable reconcile) {
        this.informers = new Informers(client);
        this.timer = timer;
        this.reconcile = reconcile;
        String labelled = ValuesDocument.LABEL + "=true";
        informers.add(
                Selection.in(namespace, IPAddressPool.class).with(labelled), pool -> pool.setSpec(null), this::changed);
        informers.add(Selection.in(namespace, L2Advertisement.class).with(labelled), this::changed);
    }

    void start() {
        informers.start();
    }

    @Override
    public void close() {
        informers.close();
    }

    /** Records that objects are being written for the ConfigMap with this resourceVersion. */
    synchronized void recordWrite(String version) {
        restores = version.equals(valuesVersion) && !isQuiet() ? restores + 1 : 0;
        valuesVersion = version;
        lastWriteNanos = System.nanoTime();
    }

    private boolean isQuiet() {
        return System.nanoTime() - lastWriteNanos > BACKOFF_RESET_INTERVAL.toNanos();
    }

    private synchronized void changed(Change<? extends HasMetadata> change) {
        if (isScheduled || isStatusUpdate(change)) {
            return;
        }
        isScheduled = true;
        double random = ThreadLocalRandom.current().nextDouble();
        timer.accept(restores == 0 || isQuiet() ? Duration.ZERO : BACKOFF.delay(restores, random), this::fire);
    }

    private static boolean isStatusUpdate(Change<? extends HasMetadata> change) {
        if (change.kind() != Change.Kind.UPDATED || change.before().isEmpty()) {
            return false;
        }
        ObjectMeta before = change.before().get().getMetadata();
        ObjectMeta now = change.object().getMetadata();
        return Objects.equals(before.getUid(), now.getUid())
                && Objects.equals(before.getGeneration(), now.getGeneration())
                && Objects.equals(before.getLabels(), now.getLabels());
    }

    private void fire() {
        synchronized (this) {
            isScheduled = false;
        }
        reconcile.run();
    }
}
