package dev.metallbj.election;

import dev.metallbj.config.HomeNode;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ranks candidates by the criteria that depend on the individual Service: its endpoints, its home node and the
 * Services that share its IP. {@link Candidates} has the shared criteria.
 */
final class Precedence {
    private final ServiceView service;
    private final boolean readyEndpointsFirst;
    private final Optional<HomeNode> home;

    Precedence(ServiceView service, NodeSnapshot snapshot) {
        RuleSet rules = snapshot.rules();
        this.service = service;
        this.readyEndpointsFirst = !rules.isClassic() && service.trafficPolicy() == TrafficPolicy.LOCAL;
        this.home = rules.isClassic() ? Optional.empty() : service.home();
    }

    /** Returns the names with the home node added. */
    List<String> withHome(List<String> names) {
        if (home.isEmpty() || names.contains(home.get().name())) {
            return names;
        }
        List<String> more = new ArrayList<>(names);
        more.add(home.get().name());
        return more;
    }

    /**
     * Returns, in order, the nodes that no other can outrank by these rules.
     *
     * @param names nodes with equal scores, in hash order except for the home node
     */
    List<String> leading(List<String> names) {
        List<String> leading = new ArrayList<>(names);
        if (service.sharedIp().isPresent()) {
            SharedIp shared = service.sharedIp().get();
            leading.removeIf(node -> !shared.servesAll(node) || shared.lacksReadyEndpoint(node));
        } else if (readyEndpointsFirst) {
            leading.removeIf(service::lacksReadyEndpoint);
        }
        moveHomeToFront(leading);
        return leading;
    }

    /** Returns the full ranking of the names, which must be in hash order. */
    List<String> rank(List<String> names, Candidates candidates) {
        // The sorts are stable, and run from the least to the most significant rule.
        List<String> ranking = new ArrayList<>(names);
        moveHomeToFront(ranking);
        candidates.sort(ranking);
        if (service.sharedIp().isPresent()) {
            SharedIp shared = service.sharedIp().get();
            ranking.sort(Comparator.comparingInt(shared::countServed)
                    .thenComparingInt(shared::countReady)
                    .reversed());
        } else if (readyEndpointsFirst) {
            ranking.sort(Comparator.comparing(service::lacksReadyEndpoint));
        }
        return ranking;
    }

    private void moveHomeToFront(List<String> names) {
        if (home.isPresent() && names.remove(home.get().name())) {
            names.addFirst(home.get().name());
        }
    }
}
