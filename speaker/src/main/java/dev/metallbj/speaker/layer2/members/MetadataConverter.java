package dev.metallbj.speaker.layer2.members;

import dev.metallbj.election.Interfaces;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.election.RuleSet;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts a speaker's gossip metadata into election inputs. Pure. */
final class MetadataConverter {
    private MetadataConverter() {}

    /** Returns the interfaces on which the speaker can announce. */
    static Interfaces interfacesUp(MemberMeta meta) {
        return meta.truncated()
                ? Interfaces.ALL
                : Interfaces.named(meta.interfaces().stream()
                        .map(MemberMeta.Interface::name)
                        .collect(Collectors.toSet()));
    }

    /**
     * Returns which IPs the speaker can announce.
     *
     * @param countsFailures whether to leave out its failed interfaces
     */
    static NodeReachability reach(MemberMeta meta, RuleSet rules, boolean countsFailures) {
        boolean isWhole = !meta.truncated();
        List<NodeReachability.ReachableInterface> places =
                new ArrayList<>(meta.interfaces().size());
        for (MemberMeta.Interface one : meta.interfaces()) {
            Optional<Reach> reach = one.reach();
            isWhole &= reach.isPresent();
            reach.filter(_ -> !countsFailures || !one.hasFailed())
                    .ifPresent(there -> places.add(
                            new NodeReachability.ReachableInterface(one.name(), there.families(), there.networks())));
        }
        return new NodeReachability(meta.isStartingUnder(rules), isWhole, places);
    }

    /** Returns whether both values give the same election results under any one rule set. */
    static boolean areEquivalent(MemberMeta one, MemberMeta other) {
        return one.truncated() == other.truncated()
                && one.starting() == other.starting()
                && one.takeovers().isBooting() == other.takeovers().isBooting()
                && one.isReplaced() == other.isReplaced()
                && one.takeovers().isLeaving() == other.takeovers().isLeaving()
                && one.servicesFirst().equals(other.servicesFirst())
                && one.gateways().equals(other.gateways())
                && one.interfaces().equals(other.interfaces());
    }
}
