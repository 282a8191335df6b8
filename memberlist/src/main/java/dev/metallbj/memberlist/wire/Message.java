package dev.metallbj.memberlist.wire;

import java.util.List;
import java.util.Objects;

/**
 * One message of the protocol, without its envelopes.
 *
 * <p>Numbers that are u32 on the wire are {@code long} here, 0 to 2^32-1. Byte fields that are absent or nil are
 * {@link Bytes#EMPTY}.
 */
public sealed interface Message {
    /** An update about one node, which is spread by gossip. */
    sealed interface News extends Message {
        /** Returns the name of the node that the update is about. */
        String node();

        long incarnation();
    }

    /**
     * Requests an {@link Ack}, over UDP or TCP.
     *
     * @param sequence the number that the ack repeats
     * @param node the target's name, or empty for any node. A node with another name must not ack
     * @param replyTo where to send the ack
     */
    record Ping(long sequence, String node, ReplyTo replyTo) implements Message {
        public Ping {
            Objects.requireNonNull(node);
            Objects.requireNonNull(replyTo);
            MessageRanges.u32("SeqNo", sequence);
        }
    }

    /**
     * Asks the receiver to ping another node and forward the ack.
     *
     * @param sequence the number that the forwarded ack repeats
     * @param target the target's address
     * @param port the target's port; 0 means the receiver's port
     * @param node the target's name
     * @param nack whether to send a {@link Nack} if the target does not respond
     * @param replyTo where to send the ack or nack
     */
    record IndirectPing(long sequence, Bytes target, int port, String node, boolean nack, ReplyTo replyTo)
            implements Message {
        public IndirectPing {
            Objects.requireNonNull(target);
            Objects.requireNonNull(node);
            Objects.requireNonNull(replyTo);
            MessageRanges.u32("SeqNo", sequence);
            MessageRanges.port(port);
        }
    }

    /**
     * Acknowledges a ping, over UDP or TCP.
     *
     * @param payload application data; this library sends none
     */
    record Ack(long sequence, Bytes payload) implements Message {
        public Ack {
            Objects.requireNonNull(payload);
            MessageRanges.u32("SeqNo", sequence);
        }
    }

    /** Reports that the target of an indirect ping did not respond. It shows that the relay is reachable. */
    record Nack(long sequence) implements Message {
        public Nack {
            MessageRanges.u32("SeqNo", sequence);
        }
    }

    /** Reports that {@code from} suspects {@code node}. */
    record Suspect(long incarnation, String node, String from) implements News {
        public Suspect {
            Objects.requireNonNull(node);
            Objects.requireNonNull(from);
            MessageRanges.u32("Incarnation", incarnation);
        }
    }

    /** Reports that {@code from} declared {@code node} dead. If both are the same, the node left gracefully. */
    record Dead(long incarnation, String node, String from) implements News {
        public Dead {
            Objects.requireNonNull(node);
            Objects.requireNonNull(from);
            MessageRanges.u32("Incarnation", incarnation);
        }

        /** Returns whether the node itself announced that it is leaving. */
        public boolean isLeave() {
            return node.equals(from);
        }
    }

    /**
     * Reports that a node is alive, and how to reach it.
     *
     * @param address 4 or 16 bytes
     * @param port 0 means the receiver's port
     * @param meta the application's metadata, by convention at most 512 bytes
     */
    record Alive(long incarnation, String node, Bytes address, int port, Bytes meta, Versions versions)
            implements News {
        public Alive {
            Objects.requireNonNull(node);
            Objects.requireNonNull(address);
            Objects.requireNonNull(meta);
            Objects.requireNonNull(versions);
            MessageRanges.u32("Incarnation", incarnation);
            MessageRanges.port(port);
        }
    }

    /** An application message for one member. */
    record User(Bytes content) implements Message {
        public User {
            Objects.requireNonNull(content);
        }
    }

    /**
     * The sender's full state. The receiver responds with its own. TCP only.
     *
     * @param join whether the sender is joining
     * @param userState the application's state; this library sends none
     */
    record PushPull(boolean join, List<NodeState> nodes, Bytes userState) implements Message {
        public PushPull {
            nodes = List.copyOf(nodes);
            Objects.requireNonNull(userState);
        }
    }

    /** The reason why the peer rejected a stream. TCP only. */
    record Failure(String text) implements Message {
        public Failure {
            Objects.requireNonNull(text);
        }
    }
}
