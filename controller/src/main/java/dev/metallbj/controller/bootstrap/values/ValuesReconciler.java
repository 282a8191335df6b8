package dev.metallbj.controller.bootstrap.values;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.controller.leader.Leadership;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.NamedObjectReconciler;
import dev.metallbj.controller.operator.RetryException;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps pools and advertisements in sync with the chart's ConfigMap. It reconciles when the ConfigMap changes or a term
 * begins, and retries while an object is rejected. The leader applies and prunes. A missing or invalid ConfigMap
 * changes nothing, so pools outlive an installation.
 *
 * <p>The controller becomes ready only when all objects exist, so a user who waits for the installation finds them.
 * Until then, a standby creates the missing objects itself: in a rolling update, the leader is the old Pod, which may
 * not watch the ConfigMap and is terminated only after the new Pod is ready.
 */
public final class ValuesReconciler extends NamedObjectReconciler<ConfigMap> implements Leadership.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ValuesReconciler.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(20));

    private final String namespace;
    private final String name;
    private final ValuesApplier applier;
    private final EventRecorder events;
    private final Health.Condition ready;
    private final RetryLog retryLog;
    private volatile Optional<Term> term = Optional.empty();
    private boolean isReady;

    /**
     * Creates an instance that does nothing until {@link #start} is called.
     *
     * @param client remains owned by the caller
     * @param namespace the controller's namespace
     * @param name the ConfigMap's name
     * @param ready the readiness condition, which is met once the objects exist
     */
    public ValuesReconciler(
            KubernetesClient client, String namespace, String name, EventRecorder events, Health.Condition ready) {
        super("values-objects", client, new ConfigMap(), new ResourceID(name, namespace), BACKOFF);
        this.namespace = namespace;
        this.name = name;
        this.applier = new ValuesApplier(client, new ObjectsApi(namespace));
        this.events = events;
        this.ready = ready;
        this.retryLog = new RetryLog(
                LOG,
                "configMap",
                namespace + "/" + name,
                "cannot apply all pools and advertisements from the chart values, trying again");
    }

    @Override
    public void onTermStarted(Term begun, Optional<String> lastWrite) {
        term = Optional.of(begun);
        trigger();
    }

    @Override
    public void onTermEnded(Term ended) {
        term = Optional.empty();
    }

    @Override
    public UpdateControl<ConfigMap> reconcile(ConfigMap cached, Context<ConfigMap> context) throws RetryException {
        try {
            ConfigMap map = isPlaceholder(cached) ? read(context.getClient()) : cached;
            List<DesiredObject> desired = ValuesDocument.read(requireNonNullElse(map.getData(), Map.of()), namespace);
            apply(desired, map);
        } catch (ValuesDocument.InvalidDocumentException e) {
            // No retry is needed. Only a change to the ConfigMap can help, and that triggers a reconciliation.
            warn("ConfigMap " + name + ": " + e.getMessage());
        }
        return UpdateControl.noUpdate();
    }

    @Override
    protected void reportFailure(Exception e) {
        // The code that throws a RetryException has already reported it.
        if (!(e instanceof RetryException)) {
            warn(Causes.line(e));
        }
    }

    /** Lists the ConfigMap by name, because the role does not allow {@code get}. */
    private ConfigMap read(KubernetesClient client) throws ValuesDocument.InvalidDocumentException {
        return client.configMaps().inNamespace(namespace).withField("metadata.name", name).list().getItems().stream()
                .findFirst()
                .orElseThrow(() -> new ValuesDocument.InvalidDocumentException(
                        "it does not exist: create it (the chart does), or remove --objects-configmap"));
    }

    private void apply(List<DesiredObject> desired, ConfigMap map) throws RetryException {
        List<ValuesApplier.Rejection> rejections = new ArrayList<>();
        Optional<Term> leading = term;
        boolean sent = true;
        if (leading.isPresent()) {
            sent = applier.reconcile(leading.get(), desired, rejections);
        } else if (!isReady) {
            applier.createMissing(desired, rejections);
        }
        if (!rejections.isEmpty()) {
            String text = rejections.stream().map(ValuesApplier.Rejection::text).collect(Collectors.joining("; "));
            if (warn(text)) {
                events.record(
                        ObjectRef.of(map),
                        EventRecorder.Type.WARNING,
                        EventReason.VALUES_REFUSED,
                        "Pools or advertisements in the chart values were rejected: " + text);
            }
            throw new RetryException(text);
        }
        // If the term has ended, the next one triggers a reconciliation.
        if (sent) {
            markReady();
        }
    }

    private void markReady() {
        isReady = true;
        retryLog.reset();
        ready.holds();
    }

    /** Returns whether the cause is new. A ready controller stays ready, because its previous objects still work. */
    private boolean warn(String cause) {
        if (!isReady) {
            ready.fails(cause);
        }
        return retryLog.warn(cause);
    }
}
