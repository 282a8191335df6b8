package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenService;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What has to be read for a single question, beside what is watched.
 *
 * @param endpoints the Services whose endpoints count
 * @param events the Service of which all Events are told; empty = the last ones of all speakers
 */
public record Wanted(Function<Observed, Collection<ServiceKey>> endpoints, Optional<ServiceKey> events) {
    /** Of so many silent Services it is said why they are. */
    private static final int SILENT = 20;

    /** For the whole. */
    public static Wanted overview() {
        return new Wanted(Wanted::silent, Optional.empty());
    }

    /** What is watched is enough. */
    public static Wanted nothing() {
        return new Wanted(_ -> List.of(), Optional.empty());
    }

    /** For the story of a Service. */
    public static Wanted about(ServiceKey service) {
        return new Wanted(_ -> List.of(service), Optional.of(service));
    }

    /** For what would become of the Services that a node announces: with {@code Local} it matters where their endpoints are. */
    public static Wanted announcedBy(String node) {
        return new Wanted(seen -> local(seen, node), Optional.empty());
    }

    private static Collection<ServiceKey> silent(Observed seen) {
        return seen.services().values().stream()
                .filter(service -> !service.addresses().isEmpty()
                        && !seen.announcements().containsKey(service.key())
                        && !seen.bgp().routes().containsKey(service.key()))
                .map(SeenService::key)
                .limit(SILENT)
                .toList();
    }

    private static Collection<ServiceKey> local(Observed seen, String node) {
        return seen.services().values().stream()
                .filter(service -> service.isLocal()
                        && seen.announcements().getOrDefault(service.key(), List.of()).stream()
                                .map(SeenAnnouncement::node)
                                .anyMatch(node::equals))
                .map(SeenService::key)
                .toList();
    }
}
