package dev.metallbj.speaker.membership.agent;

import dev.metallbj.speaker.membership.GossipInbox;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The callbacks from gossip to the rest of the speaker. All run on the gossip thread and must not block.
 *
 * @param pods supplies the speaker Pods, with or without this node's; called after {@link MemberlistGossip#podsChanged}
 * @param nodes supplies the node names, empty while unknown; called after {@link MemberlistGossip#nodesChanged}
 * @param isNodeUp whether the node reports to Kubernetes, in which case its speaker should be running
 * @param onChange called after a new group snapshot is published
 * @param heartbeat called in each loop iteration, at least every few seconds
 * @param inbox receives direct messages and the results of kernel checks
 */
public record GossipCallbacks(
        Supplier<? extends Collection<SpeakerPod>> pods,
        Supplier<? extends Collection<String>> nodes,
        Predicate<String> isNodeUp,
        Runnable onChange,
        Runnable heartbeat,
        GossipInbox inbox,
        MemberlistMetrics metrics,
        GossipProblemListener problems) {
    /** Creates the callbacks for a group outside a cluster, in which every member counts. */
    public GossipCallbacks(
            Supplier<? extends Collection<SpeakerPod>> pods,
            Runnable onChange,
            Runnable turned,
            MemberlistMetrics metrics,
            GossipProblemListener problems) {
        this(pods, List::of, _ -> false, onChange, turned, GossipInbox.NONE, metrics, problems);
    }
}
