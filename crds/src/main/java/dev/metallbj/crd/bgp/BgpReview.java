package dev.metallbj.crd.bgp;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.Peer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The admission check of one BGP resource. It ignores unresolved references to a profile, Secret or community, which
 * may be created later. It also ignores the errors of other objects, so that users can repair a broken configuration.
 * Immutable.
 *
 * @param problems the errors of the object itself, which apply on every node
 * @param clashes the conflicts with other objects; empty if there are problems
 */
public record BgpReview(List<ConfigProblem> problems, List<Clash> clashes, List<String> warnings) {
    /** A conflict that occurs on the nodes that both objects select. */
    public record Clash(ConfigProblem problem, List<LabelSelector> ownNodes, List<LabelSelector> otherNodes) {
        boolean isEverywhere() {
            return ownNodes.isEmpty() && otherNodes.isEmpty();
        }

        boolean isOn(Map<String, String> nodeLabels) {
            return LabelSelector.matchesAnyOrEmpty(ownNodes, nodeLabels)
                    && LabelSelector.matchesAnyOrEmpty(otherNodes, nodeLabels);
        }
    }

    /** Checks a peer against the stored peers, except the one with the same name that it replaces. */
    public static BgpReview of(BGPPeer resource, List<BGPPeer> stored) {
        FieldValidator fields = new FieldValidator(resource);
        Peer peer = new PeerReader(resource, fields).read(Map.of(), Map.of());
        List<Clash> clashes = new ArrayList<>();
        for (BGPPeer each : without(resource, stored)) {
            FieldValidator otherFields = new FieldValidator(each);
            Peer other = new PeerReader(each, otherFields).read(Map.of(), Map.of());
            if (ownProblems(otherFields).isEmpty() && ConflictRules.sameConnection(peer, other)) {
                FieldValidator conflictFields = new FieldValidator(resource);
                ConflictRules.rejectConnection(peer, other, conflictFields);
                clashes.add(
                        new Clash(conflictFields.problems().getFirst(), peer.nodeSelectors(), other.nodeSelectors()));
            }
        }
        return from(fields, clashes);
    }

    /** Checks an advertisement against the stored ones, except the one with the same name that it replaces. */
    public static BgpReview of(
            BGPAdvertisement resource, List<BGPAdvertisement> stored, List<Pool> pools, List<Community> communities) {
        CommunityResolver names = names(communities);
        FieldValidator fields = new FieldValidator(resource);
        Advertisement own = new BgpAdvertisementReader(resource, fields).read(pools, names);
        List<Clash> clashes = new ArrayList<>();
        for (BGPAdvertisement each : without(resource, stored)) {
            FieldValidator otherFields = new FieldValidator(each);
            Advertisement other = new BgpAdvertisementReader(each, otherFields).read(pools, names);
            Optional<Pool> conflicting = ConflictRules.conflictingPool(own, other, pools);
            if (ownProblems(otherFields).isEmpty() && conflicting.isPresent()) {
                FieldValidator conflictFields = new FieldValidator(resource);
                ConflictRules.rejectAttributes(own, other, conflicting.get(), conflictFields);
                clashes.add(
                        new Clash(conflictFields.problems().getFirst(), own.nodeSelectors(), other.nodeSelectors()));
            }
        }
        return from(fields, clashes);
    }

    /** Checks a Community against the stored ones, except the one with the same name that it replaces. */
    public static BgpReview of(Community resource, List<Community> stored) {
        FieldValidator fields = new FieldValidator(resource);
        names(without(resource, stored)).define(resource, fields);
        return from(fields, List.of());
    }

    /** Checks a profile, which does not depend on other objects. */
    public static BgpReview of(BFDProfile resource) {
        FieldValidator fields = new FieldValidator(resource);
        BfdProfileReader.read(resource, fields);
        return from(fields, List.of());
    }

    /** Returns whether the result of {@link #problemsOn} depends on the nodes. */
    public boolean needsNodes() {
        return !clashes.stream().allMatch(Clash::isEverywhere);
    }

    /** Returns the object's own problems or, if it has none, its conflicts on the nodes with these labels. */
    public List<ConfigProblem> problemsOn(Collection<Map<String, String>> nodes) {
        return problems.isEmpty()
                ? clashes.stream()
                        .filter(clash -> clash.isEverywhere() || nodes.stream().anyMatch(clash::isOn))
                        .map(Clash::problem)
                        .toList()
                : problems;
    }

    private static BgpReview from(FieldValidator fields, List<Clash> clashes) {
        List<ConfigProblem> problems = ownProblems(fields);
        return new BgpReview(
                problems,
                problems.isEmpty() ? clashes : List.of(),
                fields.warnings().stream().map(ConfigProblem::toString).toList());
    }

    private static List<ConfigProblem> ownProblems(FieldValidator fields) {
        return fields.problems().stream()
                .filter(problem -> problem.rule() != ConfigProblem.Rule.UNRESOLVED_REFERENCE)
                .toList();
    }

    private static CommunityResolver names(List<Community> communities) {
        CommunityResolver names = new CommunityResolver();
        communities.forEach(community -> names.define(community, new FieldValidator(community)));
        return names;
    }

    private static <T extends BgpResource<?>> List<T> without(T resource, List<T> stored) {
        return stored.stream()
                .filter(other -> !other.name().equals(resource.name()))
                .toList();
    }
}
