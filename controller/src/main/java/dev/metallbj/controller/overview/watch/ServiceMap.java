package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.service.ServiceAnnotations;
import dev.metallbj.controller.service.ServiceReconciler;
import dev.metallbj.controller.service.ServiceViews;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The load balancers' Services in the controller's cache as plain values, each made when somebody asks: 10,000 of them kept would be some megabytes. Any thread. */
final class ServiceMap extends AbstractMap<ServiceKey, SeenService> {
    private final ServiceReconciler cache;
    private final String lbClass;

    ServiceMap(ServiceReconciler cache, String lbClass) {
        this.cache = cache;
        this.lbClass = lbClass;
    }

    @Override
    public @Nullable SeenService get(@Nullable Object key) {
        return key instanceof ServiceKey service
                ? cache.service(service)
                        .filter(this::isOurs)
                        .map(ServiceMap::seen)
                        .orElse(null)
                : null;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Entry<ServiceKey, SeenService>> entrySet() {
        List<Service> ours = ours();
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<ServiceKey, SeenService>> iterator() {
                return ours.stream()
                        .map(ServiceMap::seen)
                        .map(seen -> Map.entry(seen.key(), seen))
                        .iterator();
            }

            @Override
            public int size() {
                return ours.size();
            }
        };
    }

    /** The inherited one would take its size and its elements at two different moments. */
    @Override
    public Set<ServiceKey> keySet() {
        return ours().stream().map(ServiceViews::key).collect(Collectors.toSet());
    }

    /** Of one moment, as {@link #keySet}. */
    @Override
    public Collection<SeenService> values() {
        List<Service> ours = ours();
        return new AbstractList<>() {
            @Override
            public SeenService get(int index) {
                return seen(ours.get(index));
            }

            @Override
            public int size() {
                return ours.size();
            }
        };
    }

    private List<Service> ours() {
        return cache.services().stream().filter(this::isOurs).toList();
    }

    private boolean isOurs(Service service) {
        return service.getSpec().type().equals("LoadBalancer")
                && service.getSpec().loadBalancerClass().equals(lbClass);
    }

    private static SeenService seen(Service service) {
        List<String> addresses = new ArrayList<>(2);
        for (LoadBalancerIngress entry : service.getStatus().loadBalancer().ingress()) {
            if (!entry.ip().isEmpty()) {
                addresses.add(entry.ip());
            }
        }
        Optional<Condition> lack = service.getStatus()
                .assigned()
                .filter(one -> !(one.status().equals("True") && one.reason().equals("Assigned")));
        ServiceAnnotations annotations = ServiceAnnotations.of(service.annotations());
        return new SeenService(
                ServiceViews.key(service),
                service.labels(),
                List.copyOf(addresses),
                annotations.allocatedFrom().orElse(""),
                service.home(),
                service.getSpec().externalTrafficPolicy().equals("Local"),
                !annotations.allowSharedIp().isEmpty(),
                lack.map(Condition::message).orElse(""),
                lack.map(Condition::reason).orElse(""));
    }
}
