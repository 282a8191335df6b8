package dev.metallbj.lab.controller;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records every IP of the Services in a namespace, and how long any IP was assigned twice. Thread-safe. */
final class AddressHistory implements ResourceEventHandler<Service>, AutoCloseable {

    private final SharedIndexInformer<Service> informer;
    private final Map<String, List<String>> current = new HashMap<>();
    private final Map<String, List<List<String>>> history = new HashMap<>();
    private boolean duplicate;
    private long duplicateSince;
    private long longestNanos;

    AddressHistory(KubernetesClient client, String namespace) {
        informer = client.services().inNamespace(namespace).inform(this);
    }

    @Override
    public void onAdd(Service service) {
        record(service.getMetadata().getName(), ServiceAddresses.of(service));
    }

    @Override
    public void onUpdate(Service before, Service service) {
        record(service.getMetadata().getName(), ServiceAddresses.of(service));
    }

    @Override
    public void onDelete(Service service, boolean missed) {
        record(service.getMetadata().getName(), List.of());
    }

    private synchronized void record(String name, List<String> ips) {
        current.put(name, ips);
        List<List<String>> past = history.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!ips.isEmpty() && (past.isEmpty() || !past.getLast().equals(ips))) {
            past.add(ips);
        }
        trackDuplicates();
    }

    private void trackDuplicates() {
        long time = System.nanoTime();
        if (duplicate) {
            longestNanos = Math.max(longestNanos, time - duplicateSince);
        }
        List<String> all = current.values().stream().flatMap(List::stream).toList();
        boolean hasDuplicate = all.stream().distinct().count() < all.size();
        if (hasDuplicate && !duplicate) {
            duplicateSince = time;
        }
        duplicate = hasDuplicate;
    }

    /** Returns the longest period so far in which two Services had the same IP. */
    synchronized Duration longestDuplicate() {
        trackDuplicates();
        return Duration.ofNanos(longestNanos);
    }

    /** Returns the IPs that a Service has had, oldest first. */
    synchronized List<List<String>> of(String name) {
        return List.copyOf(history.getOrDefault(name, List.of()));
    }

    /** Returns the number of Services that currently have an IP. */
    synchronized long assigned() {
        return current.values().stream().filter(ips -> !ips.isEmpty()).count();
    }

    @Override
    public void close() {
        informer.close();
    }
}
