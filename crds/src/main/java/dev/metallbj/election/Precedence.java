package dev.metallbj.election;

import dev.metallbj.config.HomeNode;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** How the candidates of a single Service rank, beside what {@link Candidates} knows for thousands: by its endpoints and its home (rule set 3). */
final class Precedence {
    private final Endpoints endpoints;
    private final boolean looksAtReady;
    private final Optional<HomeNode> home;

    Precedence(ServiceView service, NodeSnapshot snapshot) {
        RuleSet rules = snapshot.rules();
        this.endpoints = service.endpoints();
        this.looksAtReady = rules.readyEndpointsFirst() && service.trafficPolicy() == TrafficPolicy.LOCAL;
        this.home = rules.homes() ? service.home() : Optional.empty();
    }

    /** These names, and the home. */
    List<String> withHome(List<String> names) {
        if (home.isEmpty() || names.contains(home.get().name())) {
            return names;
        }
        List<String> more = new ArrayList<>(names);
        more.add(home.get().name());
        return more;
    }

    /**
     * Those before whom none can rank by these rules, in their order.
     *
     * @param names of equal scores, in the order of their hashes but for the home
     */
    List<String> leading(List<String> names) {
        List<String> leading = new ArrayList<>(names);
        if (looksAtReady) {
            leading.removeIf(this::isEnding);
        }
        homeFirst(leading);
        return leading;
    }

    /** All of these names in their order; they come in that of their hashes. */
    List<String> rank(List<String> names, Candidates candidates) {
        // From the rule that counts least to the one that counts most: each leaves equals as they are.
        List<String> ranking = new ArrayList<>(names);
        homeFirst(ranking);
        candidates.sort(ranking);
        if (looksAtReady) {
            ranking.sort(Comparator.comparing(this::isEnding));
        }
        return ranking;
    }

    private void homeFirst(List<String> names) {
        if (home.isPresent() && names.remove(home.get().name())) {
            names.addFirst(home.get().name());
        }
    }

    private boolean isEnding(String node) {
        return looksAtReady && !endpoints.readyNodes().contains(node);
    }
}
