package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.StandIns;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The state that the evaluations of all Services share. Owned by the announcer's loop thread. */
final class PlanningContext {
    final String node;
    final ClusterView cluster;
    final Elections elections;
    final Neighbors neighbors;
    final Prober prober;
    final StandIns standIns;
    final Consumer<Notice> notices;

    /** IPs to claim again because another speaker claims them. */
    final Set<IpAddress> defenses = new HashSet<>();

    /** Unicast claims of the liveness address. Each asks another speaker to claim its IPs again. */
    final Set<ProbeRequest> claimRequests = new LinkedHashSet<>();

    /** The API revision that this speaker gossips as read. */
    long viewRevision;

    /** This speaker's API revision when it last released an IP on interfaces where it hears no speaker. */
    long releaseRevision;

    GroupSnapshot group = GroupSnapshot.OFF;
    OpenInterfaces open = OpenInterfaces.NONE;

    /** False while this speaker is joining the group. It then takes no IPs, and keeps those that it has. */
    boolean mayTakeOver = true;

    boolean leaving;

    /** Whether another speaker will follow this one on its node. */
    boolean replaced;

    /** The nodes that have a speaker Pod, other than this one. */
    Set<String> speakerNodes = Set.of();

    private long newestRelease;
    private Optional<Boolean> mayHaveTakenOverIps = Optional.empty();

    PlanningContext(
            String node,
            ClusterView cluster,
            Neighbors neighbors,
            Prober prober,
            StandIns standIns,
            Consumer<Notice> notices) {
        this.node = node;
        this.cluster = cluster;
        this.elections = new Elections(cluster);
        this.neighbors = neighbors;
        this.prober = prober;
        this.standIns = standIns;
        this.notices = notices;
    }

    /** Asks the node's speaker to claim its IPs on the interface again. */
    void requestClaims(String other, String interfaceName) {
        neighbors
                .mac(other, interfaceName)
                .ifPresent(mac -> claimRequests.add(new ProbeRequest(
                        new Target(LivenessProbe.TARGET, interfaceName),
                        List.of(mac),
                        ProbeRateLimiter.Purpose.HAND_OVER)));
    }

    /** Returns whether the node has yet to confirm that it has read the API up to {@link #releaseRevision}. */
    boolean hasOlderView(String other) {
        return group.takeovers(other).viewRevision() < releaseRevision;
    }

    /** Confirms the revisions at which other speakers have released IPs, as far as this one has read them. */
    void confirmReleases() {
        if (viewRevision < newestRelease) {
            // Lists advance with every kind of object, so other speakers might never reach the list's own revision.
            viewRevision = Math.max(cluster.revision(), Math.min(cluster.listRevision(), newestRelease));
        }
    }

    /** Applies a change of the group or of the speaker Pods. */
    void follow(GroupSnapshot current) {
        group = current;
        newestRelease = group.live().stream()
                .mapToLong(other -> group.takeovers(other).releaseRevision())
                .max()
                .orElse(0);
        speakerNodes = cluster.speakerPods().stream()
                .map(SpeakerPod::node)
                .filter(name -> !name.equals(node))
                .collect(Collectors.toSet());
        mayHaveTakenOverIps = Optional.empty();
    }

    /**
     * Returns whether any other speaker may announce IPs that it took over. One that gossip cannot reach always may.
     */
    boolean mayHaveTakenOverIps() {
        if (mayHaveTakenOverIps.isEmpty()) {
            mayHaveTakenOverIps = Optional.of(!speakerNodes.stream().allMatch(neighbors::isLive)
                    || group.live().stream().anyMatch(this::hasTakenOverIps));
        }
        return mayHaveTakenOverIps.orElseThrow();
    }

    /** Returns whether the node announces IPs that it took over, or knows home nodes that this speaker has not read. */
    boolean hasTakenOverIps(String other) {
        return neighbors
                .meta(other)
                .filter(meta -> meta.takeovers().holdsIps() || meta.homes().seen() > cluster.homeRevision())
                .isPresent();
    }
}
