package dev.metallbj.controller.status.render;

import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.model.ElectionModel;
import dev.metallbj.controller.status.model.NodeHealth;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.render.Details.Alternative;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Explains why a Service is on its node and not on the others. The ranking and the exclusions come from the election
 * code; this class only names the rule that separates two nodes.
 */
final class PlacementExplanation {
    private static final int MAX_ALTERNATIVES = 50;

    private final Diagnosis diagnosis;
    private final ClusterSnapshot snapshot;
    private final ElectionModel election;
    private final ServiceInfo service;
    private final List<String> rules = new ArrayList<>();
    private final List<Alternative> alternatives = new ArrayList<>();
    private final List<String> ranking;

    PlacementExplanation(Diagnosis diagnosis, ServiceStatus status) {
        this.diagnosis = diagnosis;
        snapshot = diagnosis.snapshot();
        election = diagnosis.election();
        service = status.service();
        ranking = election.decide(service) instanceof Decision.Announce decision ? decision.ranking() : List.of();
        if (!service.addresses().isEmpty() && !election.advertisements(service).isEmpty()) {
            explainLayer2(status.node());
        }
        if (!service.addresses().isEmpty()
                && !diagnosis.bgp().advertisements(service).isEmpty()) {
            explainBgp(status);
        }
    }

    List<String> rules() {
        return rules;
    }

    List<Alternative> alternatives() {
        return alternatives.stream().limit(MAX_ALTERNATIVES).toList();
    }

    /** Returns the eligible nodes, best first. */
    List<String> eligibleNodes() {
        return ranking;
    }

    private void explainLayer2(String actual) {
        rules.add("Pool \"" + service.pool() + "\" is announced by "
                + Phrases.objects(
                        "L2Advertisement",
                        election.advertisements(service).stream()
                                .map(L2Advertisement::name)
                                .toList())
                + ".");
        if (!ranking.isEmpty()) {
            String winner = ranking.getFirst();
            rules.add("Eligible: " + Phrases.list(ranking.stream().sorted().toList()) + ". " + choice(winner, actual));
            ranking.stream()
                    .filter(node -> !node.equals(winner) && !node.equals(actual))
                    .forEach(node -> alternatives.add(new Alternative(
                            node,
                            "Eligible"
                                    + disadvantage(node, winner)
                                            .map(reason -> ", but " + reason)
                                            .orElse("") + ".")));
        }
        if (!election.hasReportedSettings()) {
            rules.add("The speakers do not report their election settings, so this explanation assumes the defaults.");
        }
        for (Decision.Excluded excluded : election.excluded(service)) {
            excluded.nodes().stream()
                    .filter(node -> !node.equals(actual))
                    .forEach(node -> alternatives.add(new Alternative(node, "Not eligible: " + excluded.rule() + ".")));
        }
    }

    private String choice(String winner, String actual) {
        if (!actual.isEmpty() && !actual.equals(winner)) {
            return diagnosis.nodes().state(actual) == NodeHealth.State.RESTARTING
                    ? actual + " keeps the IP while its speaker restarts; " + winner + " is next."
                    : "The election now prefers " + winner + ", but " + actual + " still reports the announcement.";
        }
        if (ranking.size() == 1) {
            return "No other node can take over.";
        }
        String next = ranking.get(1);
        Optional<String> disadvantage = disadvantage(next, winner);
        if (disadvantage.isPresent()) {
            return winner + " ranks first; " + next + " is next, but " + disadvantage.get() + ".";
        }
        return election.rules().homes()
                        && service.home()
                                .filter(home -> home.name().equals(winner))
                                .isPresent()
                ? "Stays on home node " + winner + " (metallb.io/Home) while that node is eligible; " + next
                        + " is next."
                : winner + " was chosen by hash; " + next + " is next.";
    }

    /** Returns why a node ranks behind the winner, unless only the home node or the hash separates them. */
    private Optional<String> disadvantage(String node, String winner) {
        // Asks the election whether the node would win as the home node, which outranks only the hash.
        if (election.rules().homes()
                && election.decideWithHome(service, node).winnerIfAny().equals(Optional.of(node))) {
            return Optional.empty();
        }
        Endpoints endpoints = snapshot.endpoints().get(service.key());
        if (election.rules().readyEndpointsFirst()
                && service.isLocal()
                && endpoints != null
                && endpoints.readyNodes().contains(winner)
                && !endpoints.readyNodes().contains(node)) {
            return Optional.of("its Pods are terminating");
        }
        if (view(node).unschedulable() && !view(winner).unschedulable()) {
            return Optional.of("it is cordoned");
        }
        if (preference(node) < preference(winner)) {
            return Optional.of("preferredNodeSelectors give it weight " + preference(node) + " and " + winner
                    + " weight " + preference(winner));
        }
        return election.rules().homes()
                ? Optional.of("it has no interface in the IP's subnet, or it has not been Ready yet")
                : Optional.empty();
    }

    private int preference(String node) {
        Map<String, String> labels = view(node).labels();
        return election.advertisements(service).stream()
                .filter(advertisement -> advertisement.selectsNode(labels))
                .mapToInt(advertisement -> advertisement.preference(labels))
                .sum();
    }

    private NodeView view(String node) {
        return Objects.requireNonNull(snapshot.nodes().get(node), node).view();
    }

    private void explainBgp(ServiceStatus status) {
        Endpoints endpoints = snapshot.endpoints().get(service.key());
        if (endpoints != null && !endpoints.anyServing()) {
            return;
        }
        rules.add("Pool \"" + service.pool() + "\" is advertised by "
                + Phrases.objects(
                        "BGPAdvertisement",
                        diagnosis.bgp().advertisements(service).stream()
                                .map(Advertisement::name)
                                .toList())
                + ".");
        rules.add("Every selected node " + (service.isLocal() ? "with a ready endpoint " : "")
                + "advertises a route, and the routers choose among them.");
        snapshot.nodes().values().stream()
                .filter(node -> !status.routingNodes().contains(node.name()))
                .limit(MAX_ALTERNATIVES)
                .forEach(node -> alternatives.add(new Alternative(
                        node.name(),
                        "No BGP route: "
                                + diagnosis.bgp().obstacle(service, node).text() + ".")));
    }
}
