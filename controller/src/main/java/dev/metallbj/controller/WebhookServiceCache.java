package dev.metallbj.controller;

import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;

/** Caches Services for the webhooks' warnings in {@code onlywebhook} mode, where no reconciler watches them. */
final class WebhookServiceCache implements AutoCloseable {

    private final Informers informers;
    private final ObjectCache<Service> services;

    WebhookServiceCache(KubernetesClient client) {
        informers = new Informers(client);
        services = informers.add(Selection.everywhere(Service.class), change -> {});
    }

    /** Starts the watch and returns immediately. {@code synced} runs after the first list and must not block. */
    void start(Runnable synced) {
        informers.start(synced);
    }

    /** Returns the cached Services, or none before the cache is synced. Thread-safe. */
    List<Service> all() {
        List<Service> all = new ArrayList<>(services.size());
        services.forEach(all::add);
        return all;
    }

    @Override
    public void close() {
        informers.close();
    }
}
