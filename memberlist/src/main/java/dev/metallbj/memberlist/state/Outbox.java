package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Collects the outputs of one step, and piggybacks queued broadcasts on every packet that has room. */
final class Outbox {
    private final BroadcastQueue queue;
    /** Updates about unknown members are sent only when no others are queued, because they may never stop. */
    private final BroadcastQueue unknownMemberQueue;

    private final NodeTable nodes;
    private final int packetBudget;
    private List<Output> outputs = new ArrayList<>();
    private boolean urgent;
    private int refused;
    private String lastRefused = "";

    /**
     * @param packetBudget the bytes available for messages in one packet, excluding the envelopes
     */
    Outbox(BroadcastQueue queue, BroadcastQueue unknownMemberQueue, NodeTable nodes, int packetBudget) {
        this.queue = queue;
        this.unknownMemberQueue = unknownMemberQueue;
        this.nodes = nodes;
        this.packetBudget = packetBudget;
    }

    void add(Output output) {
        outputs.add(output);
    }

    void note(Note note, String node) {
        add(new Output.Noted(note, node));
    }

    void endSilence(String node, Duration silence) {
        add(new Output.SilenceEnded(node, silence));
    }

    /**
     * Records a node that was rejected for lack of room. One sync may bring thousands, so they are reported together.
     */
    void recordRejection(String node) {
        refused++;
        lastRefused = node;
    }

    /** Queues an update, and requests an early gossip round unless it is about an unknown member. */
    void broadcast(String subject, Message.News update) {
        if (nodes.isUnknown(update.node())) {
            unknownMemberQueue.add(subject, MessageEncoder.encode(update));
        } else {
            queue.add(subject, MessageEncoder.encode(update));
            urgent = true;
        }
    }

    boolean hasBroadcasts() {
        return queue.size() + unknownMemberQueue.size() > 0;
    }

    /** Returns whether an early gossip round was requested since the last call. */
    boolean takeUrgency() {
        boolean was = urgent;
        urgent = false;
        return was;
    }

    /**
     * Sends a message with as many broadcasts as fit. Unknown members get no broadcasts, because one that pings
     * constantly would use up the retransmissions.
     */
    void send(Endpoint to, Message message) {
        byte[] first = MessageEncoder.encode(message);
        List<byte[]> parts = new ArrayList<>();
        parts.add(first);
        if (hasBroadcasts() && nodes.mayBeMember(to)) {
            parts.addAll(takeBroadcasts(packetBudget - first.length - DatagramEncoder.partOverhead()));
        }
        add(new Output.Send(to, parts, false));
    }

    /** Sends messages without piggybacked broadcasts. */
    void sendExactly(Node to, List<Message> messages) {
        List<byte[]> parts = messages.stream().map(MessageEncoder::encode).toList();
        add(new Output.Send(to.endpoint(), parts, supportsCrc(to)));
    }

    /** Sends a packet of only broadcasts and returns them. Sends nothing if there are none. */
    List<byte[]> gossip(Node to) {
        List<byte[]> parts = takeBroadcasts(packetBudget);
        send(to, parts);
        return parts;
    }

    /** Sends already encoded messages, without counting a transmission. */
    void send(Node to, List<byte[]> parts) {
        if (!parts.isEmpty()) {
            add(new Output.Send(to.endpoint(), parts, supportsCrc(to)));
        }
    }

    List<Output> drain() {
        if (refused > 0) {
            add(new Output.Refused(refused, lastRefused));
            refused = 0;
        }
        if (outputs.isEmpty()) {
            return List.of();
        }
        List<Output> drained = outputs;
        outputs = new ArrayList<>();
        return drained;
    }

    private List<byte[]> takeBroadcasts(int limit) {
        BroadcastQueue first = queue.size() > 0 ? queue : unknownMemberQueue;
        return first.take(limit, DatagramEncoder.partOverhead(), nodes.known());
    }

    /** Protocol version 5 added the checksum. */
    private static boolean supportsCrc(Node to) {
        return to.versions().protocolMax() >= 5;
    }
}
