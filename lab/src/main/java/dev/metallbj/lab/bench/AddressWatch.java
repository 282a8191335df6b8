package dev.metallbj.lab.bench;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.run.Notified;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Watches the Services of a namespace, and records their IPs and when each IP appeared. Thread-safe. */
public final class AddressWatch implements AutoCloseable {
    /**
     * An IP in a Service's status.
     *
     * @param ip the first entry of {@code status.loadBalancer.ingress}
     * @param nanoTime when the watch event arrived, by {@link System#nanoTime}
     */
    public record Seen(String ip, long nanoTime) {}

    private final String namespace;
    private final Map<String, Seen> seen = new HashMap<>();
    private final SharedIndexInformer<Service> informer;

    /** Starts the watch, and returns once the existing Services are recorded. */
    public AddressWatch(KubernetesClient client, String namespace) {
        this.namespace = namespace;
        this.informer = client.services().inNamespace(namespace).inform(new EventHandler());
        // The handler also receives the existing Services, but possibly after this constructor has returned.
        informer.getStore().list().forEach(this::update);
    }

    /** Waits until {@code count} Services have an IP, and returns the IPs. Fails like {@link #requireCount}. */
    public static Map<String, Seen> await(Lab lab, String namespace, int count, Duration limit) {
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), namespace)) {
            watch.requireCount(count, limit);
            return watch.addresses();
        }
    }

    private final class EventHandler implements ResourceEventHandler<Service> {
        @Override
        public void onAdd(Service service) {
            update(service);
        }

        @Override
        public void onUpdate(Service before, Service service) {
            update(service);
        }

        @Override
        public void onDelete(Service service, boolean finalStateUnknown) {
            forget(service.getMetadata().getName());
        }
    }

    private void update(Service service) {
        long now = System.nanoTime();
        String name = service.getMetadata().getName();
        ServiceAddresses.of(service).stream()
                .findFirst()
                .ifPresentOrElse(ip -> put(name, new Seen(ip, now)), () -> forget(name));
    }

    private synchronized void put(String name, Seen address) {
        Seen before = seen.get(name);
        if (before == null || !before.ip.equals(address.ip)) {
            seen.put(name, address);
            notifyAll();
        }
    }

    private synchronized void forget(String name) {
        seen.remove(name);
        notifyAll();
    }

    /** Returns the IPs by Service name. Services without an IP are omitted. */
    public synchronized Map<String, Seen> addresses() {
        return Map.copyOf(seen);
    }

    /** Returns the number of Services that have an IP. */
    public synchronized int count() {
        return seen.size();
    }

    /** Returns the number of Services that have an IP in the range. */
    public synchronized int count(IpRange range) {
        return (int) seen.values().stream()
                .filter(address -> range.contains(IpAddress.parse(address.ip)))
                .count();
    }

    /**
     * Returns the time of the first assignment after {@code nanoTime}, if any. Both are {@link System#nanoTime} values.
     */
    public synchronized OptionalLong firstAfter(long nanoTime) {
        return seen.values().stream()
                .mapToLong(Seen::nanoTime)
                .filter(time -> time - nanoTime > 0)
                .min();
    }

    /** Waits until {@code wanted} Services have an IP. Returns false on timeout. */
    public synchronized boolean awaitCount(int wanted, Duration limit) {
        return Notified.await(this, limit, () -> seen.size() == wanted);
    }

    /**
     * Waits until {@code wanted} Services have an IP.
     *
     * @throws IllegalStateException on timeout
     */
    public void requireCount(int wanted, Duration limit) {
        if (!awaitCount(wanted, limit)) {
            throw new IllegalStateException(
                    "only " + count() + " of " + wanted + " Services of " + namespace + " have an address");
        }
    }

    /**
     * Waits until a Service has an IP.
     *
     * @throws IllegalStateException on timeout
     */
    public synchronized Seen awaitAddress(String name, Duration limit) {
        Notified.await(this, limit, () -> seen.containsKey(name));
        Seen address = seen.get(name);
        if (address == null) {
            throw new IllegalStateException("Service " + name + " has no address after " + limit.toMillis() + " ms");
        }
        return address;
    }

    @Override
    public void close() {
        informer.close();
    }
}
