package dev.metallbj.election;

import dev.metallbj.config.Config;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.Decision.Unannounced;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Applies the rules of behaviour 5 to one Service. Speakers with the same inputs reach the same decision, in whatever
 * order they learned of nodes and advertisements.
 */
public final class Election {
    private final ServiceView service;
    private final Placement placement;
    private final NodeSnapshot snapshot;
    private final List<Layer2Advertisement> advertisements;
    private final Exclusion.Scope exclusions;

    private Election(ServiceView service, Placement placement, NodeSnapshot snapshot) {
        this.service = service;
        this.placement = placement;
        this.snapshot = snapshot;
        this.advertisements = selectForService(placement.advertisements(), service, snapshot.rules());
        this.exclusions =
                new Exclusion.Scope(snapshot, advertisements, service::canServeFrom, snapshot.ownerOf(service.ips()));
    }

    /** Decides with the pool that currently contains the Service's IPs. Without one, no node announces the Service. */
    public static Decision decide(ServiceView service, Config config, NodeSnapshot snapshot, NodeOrder order) {
        Optional<Placement> placement = Placement.of(config, service);
        return placement.isPresent()
                ? decide(service, placement.get(), snapshot, order)
                : new Unannounced(Reason.IP_NOT_ALLOWED, List.of());
    }

    /**
     * Decides with a given placement.
     *
     * @param order the order of all nodes of the snapshot for the Service's {@link ServiceView#rankingIp}
     * @throws IllegalArgumentException if the order is for another address
     */
    public static Decision decide(ServiceView service, Placement placement, NodeSnapshot snapshot, NodeOrder order) {
        if (!order.ip().equals(service.rankingIp())) {
            throw new IllegalArgumentException("nodes ordered for " + order.ip() + " cannot decide about "
                    + service.namespace() + "/" + service.name() + " with " + service.rankingIp());
        }
        return new Election(service, placement, snapshot).decide(order);
    }

    /**
     * Returns a view that stands for all Services that share the Service's IPs (behaviour 5.11). Its election has the
     * same result for each of them, as long as they have the same IPs and home node. Use {@link #resultFor} to find out
     * what that means for one Service.
     *
     * @param all the Services that have one of the IPs, including this one, sorted by namespace and name
     * @return the unchanged view under the classic rules, if the IPs are not shared, or the advertisements do not allow
     *     announcing the Service
     */
    public static ServiceView withSharers(
            ServiceView service, List<ServiceView> all, Placement placement, RuleSet rules) {
        if (all.size() < 2 || rules.isClassic() || !isAdvertised(service, placement, rules)) {
            return service;
        }
        return service.withSharedIp(new SharedIp(all.stream()
                .filter(sharer -> isAdvertised(sharer, placement, rules))
                .toList()));
    }

    /**
     * Returns what the election for a shared IP means for one of its Services: the same decision, or why the Service is
     * unreachable although a node announces the IP. The other Services tie the IP to that node, so a Service without an
     * endpoint there has no candidate.
     *
     * @param service the result of {@link #withSharers}
     * @param decision the result of its election
     * @param announcer the node that has the IP, which can differ from the winner; empty if there is none
     */
    public static Decision resultFor(ServiceView service, Decision decision, Optional<String> announcer) {
        if (service.sharedIp().isEmpty()) {
            return decision;
        }
        if (!service.endpoints().anyServing()) {
            return new Unannounced(Reason.NO_ENDPOINTS, List.of());
        }
        return decision instanceof Announce
                        && announcer.filter(service::isLeftOutOn).isPresent()
                ? new Unannounced(
                        Reason.NO_CANDIDATE,
                        List.of(new Excluded(Exclusion.NO_LOCAL_ENDPOINT, List.of(announcer.get()))))
                : decision;
    }

    private static boolean isAdvertised(ServiceView service, Placement placement, RuleSet rules) {
        List<Layer2Advertisement> advertisements = selectForService(placement.advertisements(), service, rules);
        return !advertisements.isEmpty() && !isForbiddenBySharedIp(service, advertisements, rules);
    }

    /**
     * Returns every excluded node under the first rule that excludes it, sorted by rule and name, even if there is a
     * winner.
     */
    public static List<Excluded> excluded(ServiceView service, Placement placement, NodeSnapshot snapshot) {
        return new Election(service, placement, snapshot).excluded();
    }

