package dev.metallbj.controller.service.pool;

import dev.metallbj.config.Config;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches pools and Namespaces, and provides the configuration in effect. While the pools are invalid, the last valid
 * configuration stays in effect, an error is logged once, and {@code metallb_k8s_client_config_stale_bool} is 1.
 *
 * @param <P> the primary resource of the operator that this source belongs to
 */
public final class ConfigSource<P extends HasMetadata> {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigSource.class);

    /** Receives each new configuration on the reconciler thread. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Applies these pools.
         *
         * @param namespaces every namespace with its labels; empty if no pool selects namespaces
         */
        void configure(Config config, Map<String, Map<String, String>> namespaces);
    }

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
    private volatile Optional<Config> appliedConfig = Optional.empty();
    private volatile String error = "";

    // The remaining fields are used only on the reconciler thread.
    private Optional<Listener> listener = Optional.empty();
    private Map<String, Map<String, String>> appliedLabels = Map.of();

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
    public void begin(Listener listener) {
        this.listener = Optional.of(listener);
        read();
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
        switch (parsed) {
            case ParsedConfig.Valid valid -> accept(valid, listener.get());
            case ParsedConfig.Invalid invalid -> reject(invalid);
        }
        changes.incrementAndGet();
    }

    private void accept(ParsedConfig.Valid valid, Listener target) {
        metrics.configLoaded();
        if (!error.isEmpty()) {
            error = "";
            LOG.atInfo().addKeyValue("event", LogEvent.CONFIG_LOADED).log("the pool configuration is valid again");
        }
        Map<String, Map<String, String>> labels = needsNamespaces(valid.config()) ? labels() : Map.of();
        if (appliedConfig.filter(valid.config()::equals).isPresent() && labels.equals(appliedLabels)) {
            return; // The change has no effect, for example another spelling of the same address.
        }
        for (String warning : valid.warnings()) {
            LOG.atWarn().addKeyValue("event", LogEvent.CONFIG_WARNING).log(warning);
        }
        appliedConfig = Optional.of(valid.config());
        appliedLabels = labels;
        target.configure(valid.config(), labels);
    }

    private void reject(ParsedConfig.Invalid invalid) {
        metrics.configRejected();
        String summary = invalid.summary();
        if (summary.equals(error)) {
            return;
        }
        error = summary;
        LOG.atError()
                .addKeyValue("event", LogEvent.CONFIG_STALE)
                .addKeyValue("problems", summary)
                .log(
                        appliedConfig.isPresent()
                                ? "the pool configuration is invalid; the last valid configuration" + " stays in effect"
                                : "the pool configuration is invalid; no Service is updated until" + " it is fixed");
    }

    /** Returns the last valid configuration, which has pools but no advertisements. Any thread. */
    public Optional<Config> effectiveConfig() {
        return appliedConfig;
    }

    /** Returns why the latest pools were rejected, or an empty string if they are valid. Any thread. */
    public String error() {
        return error;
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
        return Objects.requireNonNull(pools, "the event sources have not been created")
                .all();
    }

    private Map<String, Map<String, String>> labels() {
        Map<String, Map<String, String>> labels = new HashMap<>();
        for (Namespace namespace : Objects.requireNonNull(namespaces, "the event sources have not been created")
                .all()) {
            Map<String, String> own = namespace.getMetadata().getLabels();
            labels.put(namespace.getMetadata().getName(), own == null ? Map.of() : own);
        }
        return labels;
    }

    private static boolean needsNamespaces(Config config) {
        return config.pools().stream()
                .flatMap(pool -> pool.serviceAllocation().stream())
                .anyMatch(allocation -> !allocation.namespaceSelectors().isEmpty());
    }
}
