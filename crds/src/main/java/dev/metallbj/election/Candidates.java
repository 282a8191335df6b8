package dev.metallbj.election;

import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.election.NodeReachability.AddressKind;
import dev.metallbj.election.NodeReachability.Fit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes that may announce Services with the same advertisements and the same kind of IPs, with their ranking before
 * the hash. Only the location of a Service's endpoints is left out. Thousands of Services share one instance.
 */
final class Candidates {
    /** A node's score. A criterion that the rule set ignores has the same value for all nodes. */
    private record Score(boolean isOutsideSubnet, Forwarding forwarding, int fit, boolean isCordoned, int preference) {
        /** The best score sorts first. */
        private static final Comparator<Score> ORDER = Comparator.comparing(Score::isOutsideSubnet)
                .thenComparing(Score::forwarding)
                .thenComparing(Comparator.comparingInt(Score::fit).reversed())
                .thenComparing(Score::isCordoned)
                .thenComparing(Comparator.comparingInt(Score::preference).reversed());
    }

    private static final Score LAST = new Score(true, Forwarding.NETWORK_UNAVAILABLE, 0, true, Integer.MIN_VALUE);

    private final NodeSnapshot snapshot;
    private final List<Layer2Advertisement> advertisements;
    private final List<AddressKind> addresses;
    private final Map<String, Score> scores = new HashMap<>();
    private final boolean allScoresEqual;
    private final Score best;

    /** @param addresses the kinds of the Services' IPs, in order; empty if the rule set ignores them */
    Candidates(NodeSnapshot snapshot, List<Layer2Advertisement> advertisements, List<AddressKind> addresses) {
        this.snapshot = snapshot;
        this.advertisements = List.copyOf(advertisements);
        this.addresses = addresses;
        Exclusion.Scope rules = new Exclusion.Scope(snapshot, this.advertisements, _ -> true, Optional.empty());
        Map<String, NodeView> nodes = new HashMap<>();
        for (String name : snapshot.nodeNames()) {
            snapshot.node(name).filter(node -> rules.of(node).isEmpty()).ifPresent(node -> nodes.put(name, node));
        }
        // A speaker that is known only from its frames has published no metadata, and has received none from this
        // speaker. The two elect the same winner only if neither uses the metadata.
        boolean allReported = !snapshot.rules().isClassic()
                && nodes.keySet().stream().allMatch(name -> snapshot.reach(name).isPresent());
        nodes.forEach(
                (name, node) -> scores.put(name, score(node, allReported ? snapshot.reach(name) : Optional.empty())));
        Set<Score> distinct = new HashSet<>(scores.values());
        this.allScoresEqual = distinct.size() <= 1;
        this.best = distinct.stream().min(Score.ORDER).orElse(LAST);
    }

    /**
     * Returns whether these advertisements give the same candidates. Hundreds of pools may each have an advertisement
     * that selects the same nodes.
     *
     * @param kinds the kinds of the Service's IPs
     */
    boolean appliesTo(List<Layer2Advertisement> others, List<AddressKind> kinds) {
        if (others.size() != advertisements.size() || !kinds.equals(addresses)) {
            return false;
        }
        for (int i = 0; i < others.size(); i++) {
            Layer2Advertisement one = advertisements.get(i);
            Layer2Advertisement other = others.get(i);
            if (!(one.nodeSelectors().equals(other.nodeSelectors())
                    && one.interfaces().equals(other.interfaces())
                    && one.preferredNodes().equals(other.preferredNodes()))) {
                return false;
            }
        }
        return true;
    }

    Set<String> names() {
        return scores.keySet();
    }

    boolean contains(String node) {
        return scores.containsKey(node);
    }

    /** Returns the given candidates that have the best score, in the same order. */
    List<String> leading(List<String> names) {
        return allScoresEqual
                ? names
                : names.stream().filter(name -> best.equals(scores.get(name))).toList();
    }

    /** Sorts candidates by score. The sort is stable. */
    void sort(List<String> names) {
        if (!allScoresEqual) {
            names.sort(Comparator.comparing(name -> scores.getOrDefault(name, LAST), Score.ORDER));
        }
    }

    private Score score(NodeView node, Optional<NodeReachability> reach) {
        RuleSet rules = snapshot.rules();
        int preference = 0;
        for (Layer2Advertisement advertisement : advertisements) {
            if (rules.includes(RuleSet.CLASSIC) && advertisement.selectsNode(node.labels())) {
                preference += advertisement.preference(node.labels());
            }
        }
        boolean isCordoned = !rules.isClassic() && node.unschedulable();
        Forwarding forwarding = snapshot.forwarding(node, reach);
        if (reach.isEmpty()) {
            return new Score(false, forwarding, 0, isCordoned, preference);
        }
        Interfaces allowed = interfacesOf(node, advertisements);
        boolean isOutsideSubnet = true;
        int sum = 0;
        for (AddressKind address : addresses) {
            Fit fit = reach.get().fit(address, allowed);
            isOutsideSubnet &= fit != Fit.IN_NETWORK;
            sum += fit.weight();
        }
        return new Score(isOutsideSubnet, forwarding, sum, isCordoned, preference);
    }

    static boolean isSelected(NodeView node, List<Layer2Advertisement> advertisements) {
        for (Layer2Advertisement advertisement : advertisements) {
            if (advertisement.selectsNode(node.labels())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the interfaces allowed by the advertisements that select the node. */
    static Interfaces interfacesOf(NodeView node, List<Layer2Advertisement> advertisements) {
        Set<String> names = new HashSet<>();
        boolean allowsAll = false;
        for (Layer2Advertisement advertisement : advertisements) {
            if (advertisement.selectsNode(node.labels())) {
                allowsAll |= advertisement.interfaces().isEmpty();
                names.addAll(advertisement.interfaces());
            }
        }
        return allowsAll ? Interfaces.all(names) : Interfaces.named(names);
    }
}
