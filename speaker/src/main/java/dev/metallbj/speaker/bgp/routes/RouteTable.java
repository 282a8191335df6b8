package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Derives the routes from the announced Services. With a shared IP or an aggregate, several Services use one prefix,
 * which stays until the last of them is gone. The cost of changing one Service does not depend on the number of
 * Services.
 */
public final class RouteTable {
    private record Use(String advertisement, boolean draining) {}

    private record Origin(IpFamily family, Set<Use> uses) {}

    private final Map<String, Announce> services = new HashMap<>();

    /** Counts the IPs behind each prefix for each use. The inner maps are immutable, because those are smaller. */
    private final Map<Cidr, Map<Use, Integer>> uses = new HashMap<>();

    /** Caches routes, because thousands of prefixes share a few of them. */
    private final Map<Origin, Route> routes = new HashMap<>();

    private Set<Cidr> changed = new HashSet<>();
    private BgpConfig config = BgpConfig.EMPTY;
    private long defaultLocalPref = PathAttributes.DEFAULT_LOCAL_PREF;

    /**
     * Sets the configuration and marks every prefix as changed. Call {@link #put} for all Services before
     * {@link #takeChanges}.
     */
    public void configure(BgpConfig next) {
        config = next;
        routes.clear();
        changed.addAll(uses.keySet());
    }

    /** Sets the local preference for advertisements that have none. A new value marks every prefix as changed. */
    public void setDefaultLocalPref(long next) {
        if (next != defaultLocalPref) {
            defaultLocalPref = next;
            configure(config);
        }
    }

    /** Returns a view of the namespace/name of each announced Service. */
    public Set<String> services() {
        return Collections.unmodifiableSet(services.keySet());
    }

    public Optional<Announce> get(String service) {
        return Optional.ofNullable(services.get(service));
    }

    public void put(String service, RouteDecision decision) {
        if (decision.equals(services.get(service))) {
            return;
        }
        Announce before = services.remove(service);
        if (before != null) {
            count(before, -1);
        }
        if (decision instanceof Announce now) {
            services.put(service, now);
            count(now, 1);
        }
    }

    /** Returns the prefixes that may have changed since the last call. A removed prefix has a route without peers. */
    public Map<Cidr, Route> takeChanges() {
        Map<Cidr, Route> changes = HashMap.newHashMap(changed.size());
        changed.forEach(prefix -> changes.put(prefix, route(prefix)));
        changed = new HashSet<>();
        return changes;
    }

    /** Returns the names of the advertisements that set different values of a field for one of the Service's routes. */
    public Set<String> conflicting(Announce announce) {
        Set<String> names = new TreeSet<>();
        forEachPrefix(announce, (prefix, _) -> names.addAll(route(prefix).conflicting()));
        return names;
    }

    /** Returns the names of the fields in which the {@link #conflicting} advertisements differ. */
    public Set<String> conflictingFields(Announce announce) {
        Set<String> names = new TreeSet<>();
        forEachPrefix(announce, (prefix, _) -> names.addAll(route(prefix).conflictingFields()));
        return names;
    }

    private void count(Announce announce, int step) {
        forEachPrefix(announce, (prefix, advertisement) -> {
            Use use = new Use(advertisement, announce.draining());
            Map<Use, Integer> counts = new HashMap<>(uses.getOrDefault(prefix, Map.of()));
            counts.merge(use, step, Integer::sum);
            counts.remove(use, 0);
            if (counts.isEmpty()) {
                uses.remove(prefix);
            } else {
                uses.put(prefix, Map.copyOf(counts));
            }
            changed.add(prefix);
        });
    }

    private static void forEachPrefix(Announce announce, BiConsumer<Cidr, String> reader) {
        for (IpAddress ip : announce.ips()) {
            for (Advertisement advertisement : announce.advertisements()) {
                reader.accept(Cidr.containing(ip, advertisement.prefixLength(ip.family())), advertisement.name());
            }
        }
    }

    private Route route(Cidr prefix) {
        Origin origin = new Origin(
                prefix.base().family(), uses.getOrDefault(prefix, Map.of()).keySet());
        return routes.computeIfAbsent(origin, this::compute);
    }

    private Route compute(Origin origin) {
        Set<String> all = new HashSet<>();
        Set<String> ready = new HashSet<>();
        for (Use use : origin.uses()) {
            all.add(use.advertisement());
            if (!use.draining()) {
                ready.add(use.advertisement());
            }
        }
        return Route.of(
                origin.family(),
                config.advertisements().stream()
                        .filter(ad -> all.contains(ad.name()))
                        .toList(),
                ready,
                config.peers(),
                defaultLocalPref);
    }
}
