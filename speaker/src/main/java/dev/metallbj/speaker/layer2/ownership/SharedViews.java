package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.election.Election;
import dev.metallbj.election.Placement;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Combines the views of the Services that share an IP, so that one election covers all of them (behaviour 5.11). Owned
 * by the announcer's loop thread.
 */
final class SharedViews {
    /** A Service as the API has it, and with only the endpoints that count yet ({@link NewEndpointDelay}). */
    record Views(ServiceView latest, ServiceView settled) {}

    private final ClusterView cluster;
    private final SharedAddresses sharers;

    /** The views from the last evaluation of each Service that shares an IP. */
    private final Map<String, Views> evaluated = new HashMap<>();

    private boolean isIndexed;

    SharedViews(ClusterView cluster, SharedAddresses sharers) {
        this.cluster = cluster;
        this.sharers = sharers;
    }

    /**
     * Returns the views with which to elect a node for the Service's IPs.
     *
     * @param again receives the other Services that have to be evaluated again, because this one has changed
     */
    Views combine(ServiceState service, Views own, RuleSet rules, Consumer<String> again) {
        if (own.latest.sharesIp() && !isIndexed) {
            indexAll();
        }
        if (!sharers.isShared(own.latest.ips()) || rules.isClassic() || service.placement.isEmpty()) {
            forget(service.name);
            return own;
        }
        if (!own.equals(evaluated.put(service.name, own))) {
            sharers.of(service.name).forEach(again);
        }
        List<Views> all = sharers.inOrder(own.latest.ips()).stream()
                .flatMap(name -> views(name).stream())
                .toList();
        Placement placement = service.placement.get();
        return new Views(
                Election.withSharers(own.latest, all.stream().map(Views::latest).toList(), placement, rules),
                Election.withSharers(
                        own.settled, all.stream().map(Views::settled).toList(), placement, rules));
    }

    /** A starting speaker would otherwise elect with the Services that it has evaluated so far, and might move the IP. */
    private void indexAll() {
        isIndexed = true;
        cluster.forEachService(name ->
                lookUp(name).filter(ServiceView::sharesIp).ifPresent(view -> sharers.putIfAbsent(name, view.ips())));
    }

    private Optional<Views> views(String name) {
        return Optional.ofNullable(evaluated.get(name)).or(() -> lookUp(name).map(view -> new Views(view, view)));
    }

    private Optional<ServiceView> lookUp(String name) {
        return cluster.service(name) instanceof Lookup.Present(ServiceView view) ? Optional.of(view) : Optional.empty();
    }

    /** Discards a Service that no longer shares an IP. */
    void forget(String name) {
        evaluated.remove(name);
    }
}
