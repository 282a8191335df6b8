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

    /** The cache of the watch. */
    public interface Cache {
        /** The Service as last seen by the watch. */
        Optional<Service> get(ServiceKey key);

        /** All Services that the watch knows, in no order. */
        List<Service> all();
    }

    private final Cache cache;
    private final Map<ServiceKey, Service> ahead = new HashMap<>();

    public LatestServiceCache(Cache cache) {
        this.cache = cache;
    }

    /** Empty when the Service is gone, also when only the watch knows so. */
    public Optional<Service> latest(ServiceKey key) {
        Optional<Service> watched = cache.get(key);
        Service answered = ahead.get(key);
        if (answered == null) {
            return watched;
        }
        if (watched.isPresent() && isNewer(answered, watched.get())) {
            return Optional.of(answered);
        }
        ahead.remove(key);
        return watched;
    }

    /** The newest state of all Services, in no order. */
    public List<Service> all() {
        List<Service> services = cache.all();
        if (ahead.isEmpty()) {
            return services;
        }
        List<Service> latest = new ArrayList<>(services.size());
        for (Service service : services) {
            latest(ServiceViews.key(service)).ifPresent(latest::add);
        }
        return latest;
    }

    /** Records the response to one of our requests. */
    public void learned(Service answer) {
        ahead.put(ServiceViews.key(answer), answer);
    }

    /** Discards the responses before a relist. The list is authoritative, even if it is older after an etcd restore. */
    public void forgetAnswers() {
        ahead.clear();
    }

    /** The Service is gone. */
    public void forget(ServiceKey key) {
        ahead.remove(key);
    }

    /** Returns whether the response is a later state of the same object. If that is unknown, the watch wins. */
    private static boolean isNewer(Service answered, Service watched) {
        return answered.isSameAs(watched)
                && ResourceVersions.isNewer(answered.resourceVersion(), watched.resourceVersion());
    }
}
