package dev.metallbj.runtime.metrics;

/** The metrics about the configuration and processed objects that both components export (behaviour 9). Thread-safe. */
public final class ClientMetrics {

    private final Counter updates;
    private final Counter updateErrors;
    private final GaugeFamily configLoaded;
    private final GaugeFamily configStale;
    private boolean configRejected;
    private boolean bgpRejected;

    /** Declares the four series, with the value 0. */
    public ClientMetrics(Metrics metrics) {
        updates = metrics.counter(
                        "metallb_k8s_client_updates_total", "Number of k8s object updates that have been processed.")
                .series();
        updateErrors = metrics.counter(
                        "metallb_k8s_client_update_errors_total",
                        "Number of k8s object updates that failed for some reason.")
                .series();
        configLoaded = metrics.gauge(
                "metallb_k8s_client_config_loaded_bool",
                "1 if the MetalLB configuration was successfully loaded at least once.");
        configStale = metrics.gauge(
                "metallb_k8s_client_config_stale_bool",
                "1 if running on a stale configuration, because the latest config failed to load.");
        configLoaded.set(0);
        configStale.set(0);
    }

    /** Counts a processed change to an object, whether or not it succeeded. */
    public void updated() {
        updates.increment();
    }

    /** Counts a change that could not be processed, whether or not it is retried. */
    public void updateFailed() {
        updateErrors.increment();
    }

    /** Records that the latest configuration is valid and in use. */
    public synchronized void configLoaded() {
        configLoaded.set(1);
        configRejected = false;
        updateStaleGauge();
    }

    /** Records that the latest configuration is invalid, whether or not a part of it is in use. */
    public synchronized void configRejected() {
        configRejected = true;
        updateStaleGauge();
    }

    /** Records whether a BGP resource is invalid. BGP resources are validated separately from the pools. */
    public synchronized void bgpRejected(boolean refused) {
        bgpRejected = refused;
        updateStaleGauge();
    }

    private void updateStaleGauge() {
        configStale.set(configRejected || bgpRejected ? 1 : 0);
    }
}
