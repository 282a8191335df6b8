package dev.metallbj.controller.service.pool;

import dev.metallbj.config.Config;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.kubernetes.model.Namespace;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.ClientMetrics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches pools and Namespaces, and provides the configuration in effect. While a pool is invalid, an error is
 * logged once, and {@code metallb_k8s_client_config_stale_bool} is 1.
 *
 * @param <P> the primary resource of the operator that this source belongs to
 */
public final class ConfigSource<P extends HasMetadata> {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigSource.class);

    /** Receives the stored pools and their validation result on the reconciler thread. */
    public interface Observer {
        /** Called with all pools after every change, including changes of their statuses. */
        void poolsChanged(List<IPAddressPool> pools);

        /** Called with the result of parsing the pools, whether they are valid or not. */
        void configParsed(ParsedConfig parsed);
    }

    private final String operatorNamespace;
    private final Executor reconciler;
    private final ClientMetrics metrics;
    private final Observer observer;
    private final AtomicBoolean readScheduled = new AtomicBoolean();
    private final AtomicBoolean statusUpdateScheduled = new AtomicBoolean();

    private final AtomicLong changes = new AtomicLong();
    private volatile @Nullable SharedEventSource<IPAddressPool, P> pools;
    private volatile @Nullable SharedEventSource<Namespace, P> namespaces;
    private volatile Optional<PoolConfiguration> published = Optional.empty();

    // The remaining fields are used only on the reconciler thread.
    private Optional<Consumer<PoolConfiguration>> listener = Optional.empty();
    private List<Pool> expected = List.of();

    /**
     * Creates the source. Its caches are created by {@link #eventSources}.
     *
     * @param operatorNamespace the namespace of the pools
     * @param reconciler the reconciler thread
     */
    public ConfigSource(String operatorNamespace, Executor reconciler, ClientMetrics metrics, Observer observer) {
        this.operatorNamespace = operatorNamespace;
        this.reconciler = reconciler;
        this.metrics = metrics;
        this.observer = observer;
    }

    /** Creates the caches, which JOSDK starts. */
    public List<EventSource<?, P>> eventSources(EventSourceContext<P> context) {
        SharedEventSource<IPAddressPool, P> watchedPools = new SharedEventSource<>(
                "pools", IPAddressPool.class, operatorNamespace, context, this::changed, this::statusChanged);
        SharedEventSource<Namespace, P> watchedNamespaces =
                new SharedEventSource<>("namespaces", Namespace.class, "", context, this::changed, () -> {});
        pools = watchedPools;
        namespaces = watchedNamespaces;
        return List.of(watchedPools, watchedNamespaces);
    }

    /** Starts to notify the listener. Call this on the reconciler thread once all caches are synced. */
    public void begin(Consumer<PoolConfiguration> listener) {
        this.listener = Optional.of(listener);
        read();
    }

    /** Sets the pools that the chart values define, which may not be stored yet. Reconciler thread. */
    public void expect(List<Pool> defined) {
        if (!defined.equals(expected)) {
            expected = defined;
            read();
        }
    }

    /**
     * Lists the stored objects on the calling thread, and returns a test of whether the caches have reached them.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if a request fails
     */
    public BooleanSupplier listStored(Term term) {
        BooleanSupplier hasPools = created(pools).listStored(term);
        boolean selectsNamespaces =
                published.filter(current -> !current.namespaces().isEmpty()).isPresent();
        BooleanSupplier hasNamespaces = selectsNamespaces ? created(namespaces).listStored(term) : () -> true;
        return () -> hasPools.getAsBoolean() && hasNamespaces.getAsBoolean() && !readScheduled.get();
    }

    /** Schedules one read for all changes that arrive together. Runs on the client's thread. */
    private void changed() {
        changes.incrementAndGet();
        if (readScheduled.compareAndSet(false, true)) {
            reconciler.execute(this::read);
        }
    }

    /** Handles a change of a pool's status, which does not affect the configuration. Runs on the client's thread. */
    private void statusChanged() {
        changes.incrementAndGet();
        if (statusUpdateScheduled.compareAndSet(false, true)) {
            reconciler.execute(this::notifyObserver);
        }
    }

    private void notifyObserver() {
        statusUpdateScheduled.set(false);
        if (listener.isPresent()) {
            observer.poolsChanged(pools());
        }
    }

    private void read() {
        readScheduled.set(false);
        if (listener.isEmpty()) {
            return;
        }
        metrics.updated();
        List<IPAddressPool> objects = pools();
        observer.poolsChanged(objects);
        // Advertisements are left out, because an invalid one must not block IP assignment.
        ParsedConfig parsed = ConfigParser.parse(objects, List.of());
        observer.configParsed(parsed);
        PoolConfiguration next = PoolConfiguration.of(objects, parsed, this::labels, expected);
        next.problem().ifPresentOrElse(_ -> metrics.configRejected(), metrics::configLoaded);
        // A change can have no effect, for example another spelling of the same address.
        if (!published.equals(Optional.of(next))) {
            logValidity(next.problem().orElse(""));
            published = Optional.of(next);
            listener.get().accept(next);
        }
        changes.incrementAndGet();
    }

    private void logValidity(String problem) {
        if (problem.equals(error())) {
            return;
        }
        if (problem.isEmpty()) {
            LOG.atInfo().addKeyValue("event", LogEvent.CONFIG_LOADED).log("the pool configuration is valid again");
        } else {
            LOG.atError()
                    .addKeyValue("event", LogEvent.CONFIG_STALE)
                    .addKeyValue("problems", problem)
                    .log(
                            "the pool configuration is invalid; Services keep their IPs, and a Service that needs a malformed"
                                    + " entry or an overlapping pool waits");
        }
    }

    /** Returns the valid pools, without advertisements. Any thread. */
    public Optional<Config> effectiveConfig() {
        return published.map(PoolConfiguration::config);
    }

    /** Returns every namespace with its labels; empty if no pool selects namespaces. Any thread. */
    public Map<String, Map<String, String>> selectableNamespaces() {
        return published.map(PoolConfiguration::namespaces).orElse(Map.of());
    }

    /** Returns why the latest pools were rejected, or an empty string if they are valid. Any thread. */
    public String error() {
        return published.flatMap(PoolConfiguration::problem).orElse("");
    }

    /** Returns all cached pools, including invalid ones; none before the cache has synced. Any thread. */
    public List<IPAddressPool> cachedPools() {
        return pools == null || !pools.isRunning() ? List.of() : pools();
    }

    /** Returns the labels of a namespace; empty if it is unknown. Any thread. */
    public Map<String, String> labelsOf(String namespace) {
        return namespaces == null || !namespaces.isRunning() ? Map.of() : labels().getOrDefault(namespace, Map.of());
    }

    /** Returns a counter that changes whenever a pool or a Namespace changes. Any thread. */
    public long changes() {
        return changes.get();
    }

    private List<IPAddressPool> pools() {
        return created(pools).all();
    }

    private static <T> T created(@Nullable T source) {
        return Objects.requireNonNull(source, "the event sources have not been created");
    }

    private Map<String, Map<String, String>> labels() {
        Map<String, Map<String, String>> labels = new HashMap<>();
        for (Namespace namespace : created(namespaces).all()) {
            Map<String, String> own = namespace.getMetadata().getLabels();
            labels.put(namespace.getMetadata().getName(), own == null ? Map.of() : own);
        }
        return labels;
    }
}
