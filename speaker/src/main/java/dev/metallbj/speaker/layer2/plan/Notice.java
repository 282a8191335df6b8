package dev.metallbj.speaker.layer2.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.StandInChange;
import dev.metallbj.speaker.membership.meta.SilenceReport;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** An occurrence that is reported as a log line, an Event or a metric. Services are identified by namespace/name. */
public sealed interface Notice {
    /** The Service has moved to or from this node. */
    record LeaderChanged(String service, IpAddress ip, String from, String to) implements Notice {}

    /**
     * This node takes over from a failed node.
     *
     * @param isDead false if only its interface has failed
     * @param silentNanos the time since that node was last heard
     * @param heardAt when that was, in monotonic nanoseconds
     */
    record Failover(String service, IpAddress ip, String from, boolean isDead, long silentNanos, long heardAt)
            implements Notice {}

    /** This node was silent for a while, so it now gets more time. */
    record FailoverTimeRaised(SilenceReport silence, Duration failoverTime) implements Notice {}

    /** An ownership state machine has changed its state. This is logged at debug level. */
    record Transition(String service, Target target, String from, String to, String reason, List<String> ranking)
            implements Notice {}

    /**
     * An interface of this node has failed or recovered.
     *
     * @param silentHosts the hosts that no longer reply; empty after a recovery
     */
    record PathChanged(String interfaceName, List<String> silentHosts) implements Notice {}

    /** This node's main link has failed beside a second port, or no longer counts as failed. */
    record MainLinkChanged(String interfaceName, boolean hasFailed) implements Notice {}

    /** This speaker has begun to report a split of the cluster network. */
    record ClusterNetworkLost() implements Notice {}

    /**
     * No node announces the Service, and this speaker is responsible for reporting it.
     *
     * @param from the node that announced it last; empty if none is known
     * @param silentNanos how long ago that node stopped; 0 if that is not known
     */
    record Unannounced(String service, IpAddress ip, String message, String from, long silentNanos) implements Notice {}

    /** A node that gossip considers dead has proven that it runs, so this node does not take over. Reported once per outage. */
    record SplitBrainAvoided(String service, Target target, String other) implements Notice {}

    /** This node starts or stops replying on behalf of a node whose speaker is down. */
    record StandIn(StandInChange change) implements Notice {}

    /** The kernel of another node replies for an IP that its speaker does not announce. */
    record DuplicateAnswer(String service, Claim claim, String other) implements Notice {}

    /** The duplicate replies have stopped, or this node no longer announces the IP. */
    record DuplicateEnded(IpAddress ip) implements Notice {}

    /** A periodic anti-spoofing check has changed whether the interface can be used for a stand-in. */
    record SpoofCheckResult(String interfaceName, boolean isOpen) implements Notice {}

    /**
     * A host that is not a speaker claims an IP. Reported once per MAC address and conflict.
     *
     * @param services the Services that have the IP
     * @param refused whether the IP stays unannounced during the conflict
     */
    record AddressConflict(Set<String> services, Claim claim, boolean refused) implements Notice {}

    /** This node does not announce the Service's IP, because it is the next hop of a route on {@code node}. */
    record GatewayRefused(String service, IpAddress ip, String node, boolean isDefault) implements Notice {}

    /** The default gateways of this node that are in a pool have changed. */
    record GatewaysInPools(Set<IpAddress> ips) implements Notice {}

    /**
     * An address conflict has ended.
     *
     * @param isSolved true if the other host is silent, false if this node no longer announces the IP
     */
    record ConflictEnded(IpAddress ip, boolean isSolved) implements Notice {}
}
