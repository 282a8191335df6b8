package dev.metallbj.controller.bootstrap.values;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.leader.Leadership;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.NamedObjectReconciler;
import dev.metallbj.controller.operator.RetryException;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.report.WritePermission;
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
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps pools and advertisements in sync with the chart's ConfigMap. It reconciles when the ConfigMap or one of its
 * objects changes and when a term begins, and retries while an object is rejected. Every replica validates the values,
 * and the leader applies and prunes. A missing or invalid ConfigMap changes nothing, so pools outlive an installation.
 *
 * <p>The controller becomes ready when all objects exist, so a user who waits for the installation finds them. Until
 * then, a standby creates the missing objects itself: in a rolling update, the leader is the old Pod, which may not
 * watch the ConfigMap and is terminated only after the new Pod is ready. A rejected object blocks readiness only in a
 * new installation, so that neither a restart nor a migration depends on it.
 */
public final class ValuesReconciler extends NamedObjectReconciler<ConfigMap> implements Leadership.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ValuesReconciler.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(20));

    /** How long to wait before pools are deleted again for a change that had to be undone. */
    private static final Duration UNDONE_CHANGE_RETRY_INTERVAL = Duration.ofMinutes(5);

    private final String namespace;
    private final String name;
    private final BoundedRequests requests;
    private final ObjectsApi api;
    private final ValuesPlanner planner;
    private final DriftWatch drift;
    private final EventRecorder events;
    private final Health.Condition ready;
    private final Consumer<List<ConfigProblem>> problemListener;
    private final Consumer<List<Pool>> poolListener;
    private final RetryLog retryLog;
    private volatile Optional<Term> term = Optional.empty();
    private volatile String error = "";
    private volatile List<String> objects = List.of();
    private Readiness readiness = Readiness.STARTING;
    private Optional<UndoneChange> undone = Optional.empty();

    private enum Readiness {
        /** The objects have not been listed yet. */
        STARTING,
        /** No pool or advertisement existed at startup, so all entries must be accepted. */
        UNCONFIGURED,
        /** Pools or advertisements existed at startup, so one reconciliation is enough. */
        CONFIGURED,
        READY
    }

    private record UndoneChange(List<DesiredObject> desired, List<Rejection> rejections, long nanos) {
        boolean blocks(List<DesiredObject> now) {
            return desired.equals(now) && System.nanoTime() - nanos < UNDONE_CHANGE_RETRY_INTERVAL.toNanos();
        }
    }

    /**
     * Creates an instance that does nothing until {@link #start} is called.
     *
     * @param client remains owned by the caller
     * @param configMap the ConfigMap, which is in the controller's namespace
     * @param timer runs a task after a delay
     * @param ready the readiness condition, which is met once the objects exist
     * @param problemListener receives the rejected objects whenever they change, and must not block
     * @param poolListener receives the pools that the values define before any is written, and must not block
     */
    public ValuesReconciler(
            KubernetesClient client,
            ResourceID configMap,
            BiConsumer<Duration, Runnable> timer,
            EventRecorder events,
            Health.Condition ready,
            Consumer<List<ConfigProblem>> problemListener,
            Consumer<List<Pool>> poolListener) {
        super("values-objects", client, new ConfigMap(), configMap, BACKOFF);
        this.namespace = configMap.getNamespace().orElseThrow();
        this.name = configMap.getName();
        this.requests = new BoundedRequests(client, Term.WRITE_TIMEOUT);
        this.api = new ObjectsApi(namespace);
        this.planner = new ValuesPlanner(requests, api);
        this.drift = new DriftWatch(client, namespace, timer, this::trigger);
        this.events = events;
        this.ready = ready;
        this.problemListener = problemListener;
        this.poolListener = poolListener;
        this.retryLog = new RetryLog(
                LOG,
                "configMap",
                namespace + "/" + name,
                "cannot apply all pools and advertisements from the chart values, trying again");
    }

    /** Returns the rejected objects with their causes, or an empty string if there are none. Any thread. */
    public String error() {
        return error;
    }

    /** Returns the objects that are kept in sync with the values, such as {@code IPAddressPool lan}. Any thread. */
    public List<String> objects() {
        return objects;
    }

    @Override
    public void close() {
        drift.close();
        super.close();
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
            publishScope(ValuesScope.EMPTY);
            publish(List.of());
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
        List<StoredObject> stored = planner.list();
        if (readiness == Readiness.STARTING) {
            readiness = stored.isEmpty() ? Readiness.UNCONFIGURED : Readiness.CONFIGURED;
            drift.start(); // The list has shown that the CRDs are served.
        }
        publishScope(ValuesScope.of(desired, stored));
        ObjectsPlan plan = planner.plan(desired, stored);
        Optional<Term> leading = term;
        List<Rejection> rejections = new ArrayList<>(plan.rejections());
        if (leading.isPresent()) {
            if (plan.hasWrites()) {
                drift.recordWrite(map.getMetadata().getResourceVersion());
            }
            ValuesApplier applier = new ValuesApplier(api, leading.get(), stored);
            rejections.addAll(applier.add(plan.additions()));
            if (rejections.isEmpty()) {
                rejections.addAll(change(applier, plan, desired));
            }
            if (rejections.isEmpty()) {
                rejections.addAll(applier.prune(plan));
            }
        } else if (readiness != Readiness.READY) {
            rejections.addAll(createMissing(plan, stored));
        }
        publish(rejections);
        if (rejections.isEmpty() || readiness == Readiness.CONFIGURED) {
            readiness = Readiness.READY;
            ready.holds();
        }
        if (rejections.isEmpty()) {
            publishScope(ValuesScope.of(desired, List.of())); // The leader adopts every other object of these names.
            retryLog.reset();
            return;
        }
        if (warn(error)) {
            events.record(
                    ObjectRef.of(map),
                    EventRecorder.Type.WARNING,
                    EventReason.VALUES_REFUSED,
                    "Pools or advertisements in the chart values were rejected: " + error);
        }
        throw new RetryException(error);
    }

    private List<Rejection> change(ValuesApplier applier, ObjectsPlan plan, List<DesiredObject> desired)
            throws RetryException {
        if (!plan.displaced().isEmpty() && undone.isPresent() && undone.get().blocks(desired)) {
            return undone.get().rejections();
        }
        List<Rejection> rejections = applier.change(plan);
        undone = rejections.isEmpty()
                ? Optional.empty()
                : Optional.of(new UndoneChange(desired, rejections, System.nanoTime()));
        return rejections;
    }

    /** Needs no leadership, because the leader would send the same requests. */
    private List<Rejection> createMissing(ObjectsPlan plan, List<StoredObject> stored) throws RetryException {
        Set<ValuesObjectName> existing = stored.stream().map(StoredObject::name).collect(Collectors.toSet());
        List<DesiredObject> missing = plan.additions().stream()
                .filter(object -> !existing.contains(object.name()))
                .toList();
        WritePermission always = new WritePermission() {
            @Override
            public <T> Optional<T> write(Function<KubernetesClient, T> request) {
                return Optional.of(requests.send(request));
            }
        };
        return new ValuesApplier(api, always, stored).add(missing);
    }

    private void publishScope(ValuesScope scope) {
        objects = scope.objects();
        poolListener.accept(scope.pools());
    }

    private void publish(List<Rejection> rejections) {
        String text = rejections.stream().map(Rejection::toString).collect(Collectors.joining("; "));
        if (!text.equals(error)) {
            error = text;
            problemListener.accept(rejections.stream().map(Rejection::toProblem).toList());
        }
    }

    /** Returns whether the cause is new. A ready controller stays ready, because its previous objects still work. */
    private boolean warn(String cause) {
        if (readiness != Readiness.READY) {
            ready.fails(cause);
        }
        return retryLog.warn(cause);
    }
}
