package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.election.RuleSet;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.layer2.probe.MainLinkMonitor;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.layer2.probe.ProofClock;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import dev.metallbj.speaker.layer2.probe.Segments;
import dev.metallbj.speaker.layer2.standin.StandIns;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** The state that the evaluations of all Services share. Owned by the announcer's loop thread. */
public final class PlanningContext {
    final String node;
    final ClusterView cluster;
    final Elections elections;
    final Segments segments;
    final HoldingSync sync;
    final ProofTracker proofs;
    final InterfaceMonitor interfaces;
    final MainLinkMonitor mainLink;
    final IsolationCheck isolation;
    final ReconnectTracker reconnects = new ReconnectTracker();
    final StandIns standIns;
    final Consumer<Notice> notices;
    /** The values of {@link ServiceState#unservedSlot}. */
    final UseCounts<Integer> unserved = new UseCounts<>(ServiceState.NO_SLOT);

    GroupSnapshot group = GroupSnapshot.OFF;
    OpenInterfaces open = OpenInterfaces.NONE;
    /** The open interfaces, without those that have only just lost carrier. */
    OpenInterfaces usable = OpenInterfaces.NONE;
    /** False while this speaker is joining the group. It then takes no IPs. */
    boolean mayTakeOver = true;

    /** See {@link AnnouncementPlanner.Network#closedInterface}. */
    boolean isGossipInterfaceClosed;

    Situation.Exit exit = Situation.Exit.NONE;

    /**
     * @param standIn how long to stand in for a speaker whose node is up; zero turns the feature off
     * @param failoverTime {@code --failover-time}, within which the checks before a takeover have to end
     * @param notices receives what is worth a log line, an Event or a metric
     */
    public PlanningContext(
            String node,
            ClusterView cluster,
            HoldingSync sync,
            Gossip gossip,
            ProofClock clock,
            Duration standIn,
            Duration failoverTime,
            Consumer<Notice> notices) {
        this.node = node;
        this.cluster = cluster;
        this.elections = new Elections(cluster);
        this.segments = new Segments(node, elections::addresses);
        this.sync = sync;
        this.interfaces = new InterfaceMonitor(
                node, segments, (name, hosts) -> notices.accept(new Notice.PathChanged(name, hosts)));
        this.mainLink = new MainLinkMonitor(node, segments, interfaces);
        this.proofs = new ProofTracker(node, segments, mainLink, gossip.proofKey(), clock, failoverTime);
        this.isolation = new IsolationCheck(node, sync, interfaces, proofs, gossip::stalledNanos);
        this.standIns = new StandIns(standIn, segments, cluster, gossip, sync);
        this.notices = notices;
    }

    public Segments segments() {
        return segments;
    }

    public HoldingSync sync() {
        return sync;
    }

    public ProofTracker proofs() {
        return proofs;
    }

    public InterfaceMonitor interfaces() {
        return interfaces;
    }

    public StandIns standIns() {
        return standIns;
    }

    /** Returns a live view of {@link Reach#unserved} for this speaker's side. */
    public Set<Integer> unservedSlots() {
        return unserved.inUse();
    }

    /** Passes on the nodes to which a TCP connection is due now, and requests the Leases that are due. */
    public void collectKernelChecks(long now, Consumer<String> out) {
        standIns.collectKernelChecks(now, out);
        standIns.collectLeaseRequests(now, cluster::requestLease);
        isolation.collectKernelChecks(out);
    }

    /** Records that the node has accepted or refused a TCP connection. */
    public void kernelResponded(String other, boolean accepted, long now) {
        standIns.kernelResponded(other, accepted, now);
        isolation.kernelResponded(other);
    }

    public RuleSet rules() {
        return elections.rules();
    }
}
