package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.ReplyTo;
import dev.metallbj.memberlist.wire.Versions;

/** Manages the local node's entry: its incarnation, which only it may raise, and its alive broadcasts. */
final class LocalNode {
    private static final long MAX_INCARNATION = 0xffff_ffffL;

    private final Node node;
    private final Versions initialVersions;
    private final ReplyTo replyTo;
    private final Outbox outbox;
    private final Awareness awareness;
    private boolean leaving;

    LocalNode(Self self, NodeTable nodes, Outbox outbox, Awareness awareness, long now) {
        this.node = new Node(self.name(), self.endpoint(), self.meta(), self.versions(), nodes, now);
        this.initialVersions = self.versions();
        this.replyTo =
                new ReplyTo(Bytes.of(self.endpoint().address()), self.endpoint().port(), self.name());
        this.outbox = outbox;
        this.awareness = awareness;
        node.alive(self.endpoint(), self.meta(), self.versions(), 1, now);
        nodes.add(node);
        announce();
    }

    Node node() {
        return node;
    }

    boolean isLeaving() {
        return leaving;
    }

    void leave() {
        leaving = true;
    }

    ReplyTo replyTo() {
        return replyTo;
    }

    Message.Alive alive() {
        return new Message.Alive(
                node.incarnation(),
                node.name(),
                Bytes.of(node.endpoint().address()),
                node.endpoint().port(),
                node.meta(),
                node.versions());
    }

    /**
     * Refutes an update about this node. As in hashicorp/memberlist, the broadcast is queued under the address, so it
     * does not replace an earlier one that is queued under the name.
     *
     * @param accused the update's incarnation; the maximum value cannot be refuted and is ignored
     */
    void refute(long accused) {
        if (accused >= MAX_INCARNATION || node.incarnation() >= MAX_INCARNATION) {
            return;
        }
        node.raiseIncarnation(Math.max(node.incarnation(), accused) + 1);
        awareness.apply(1);
        outbox.note(Note.REFUTED, node.name());
        outbox.broadcast(Endpoint.text(node.endpoint().address()), alive());
    }

    void changeMeta(Bytes meta, long now) {
        Self.checkMeta(meta);
        change(meta, node.versions(), now);
    }

    /** Adopts the group's versions, because a node with incompatible versions cannot join. */
    void adoptVersions(Versions versions, long now) {
        change(node.meta(), versions, now);
    }

    /** Restores the initial versions, which all listed nodes are compatible with. */
    void restoreVersions(long now) {
        if (!node.versions().equals(initialVersions)) {
            adoptVersions(initialVersions, now);
        }
    }

    private void change(Bytes meta, Versions versions, long now) {
        if (leaving) {
            return; // an alive message with a higher incarnation would undo the leave
        }
        long next = Math.min(node.incarnation() + 1, MAX_INCARNATION);
        node.alive(node.endpoint(), meta, versions, next, now);
        announce();
    }

    /** Broadcasts this node's current alive message. */
    void announce() {
        outbox.broadcast(node.name(), alive());
    }
}
