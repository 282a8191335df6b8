package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.model.BgpModel;
import dev.metallbj.controller.diagnosis.model.ElectionModel;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Forwarding;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.SharedIp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a details view why a Service is on its node and not on the others. The ranking and the exclusions come from
 * the election code; this class only names the rule that separates two nodes.
 */
final class PlacementExplanation {
    private static final int MAX_NAMED_SHARERS = 5;

    private final Diagnosis diagnosis;
    private final ServiceStatus status;
    private final Details details;
    private final ElectionModel election;
    private final ServiceInfo service;
    private final @Nullable Endpoints endpoints;

    PlacementExplanation(Diagnosis diagnosis, ServiceStatus status, Details details) {
        this.diagnosis = diagnosis;
        this.status = status;
        this.details = details;
        election = diagnosis.election();
        service = status.service();
        endpoints = diagnosis.snapshot().endpointsOf(service.key());
    }

    void explain() {
        List<Layer2Advertisement> layer2 = election.advertisements(service);
        List<Advertisement> bgp = diagnosis.bgp().advertisements(service);
        String pool = "Pool \"" + service.pool() + "\" is ";
        if (!layer2.isEmpty()) {
            details.rules.add(pool + "announced by " + Phrases.l2Advertisements(layer2) + ".");
            explainLayer2(status.node());
        }
        if (!bgp.isEmpty() && (endpoints == null || endpoints.anyServing())) {
            details.rules.add(pool + "advertised by " + Phrases.bgpAdvertisements(bgp) + ".");
            explainBgp();
        }
    }

    private void explainLayer2(String actual) {
        if (election.sharing(service).size() > 1) {
            details.rules.add("The IP is shared: " + election.sharedIp(service).describe(MAX_NAMED_SHARERS) + ".");
        }
        if (ownDecision() instanceof Decision.Announce decision) {
            details.eligibleNodes = decision.ranking();
            String eligible = Phrases.list(decision.ranking().stream().sorted().toList());
            details.rules.add("Eligible: " + eligible + ". " + choice(decision, actual) + ".");
            for (String node : decision.ranking()) {
                if (!node.equals(decision.winner())
                        && !node.equals(actual)
                        && details.others.size() < Details.MAX_ENTRIES) {
                    details.addAlternative(node, "Eligible" + disadvantage(node, decision.winner()));
                }
            }
        }
        if (!election.hasReportedSettings()) {
            details.rules.add("The speakers do not report their election settings, so the defaults are assumed.");
        }
        for (Decision.Excluded excluded : election.excluded(service)) {
            excluded.nodes().stream()
                    .filter(node -> !node.equals(actual))
                    .forEach(node -> details.addAlternative(node, "Not eligible: " + excluded.rule()));
        }
    }

    /** Returns the decision for the IP, without the nodes that only its other Services can use. */
    private Decision ownDecision() {
        Decision decision = election.decide(service);
        if (election.sharing(service).size() == 1 || !(decision instanceof Decision.Announce announce)) {
            return decision;
        }
        List<Decision.Excluded> excluded = election.excluded(service);
        List<String> ranking = new ArrayList<>(announce.ranking());
        excluded.forEach(group -> ranking.removeAll(group.nodes()));
        return ranking.contains(announce.winner())
                ? new Decision.Announce(ranking, announce.interfaces(), announce.pool())
                : new Decision.Unannounced(Decision.Reason.NO_CANDIDATE, excluded);
    }

    private String choice(Decision.Announce decision, String actual) {
        String winner = decision.winner();
        if (!election.rules().isClassic()
                && service.homeNode().equals(winner)
                && decision.ranking().indexOf(actual) > 0) {
            return actual + " announces the IP away from its home node " + winner + ", as after a failover";
        }
        if (decision.ranking().indexOf(actual) > 0 && election.forwarding(actual) == Forwarding.STARTING) {
            return actual + " has just booted, and keeps the IP that it already has; " + winner + " is next";
        }
        if (!actual.isEmpty() && !actual.equals(winner)) {
            return !diagnosis.nodes().hasLiveSpeaker(actual)
                    ? actual + " keeps the IP while its speaker restarts; " + winner + " is next"
                    : "The election now prefers " + winner + ", but " + actual + " still reports the announcement";
        }
        if (decision.successor().isEmpty()) {
            return "No other node can take over";
        }
        String next = decision.successor().get();
        String disadvantage = disadvantage(next, winner);
        if (!disadvantage.isEmpty()) {
            return winner + " ranks first; " + next + " is next" + disadvantage;
        }
        return !election.rules().isClassic() && service.homeNode().equals(winner)
                ? "Stays on home node " + winner + " (metallb.io/Home) while that node is eligible; " + next
                        + " is next"
                : winner + " was chosen by hash; " + next + " is next";
    }

    /** Returns a clause on why a node ranks behind the winner, or nothing if the home node or the hash decides. */
    private String disadvantage(String node, String winner) {
        // A home node outranks only the hash, so a node that would win as the home node is otherwise equal.
        boolean hasHomes = !election.rules().isClassic();
        if (hasHomes && election.decideWithHome(service, node).winnerIfAny().equals(Optional.of(node))) {
            return "";
        }
        Set<String> ready = endpoints == null || !service.isLocal() ? Set.of() : endpoints.readyNodes();
        if (!election.rules().isClassic() && ready.contains(winner) && !ready.contains(node)) {
            return ", but its Pods are terminating";
        }
        Forwarding forwarding = election.forwarding(node);
        if (forwarding.compareTo(election.forwarding(winner)) > 0) {
            return ", but it " + forwarding.text();
        }
        if (view(node).unschedulable() && !view(winner).unschedulable()) {
            return ", but it is cordoned";
        }
        if (weight(node) < weight(winner)) {
            return ", but preferredNodeSelectors give it weight " + weight(node) + " instead of " + weight(winner);
        }
        SharedIp shared = election.sharedIp(service);
        if (shared.countServed(node) < shared.countServed(winner)) {
            return ", but it can serve fewer of the Services that share the IP";
        }
        return hasHomes ? ", but it has no interface in the IP's subnet" : "";
    }

    private int weight(String node) {
        Map<String, String> labels = view(node).labels();
        return election.advertisements(service).stream()
                .mapToInt(one -> one.selectsNode(labels) ? one.preference(labels) : 0)
                .sum();
    }

    private NodeView view(String node) {
        return Objects.requireNonNull(diagnosis.snapshot().nodes().get(node)).view();
    }

    private void explainBgp() {
        String which = service.isLocal() ? "Every selected node with a ready endpoint" : "Every selected node";
        details.rules.add(which + " advertises a route, and the routers choose among them.");
        Map<String, Cidr> aggregates = new HashMap<>();
        for (IpAddress ip : service.ips()) {
            diagnosis
                    .aggregates()
                    .find(service, ip)
                    .ifPresent(found -> found.nodes()
                            .forEach(node ->
                                    aggregates.putIfAbsent(node, found.source().prefix())));
        }
        for (NodeInfo node : diagnosis.snapshot().nodes().values()) {
            if (!status.routingNodes().contains(node.name())) {
                BgpModel.Obstacle obstacle = diagnosis.bgp().findObstacle(service, node);
                Cidr aggregate = aggregates.get(node.name());
                String route = aggregate == null
                        ? "No BGP route: "
                        : "Advertises " + aggregate + " for other Services, although ";
                details.addAlternative(node.name(), route + obstacle.text());
            }
        }
    }
}
