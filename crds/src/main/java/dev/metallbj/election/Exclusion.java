package dev.metallbj.election;

import dev.metallbj.config.Layer2Advertisement;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The rules that exclude a node from the candidates, in the order in which they are checked (behaviour 5.4). */
public enum Exclusion {
    NO_LIVE_SPEAKER(
            "no live speaker", "", (node, scope) -> !scope.nodes.members().isLive(node.name())),
    NETWORK_UNAVAILABLE(
            "condition NetworkUnavailable is True",
            "",
            (node, scope) -> node.networkUnavailable() && scope.nodes.rules().isClassic()),
    EXCLUDED_BY_LABEL(
            "label " + NodeView.EXCLUDE_LABEL,
            "to use them anyway, remove the label or start the speakers with --ignore-exclude-lb",
            (node, scope) -> scope.nodes.isExcluded(node)),
    NOT_SELECTED(
            "not selected by any L2Advertisement for the service",
            "",
            (node, scope) -> !Candidates.isSelected(node, scope.advertisements)),
    NO_LOCAL_ENDPOINT(
            "externalTrafficPolicy is Local and there is no usable endpoint on the node",
            "",
            (node, scope) -> scope.lacksEndpoint(node.name())),
    ADDRESS_OF_ANOTHER_NODE(
            "the address belongs to another node",
            "give the service another IP, and remove node addresses from the pool",
            (node, scope) -> scope.isAddressOfAnother(node.name())),
    NO_INTERFACE(
            "none of the allowed interfaces is up",
            "",
            (node, scope) -> !scope.nodes.rules().isClassic()
                    && !scope.nodes.isAnyUp(node.name(), Candidates.interfacesOf(node, scope.advertisements)));

    /**
     * The rules' inputs other than the node.
     *
     * @param advertisements those that apply to the Service
     * @param canServe whether the Service's traffic finds an endpoint on a node
     * @param owner the node whose own address is one of the Service's IPs
     */
    record Scope(
            NodeSnapshot nodes,
            List<Layer2Advertisement> advertisements,
            Predicate<String> canServe,
            Optional<String> owner) {
        /** Returns whether {@link #NO_LOCAL_ENDPOINT} excludes the node. */
        boolean lacksEndpoint(String node) {
            return !canServe.test(node);
        }

        /** Returns whether {@link #ADDRESS_OF_ANOTHER_NODE} excludes the node. */
        boolean isAddressOfAnother(String node) {
            return owner.isPresent() && !owner.get().equals(node);
        }

        /** Returns the first rule that excludes the node; empty if it is a candidate. */
        Optional<Exclusion> of(NodeView node) {
            for (Exclusion rule : ALL) {
                if (rule.check.excludes(node, this)) {
                    return Optional.of(rule);
                }
            }
            return Optional.empty();
        }
    }

    private interface Check {
        boolean excludes(NodeView node, Scope scope);
    }

    private static final List<Exclusion> ALL = List.of(values());

    private final String text;
    private final String remedy;

    @SuppressWarnings("ImmutableEnumChecker") // The checks above are stateless.
    private final Check check;

    Exclusion(String text, String remedy, Check check) {
        this.text = text;
        this.remedy = remedy;
        this.check = check;
    }

    /** Returns the suggested fix for Events; empty if it is obvious. */
    public String remedy() {
        return remedy;
    }

    /** Returns the phrase that follows the node names in an Event. */
    @Override
    public String toString() {
        return text;
    }
}
