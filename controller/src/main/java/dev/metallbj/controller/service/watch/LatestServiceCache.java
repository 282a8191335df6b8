package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the latest state of each Service: the watch cache, overlaid with responses that arrived before their watch
 * events. Without them, a Service that was just written would briefly appear unwritten and be planned again. Used on
 * the reconciler thread, while other threads update the watch cache.
 */
public final class LatestServiceCache {

    /** The watch cache. */
    public interface Cache {
        /** Returns the Service from its last watch event. */
        Optional<Service> get(ServiceKey key);

        /** Returns all cached Services, in no particular order. */
        List<Service> all();
    }

    private final Cache cache;
    private final Map<ServiceKey, Service> responses = new HashMap<>();

    public LatestServiceCache(Cache cache) {
        this.cache = cache;
    }

    /** Returns the latest state of the Service; empty if it is not in the watch cache. */
    public Optional<Service> latest(ServiceKey key) {
        Optional<Service> watched = cache.get(key);
        Service response = responses.get(key);
        if (response == null) {
            return watched;
        }
        if (watched.isPresent() && isNewer(response, watched.get())) {
            return Optional.of(response);
        }
        responses.remove(key);
        return watched;
    }

    /** Returns the latest state of all Services, in no particular order. */
    public List<Service> all() {
        List<Service> services = cache.all();
        if (responses.isEmpty()) {
            return services;
        }
        List<Service> latest = new ArrayList<>(services.size());
        for (Service service : services) {
            latest(ServiceViews.key(service)).ifPresent(latest::add);
        }
        return latest;
    }

    /** Records the response to one of our requests. */
    public void recordResponse(Service response) {
        ServiceKey key = ServiceViews.key(response);
        latest(key).ifPresent(response::adopt); // As in the watch cache, so that removed conditions are remembered.
        responses.put(key, response);
    }

    /** Discards the responses before a relist. The list is authoritative, even if it is older after an etcd restore. */
    public void forgetResponses() {
        responses.clear();
    }

    /** Returns whether the response is a later state of the same object. If that is unknown, the watch wins. */
    private static boolean isNewer(Service response, Service watched) {
        return response.isSameAs(watched)
                && ResourceVersions.isNewer(response.resourceVersion(), watched.resourceVersion());
    }
}
