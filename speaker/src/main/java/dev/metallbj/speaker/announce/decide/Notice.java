package dev.metallbj.speaker.announce.decide;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.inquiry.Target;
import dev.metallbj.speaker.packet.Claim;
import dev.metallbj.speaker.standin.News;
import java.util.List;
import java.util.Set;

/** What turns up beside a decision and is worth a log line, an Event or a metric. Services are namespace/name. */
public sealed interface Notice {
    /** The Service has another owner than before; one of both is this node. */
    record LeaderChanged(String service, IpAddress ip, String from, String to) implements Notice {}

    /**
     * This node takes over from a dead one.
     *
     * @param silentNanos since its last sign of life
     */
    record Failover(String service, IpAddress ip, String from, long silentNanos) implements Notice {}

    /** An ownership state machine has changed its state. This is logged at debug level. */
    record Transition(String service, Target target, String from, String to, String reason, List<String> ranking)
            implements Notice {}

    /**
     * This node has lost or regained contact with the other speakers on an interface, while gossip works.
     *
     * @param silentNodes the speakers that no longer reply; empty when contact is restored
     */
    record PathChanged(String interfaceName, List<String> silentNodes) implements Notice {}

    /** No node announces the Service, and this speaker is the one to say so. */
    record Unannounced(String service, IpAddress ip, String message) implements Notice {}

    /** A node that gossip holds for dead answers on the wire: this one stands by instead of answering beside it. Once for each outage. */
    record SplitBrainAvoided(String service, Target target, String other) implements Notice {}

    /** This node begins or ceases to answer in the name of another one, whose speaker is away. */
    record StandIn(News news) implements Notice {}

    /** Another node, which does not announce the address, answers for it by itself. */
    record DuplicateAnswer(String service, Claim claim, String other) implements Notice {}

    /** No other node answers for the address any more, or it is not announced here. */
    record DuplicateOver(IpAddress ip) implements Notice {}

    /** Frames in another node's name pass the switch behind the interface again, or do not: found when nobody waited for it. */
    record Passage(String interfaceName, boolean isOpen) implements Notice {}

    /**
     * A machine that is no speaker claims an address. Once for each MAC and conflict.
     *
     * @param services those that have the address
     * @param refused whether it is not announced while the conflict lasts
     */
    record AddressConflict(Set<String> services, Claim claim, boolean refused) implements Notice {}

    /**
     * That is over.
     *
     * @param isSolved whether the other machine is silent; otherwise the address is not announced here any more
     */
    record ConflictOver(IpAddress ip, boolean isSolved) implements Notice {}
}