    /** Returns the interfaces on which the node may announce the Service, whether or not it is a candidate. */
    public static Interfaces interfaces(String node, ServiceView service, Placement placement, NodeSnapshot snapshot) {
        List<Layer2Advertisement> advertisements =
                selectForService(placement.advertisements(), service, snapshot.rules());
        return snapshot.node(node)
                .map(view -> Candidates.interfacesOf(view, advertisements))
                .orElse(Interfaces.NONE);
    }

    /**
     * Returns the candidates that share the highest score, in no particular order. Criteria that depend on a Service,
     * its IPs or the hash are left out.
     *
     * @param advertisements those that apply to the Service
     */
    public static List<String> bestCandidates(List<Layer2Advertisement> advertisements, NodeSnapshot snapshot) {
        Candidates candidates = snapshot.candidates(advertisements, List.of());
        return candidates.leading(List.copyOf(candidates.names()));
    }

    private Decision decide(NodeOrder order) {
        if (!service.hasEndpoints()) {
            return new Unannounced(Reason.NO_ENDPOINTS, List.of());
        }
        if (advertisements.isEmpty()) {
            return new Unannounced(Reason.NO_MATCHING_ADVERTISEMENT, List.of());
        }
        if (isForbiddenBySharedIp(service, advertisements, snapshot.rules())) {
            return new Unannounced(Reason.SHARED_IP_WITH_SERVICE_SELECTOR, List.of());
        }
        List<String> ranking = rank(order);
        return ranking.isEmpty()
                ? new Unannounced(Reason.NO_CANDIDATE, excluded())
                : new Announce(
                        ranking, interfacesOf(snapshot.node(ranking.getFirst()).orElseThrow()), placement.pool());
    }

    private static List<Layer2Advertisement> selectForService(
            List<Layer2Advertisement> all, ServiceView service, RuleSet rules) {
        if (!rules.includes(RuleSet.CLASSIC_0_16)) {
            return all;
        }
        List<Layer2Advertisement> matching = new ArrayList<>(all.size());
        for (Layer2Advertisement advertisement : all) {
            if (advertisement.selectsService(service.labels())) {
                matching.add(advertisement);
            }
        }
        return matching;
    }

    // Two Services on one address could otherwise be announced by two nodes.
    private static boolean isForbiddenBySharedIp(
            ServiceView service, List<Layer2Advertisement> advertisements, RuleSet rules) {
        if (!rules.includes(RuleSet.CLASSIC) || !service.sharesIp()) {
            return false;
        }
        for (Layer2Advertisement advertisement : advertisements) {
            if (!advertisement.serviceSelectors().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Groups the excluded nodes by rule, which explains to users why there is no candidate. */
    private List<Excluded> excluded() {
        Map<Exclusion, List<String>> nodesByRule = new EnumMap<>(Exclusion.class);
        for (String name : new TreeSet<>(snapshot.nodeNames())) {
            snapshot.node(name)
                    .flatMap(exclusions::of)
                    .ifPresent(rule -> nodesByRule
                            .computeIfAbsent(rule, _ -> new ArrayList<>())
                            .add(name));
        }
        List<Excluded> excluded = new ArrayList<>(nodesByRule.size());
        nodesByRule.forEach((rule, nodes) -> excluded.add(new Excluded(rule, nodes)));
        return excluded;
    }

    private List<String> rank(NodeOrder order) {
        Candidates candidates = snapshot.candidates(advertisements, service.ips());
        Precedence precedence = new Precedence(service, snapshot);
        if (order.isComplete()) {
            return precedence.rank(eligible(order.first(), candidates), candidates);
        }
        List<String> stored = eligible(precedence.withHome(order.first()), candidates);
        List<String> leading = precedence.leading(candidates.leading(stored));
        return leading.size() > 1
                ? leading
                : precedence.rank(
                        NodeOrder.sortByHash(order.ip(), eligible(candidates.names(), candidates)), candidates);
    }

    /** Applies the rules that depend on the individual Service. {@link Candidates} has applied the shared ones. */
    private List<String> eligible(Collection<String> names, Candidates candidates) {
        List<String> eligible = new ArrayList<>(names.size());
        for (String name : names) {
            if (candidates.contains(name) && !exclusions.lacksEndpoint(name) && !exclusions.isAddressOfAnother(name)) {
                eligible.add(name);
            }
        }
        return eligible;
    }

    private Interfaces interfacesOf(NodeView node) {
        return Candidates.interfacesOf(node, advertisements);
    }
}
