package dev.metallbj.controller;

import dev.metallbj.controller.operator.Operators;
import dev.metallbj.controller.service.ServiceReconciler;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.informer.TrimmedStore;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the JOSDK operator for Services on the reconciler thread. */
final class ServiceOperator implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceOperator.class);

    /** No IP may be assigned before the caches are synced, however long the API server is unreachable. */
    private static final Duration SYNC_TIMEOUT = Duration.ofDays(365);

    private static final Duration STOP_TIMEOUT = Duration.ofMillis(600);

    private final KubernetesClient client;
    private final ReconcilerThread thread;
    private final StartupDiagnostics diagnostics;
    private final Operator operator;

    ServiceOperator(
            KubernetesClient client,
            ReconcilerThread thread,
            ServiceReconciler reconciler,
            StartupDiagnostics diagnostics) {
        this.client = client;
        this.thread = thread;
        this.diagnostics = diagnostics;
        this.operator = Operators.create(client, thread.service(), SYNC_TIMEOUT);
        Listings.of(client).subscribe("/api/v1/services", Listings.PAGE, reconciler.listings());
        operator.register(
                reconciler,
                options -> options.withName("services")
                        // Changes to labels, annotations and the status matter too, and do not raise the generation.
                        .withGenerationAware(false)
                        .withRetry(null)
                        .withReconciliationMaxInterval(null)
                        .withRateLimiter(Operators.NO_RATE_LIMIT)
                        .withItemStore(new TrimmedStore<>(Service::keepForAssigning))
                        .withInformerListLimit(Listings.PAGE));
    }

    /**
     * Starts the watches and returns immediately.
     *
     * @param synced is called once, on another thread, when all caches are synced
     */
    void start(Runnable synced) {
        diagnostics.start();
        // JOSDK's start blocks until the caches are synced, and logs a warning if it is interrupted.
        Thread.ofPlatform().daemon().name("operator-start").start(() -> {
            try {
                operator.start();
                diagnostics.stop();
                synced.run();
            } catch (OperatorException e) {
                // This is expected if the controller shuts down before the API server is reachable.
                LOG.atDebug().setCause(e).log("the operator did not start");
            }
        });
    }

    /**
     * Stops the watches and the reconciler thread, and closes the client. Stopping a watch waits for its current
     * callback, so this method gives up after {@link #STOP_TIMEOUT} to let the process exit in time.
     */
    @Override
    public void close() {
        Thread stopping = Thread.ofPlatform().daemon().name("operator-stop").start(() -> {
            operator.stop();
            client.close();
        });
        try {
            if (!stopping.join(STOP_TIMEOUT)) {
                LOG.atWarn().addKeyValue("waitedMs", STOP_TIMEOUT.toMillis()).log("the watches did not stop in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.close();
    }
}
