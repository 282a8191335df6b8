package dev.metallbj.election;

import dev.metallbj.config.L2Advertisement;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The rules by which a node is no candidate, in the order in which they are asked (behaviour 5.4). */
public enum Exclusion {
    NO_LIVE_SPEAKER(
            "no live speaker", "", (node, about) -> !about.nodes.members().isLive(node.name())),
    NETWORK_UNAVAILABLE("condition NetworkUnavailable is True", "", (node, _) -> node.networkUnavailable()),
    EXCLUDED_BY_LABEL(
            "label " + NodeView.EXCLUDE_LABEL,
            "to use them anyway, remove the label or start the speakers with --ignore-exclude-lb",
            (node, about) -> about.nodes.isExcluded(node)),
    NOT_SELECTED(
            "not selected by any L2Advertisement for the service",
            "",
            (node, about) -> !Candidates.isSelected(node, about.advertisements)),
    NO_LOCAL_ENDPOINT(
            "externalTrafficPolicy is Local and there is no usable endpoint on the node",
            "",
            (node, about) -> about.lacksEndpoint(node.name())),
    ADDRESS_OF_ANOTHER_NODE(
            "the address belongs to another node",
            "remove node addresses from the pool, or give the service another IP",
            (node, about) -> about.isAddressOfAnother(node.name())),
    NO_INTERFACE(
            "none of the allowed interfaces is up",
            "",
            (node, about) -> about.nodes.rules().interfacesUp()
                    && !about.nodes.isAnyUp(node.name(), Candidates.interfacesOf(node, about.advertisements)));

    /**
     * What the rules look at beside the node.
     *
     * @param advertisements that apply to the Service
     * @param canServe whether traffic for the Service finds an endpoint on a node
     * @param owner the node that has one of the Service's addresses itself
     */
    record Scope(
            NodeSnapshot nodes,
            List<L2Advertisement> advertisements,
            Predicate<String> canServe,
            Optional<String> owner) {
        /** {@link #NO_LOCAL_ENDPOINT}. */
        boolean lacksEndpoint(String node) {
            return !canServe.test(node);
        }

        /** {@link #ADDRESS_OF_ANOTHER_NODE}. */
        boolean isAddressOfAnother(String node) {
            return owner.isPresent() && !owner.get().equals(node);
        }

        /** The first rule by which the node is no candidate, or empty if it is one. */
        Optional<Exclusion> of(NodeView node) {
            for (Exclusion rule : ALL) {
                if (rule.test.excludes(node, this)) {
                    return Optional.of(rule);
                }
            }
            return Optional.empty();
        }
    }

    private interface Test {
        boolean excludes(NodeView node, Scope about);
    }

    private static final List<Exclusion> ALL = List.of(values());

    private final String text;
    private final String remedy;

    @SuppressWarnings("ImmutableEnumChecker") // none of the tests above has a state
    private final Test test;

    Exclusion(String text, String remedy, Test test) {
        this.text = text;
        this.remedy = remedy;
        this.test = test;
    }

    /** What a person may do about it, for events; empty where that is plain. */
    public String remedy() {
        return remedy;
    }

    /** A phrase for events, to follow the names of nodes. */
    @Override
    public String toString() {
        return text;
    }
}
