package dev.metallbj.controller.status.collect;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.election.Endpoints;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the endpoints of the Services that need an explanation. A watch of all EndpointSlices would cost more than the
 * rest of the controller. Not thread-safe.
 */
public final class EndpointCache {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointCache.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Above this number of Services, one paginated list of all slices is cheaper than a request per Service. */
    private static final int MAX_SINGLE_REQUESTS = 20;

    /** A result is reused for this many times as long as it took to read, which bounds the load in a large cluster. */
    private static final int REUSE_FACTOR = 4;

    private final BoundedRequests requests;
    private Map<ServiceKey, Endpoints> cached = Map.of();
    private long readAt;
    private long readNanos;

    public EndpointCache(KubernetesClient client) {
        client.getKubernetesSerialization().registerKubernetesResource(EndpointSlice.class);
        requests = new BoundedRequests(client, TIMEOUT);
    }

    /** Returns the endpoints of at least these Services, or an empty map if they cannot be read. Blocks. */
    public Map<ServiceKey, Endpoints> get(Set<ServiceKey> services, Duration maxAge) {
        long start = System.nanoTime();
        if (services.isEmpty()) {
            cached = Map.of();
        } else if (!cached.keySet().containsAll(services)
                || start - readAt > Math.max(maxAge.toNanos(), REUSE_FACTOR * readNanos)) {
            cached = read(services);
            readAt = System.nanoTime();
            readNanos = readAt - start;
        }
        return cached;
    }

    private Map<ServiceKey, Endpoints> read(Set<ServiceKey> services) {
        Map<ServiceKey, Endpoints> endpoints = new HashMap<>();
        services.forEach(service -> endpoints.put(service, Endpoints.NONE));
        Map<Endpoints, Endpoints> interned = new HashMap<>();
        Consumer<EndpointSlice> add = slice -> {
            String[] name = slice.service().split("/", 2);
            if (name.length == 2) {
                endpoints.computeIfPresent(
                        new ServiceKey(name[0], name[1]),
                        (_, known) -> interned.computeIfAbsent(merge(known, slice), merged -> merged));
            }
        };
        try {
            if (services.size() > MAX_SINGLE_REQUESTS) {
                listAll(add);
            } else {
                services.forEach(service -> list(service).forEach(add));
            }
            return endpoints;
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("cannot list EndpointSlices");
            return Map.of();
        }
    }

    private List<EndpointSlice> list(ServiceKey service) {
        return requests.send(client -> client.resources(EndpointSlice.class)
                .inNamespace(service.namespace())
                .withLabel(EndpointSlice.SERVICE_NAME, service.name())
                .list()
                .getItems());
    }

    private void listAll(Consumer<EndpointSlice> action) {
        var options = new ListOptionsBuilder().withLimit(Listings.PAGE).build();
        do {
            KubernetesResourceList<EndpointSlice> page = requests.send(client ->
                    client.resources(EndpointSlice.class).inAnyNamespace().list(options));
            page.getItems().forEach(action);
            options.setContinue(page.getMetadata().getContinue());
        } while (options.getContinue() != null && !options.getContinue().isEmpty());
    }

    private static Endpoints merge(Endpoints known, EndpointSlice slice) {
        return new Endpoints(
                known.anyServing() || slice.anyServing(),
                union(known.servingNodes(), slice.servingNodes()),
                union(known.readyNodes(), slice.readyNodes()));
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        Set<String> all = new HashSet<>(first);
        all.addAll(second);
        return all;
    }
}
