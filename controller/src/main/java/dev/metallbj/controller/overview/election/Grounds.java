package dev.metallbj.controller.overview.election;

import static java.util.Objects.requireNonNull;

import dev.metallbj.config.L2Advertisement;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.Placement;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a Service is announced by its node, and not by another.
 *
 * @param rules that led there, a sentence each, in their order
 * @param others why not, by node: first those that come next, then those that cannot
 */
public record Grounds(List<String> rules, List<NotThere> others) {
    /** Others that are named; of a thousand nodes nobody reads all. */
    private static final int MOST = 50;

    /** Another node, and what speaks against it. */
    public record NotThere(String node, String text) {}

    /** Looks at one Service alone. */
    private record Case(Observed seen, SeenService service, ServiceView view, Placement placement, String there) {
        private List<L2Advertisement> advertisements() {
            return placement.advertisements().stream()
                    .filter(one -> one.selectsService(view.labels()))
                    .toList();
        }

        private int preference(String node) {
            NodeView one = node(node);
            return advertisements().stream()
                    .filter(advertisement -> advertisement.selectsNode(one.labels()))
                    .mapToInt(advertisement -> advertisement.preference(one.labels()))
                    .sum();
        }

        private NodeView node(String name) {
            return requireNonNull(seen.nodes().get(name), name).view();
        }

        private boolean lacksReadyEndpoint(String node) {
            return view.trafficPolicy() == TrafficPolicy.LOCAL
                    && !view.endpoints().readyNodes().contains(node);
        }

        private boolean isHome(String node) {
            return view.home().filter(home -> home.name().equals(node)).isPresent();
        }

        /** The first rule by which it ranks behind. */
        private String behind(String other) {
            if (lacksReadyEndpoint(other) && !lacksReadyEndpoint(there)) {
                return "Its endpoints are about to end, those of " + there + " are not.";
            }
            if (node(other).unschedulable() && !node(there).unschedulable()) {
                return "It is cordoned, so it comes last.";
            }
            if (preference(other) < preference(there)) {
                return "preferredNodeSelectors give it " + preference(other) + ", and " + there + " "
                        + preference(there) + ".";
            }
            return isHome(there)
                    ? "It could. The address is at home on " + there + " and moves only when that node goes."
                    : "It could. Among equals a hash of node and address decides, for " + there + ".";
        }
    }

    /**
     * Explains.
     *
     * @param there the node that announces it; the decision may be for another one
     */
    public static Grounds of(
            SeenService service, String there, Announce decision, Electorate electorate, Observed seen) {
        Optional<ServiceView> view = electorate.view(service);
        Optional<Placement> placement = view.flatMap(one -> Placement.of(seen.config(), one.ips()));
        if (placement.isEmpty() || !seen.nodes().containsKey(there)) {
            return new Grounds(List.of(), List.of());
        }
        Case about = new Case(seen, service, view.orElseThrow(), placement.get(), there);
        List<NotThere> others = new ArrayList<>();
        for (String candidate : decision.ranking()) {
            if (!candidate.equals(there) && others.size() < MOST) {
                others.add(new NotThere(candidate, about.behind(candidate)));
            }
        }
        for (Excluded excluded : electorate.excluded(service)) {
            for (String node : excluded.nodes()) {
                if (!node.equals(there) && others.size() < MOST) {
                    others.add(new NotThere(node, "It cannot: " + excluded.rule() + "."));
                }
            }
        }
        return new Grounds(rules(about, decision), others);
    }

    /** These, then those. */
    public Grounds and(Grounds more) {
        return new Grounds(
                Stream.concat(rules.stream(), more.rules.stream()).toList(),
                Stream.concat(others.stream(), more.others.stream()).toList());
    }

    private static List<String> rules(Case about, Announce decision) {
        List<String> rules = new ArrayList<>();
        List<String> names =
                about.advertisements().stream().map(L2Advertisement::name).toList();
        rules.add("Its address is in the pool " + about.placement.pool() + ", which "
                + (names.size() == 1 ? "the L2Advertisement " : "the L2Advertisements ") + Words.list(names)
                + (names.size() == 1 ? " announces." : " announce."));
        int candidates = decision.ranking().size();
        rules.add(
                candidates == 1
                        ? "Only " + decision.winner() + " can announce it."
                        : Words.count(candidates, "node") + " of "
                                + about.seen.nodes().size() + " can announce it.");
        if (!decision.winner().equals(about.there)) {
            rules.add("By what the API says it would be " + decision.winner()
                    + ". The speakers know more: the networks of"
                    + " their interfaces, and who of them was there first.");
        } else if (candidates > 1) {
            rules.add(decisive(about, decision.ranking().get(1)));
        }
        return rules;
    }

    private static String decisive(Case about, String next) {
        if (about.preference(next) < about.preference(about.there)) {
            return "preferredNodeSelectors prefer " + about.there + ".";
        }
        if (about.isHome(about.there)) {
            return "It is at home on " + about.there
                    + " (annotation metallb.io/home), and moves only when that node goes.";
        }
        return "Next after " + about.there + " comes " + next + ". " + about.behind(next);
    }
}
