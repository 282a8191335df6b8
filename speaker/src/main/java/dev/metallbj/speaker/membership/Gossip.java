package dev.metallbj.speaker.membership;

import dev.metallbj.speaker.membership.meta.DirectMessage;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.Set;

/**
 * The announcer's interface to gossip. All methods except {@link #group} are called on the announcer's loop thread.
 * None blocks, and repeated calls are harmless.
 */
public interface Gossip extends GossipHealth {
    /** Returns the latest snapshot with one volatile read, on any thread. The announcer is woken when it changes. */
    GroupSnapshot group();

    /** Returns the pause detector, to which both the gossip loop and the announcer report. Always the same object. */
    PauseDetector pauseDetector();

    /**
     * Opens the port and joins the group, once the caches are synced and the captures are open (behaviour 6.5). Until
     * then, no other speaker knows of this one.
     */
    void open();

    /** Sets this speaker's metadata. */
    void setMetadata(MemberMeta meta);

    /** Sends a message to a live speaker. Delivery is not guaranteed. */
    void send(String node, DirectMessage message);

    /** Connects to a node's gossip port. {@link GossipInbox#kernelResponded} follows if the node is running. */
    void checkKernel(String node);

    /** Returns the key for proof frames, which is derived from the gossip key. It is public if there is no such key. */
    default byte[] proofKey() {
        return new byte[1];
    }

    /** Sets the nodes from which this one would take over an IP. They are probed more closely when they fall silent. */
    void setWatchedNodes(Set<String> nodes);

    /**
     * Joins again after carrier loss on the gossip interface. The phase is {@link GroupSnapshot.Phase#STARTING}
     * meanwhile.
     */
    void rejoin();

    /**
     * After a process pause, asks previously live members whether they still consider this speaker live.
     * {@link GroupSnapshot#confirmedAt} becomes at least {@code since} when one responds, or after 300 ms.
     *
     * @param since a time after the pause, in monotonic nanoseconds
     */
    void confirm(long since);

    /** Notifies the group that this speaker is leaving, and stops gossiping. */
    void leave();

    /** The implementation for when gossip is turned off. */
    Gossip OFF = new Gossip() {
        @Override
        public GroupSnapshot group() {
            return GroupSnapshot.OFF;
        }

        @Override
        public PauseDetector pauseDetector() {
            return PauseDetector.NONE;
        }

        @Override
        public void open() {}

        @Override
        public void setMetadata(MemberMeta meta) {}

        @Override
        public void send(String node, DirectMessage message) {}

        @Override
        public void checkKernel(String node) {}

        @Override
        public void setWatchedNodes(Set<String> nodes) {}

        @Override
        public void rejoin() {}

        @Override
        public void confirm(long since) {}

        @Override
        public void leave() {}
    };
}
