package dev.metallbj.speaker.announce.members;

import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeReach;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.announce.decide.ClusterView;
import dev.metallbj.speaker.announce.telemetry.AnnouncementLog;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Phase;
import dev.metallbj.speaker.memberlist.meta.MemberMeta;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Who may be elected: whose speaker is live, and by which rules all of them elect. Owned by the announcer's loop thread. */
public final class LiveSpeakers {
    private final String node;
    private final boolean ignoreExcludeLabel;
    private final ClusterView cluster;
    private final AnnouncementLog log;
    private final RuleNegotiation negotiation;
    private RuleNegotiation.InForce rules = RuleNegotiation.OFF;

    /** MetalLB's speakers that are live, as they were last told of. */
    private List<String> originals = List.of();

    /** Without gossip, in the last snapshot. */
    private Members byPods = Members.EVERY_NODE;

    private Set<String> gone = Set.of();

    /**
     * Nobody is known yet.
     *
     * @param ignoreExcludeLabel {@code --ignore-exclude-lb}
     * @param newestRules number of the newest rule set that this speaker knows
     */
    public LiveSpeakers(
            String node, boolean ignoreExcludeLabel, int newestRules, ClusterView cluster, AnnouncementLog log) {
        this.node = node;
        this.ignoreExcludeLabel = ignoreExcludeLabel;
        this.negotiation = new RuleNegotiation(newestRules);
        this.cluster = cluster;
        this.log = log;
    }

    /**
     * All nodes, as they are now.
     *
     * @param own what this speaker says about itself
     * @param leaving whether this node counts no more
     */
    public NodeSnapshot snapshot(Group group, MemberMeta own, boolean leaving, long now) {
        if (group.phase() == Phase.OFF) {
            rules = RuleNegotiation.OFF;
            Members present = cluster.members();
            gone = byPods.missingIn(present);
            byPods = present;
            return new NodeSnapshot(cluster.nodes(), present, ignoreExcludeLabel, rules.rules());
        }
        rules = negotiate(group, now);
        Members live = Members.of(staying(group));
        // Only of who is live: one that was met on the wire has shown that it can announce, whatever it said before.
        Map<String, Interfaces> up = new HashMap<>();
        up.put(node, SpeakerWords.interfacesUp(own));
        Map<String, NodeReach> reach = new HashMap<>();
        // Where nobody hears that this one is starting, nobody counts it.
        reach.put(
                node,
                group.hasLive()
                        ? SpeakerWords.reach(own)
                        : SpeakerWords.reach(own).started());
        group.peers()
                .forEach((other, peer) -> peer.meta().ifPresent(meta -> {
                    if (peer.isLive()) {
                        up.put(other, SpeakerWords.interfacesUp(meta));
                        reach.put(other, SpeakerWords.reach(meta));
                    } else {
                        // Its last word, should it be met on the wire: it goes by that itself, and has started since.
                        reach.put(other, SpeakerWords.reach(meta).started());
                    }
                }));
        return new NodeSnapshot(cluster.nodes(), leaving ? live : live.with(node), ignoreExcludeLabel, rules.rules())
                .withInterfacesUp(up)
                .withReach(reach);
    }

    /** Who ends and is followed by another speaker on its node is no candidate any more, though gossip still knows it. */
    private static Set<String> staying(Group group) {
        Set<String> staying = group.live();
        group.peers()
                .forEach((name, peer) ->
                        peer.meta().filter(meta -> meta.absence().isReplaced()).ifPresent(_ -> staying.remove(name)));
        return staying;
    }

    /** Number of the rule set in use, to be told to the others. */
    public int rulesInUse() {
        return rules.number();
    }

    /** Monotonic nanoseconds: when other rules may hold although nobody came or went. */
    public long askAgain() {
        return rules.askAgain();
    }

    /** The nodes that the last snapshot has lost, where the API says who is a member; gossip's are known from the {@link GroupChange}. */
    public Set<String> takeGone() {
        Set<String> taken = gone;
        gone = Set.of();
        return taken;
    }

    private RuleNegotiation.InForce negotiate(Group group, long now) {
        Map<String, String> versions = new HashMap<>();
        cluster.speakerPods().forEach(pod -> versions.put(pod.node(), pod.version()));
        Map<String, RuleNegotiation.Peer> live = new HashMap<>();
        group.peers().forEach((other, peer) -> {
            if (peer.isLive()) {
                RuleNegotiation.Peer original = new RuleNegotiation.Original(versions.getOrDefault(other, ""));
                live.put(
                        other,
                        peer.meta()
                                .<RuleNegotiation.Peer>map(
                                        meta -> new RuleNegotiation.Ours(meta.newestRules(), meta.rulesInUse()))
                                .orElse(original));
            }
        });
        tellOfOriginals(live);
        RuleNegotiation.InForce present = negotiation.decide(now, group.joinedAt(), live);
        log.rules(rules.number(), present.number());
        return present;
    }

    private void tellOfOriginals(Map<String, RuleNegotiation.Peer> live) {
        List<String> present = new ArrayList<>();
        live.forEach((other, peer) -> {
            if (peer instanceof RuleNegotiation.Original original) {
                present.add("node " + other + " (version "
                        + (original.version().isEmpty() ? "unknown" : original.version()) + ")");
            }
        });
        Collections.sort(present);
        if (present.equals(originals)) {
            return;
        }
        if (present.isEmpty()) {
            log.noOriginals();
        } else {
            log.originals(present, originals.isEmpty());
        }
        originals = List.copyOf(present);
    }
}
