package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Message;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An input to the state machine. After a pause, the agent passes the received input first and {@link Tick} last. */
public sealed interface Input {
    /** The time of {@link Membership#wakeAt()} has come. Harmless at any other time. */
    record Tick() implements Input {}

    /** A message arrived over UDP. The messages of one packet are passed in order. */
    record Received(Endpoint from, Message message) implements Input {}

    /** The peer's kernel accepted the connection of an {@link Output.PingByStream}. */
    record StreamConnected(long sequence) implements Input {}

    /** The peer's kernel refused the connection of an {@link Output.PingByStream}, so no process is listening. */
    record StreamRefused(long sequence) implements Input {}

    /** The ack for an {@link Output.PingByStream} arrived. */
    record StreamAcked(long sequence) implements Input {}

    /**
     * A peer's state arrived in a push/pull sync.
     *
     * @param dialled the endpoint that this node connected to; empty for an inbound sync
     */
    record Exchanged(Message.PushPull remote, Optional<Endpoint> dialled) implements Input {}

    /**
     * Replaces the addresses of the peers to join, by name, with or without this node. All use the same port. Peers
     * that are not live members are retried indefinitely.
     */
    record Peers(Map<String, InetAddress> addresses) implements Input {
        public Peers {
            // Sorted by name, because the order of Map.copyOf differs between JVM runs and would change simulations.
            addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
        }
    }

    /**
     * Replaces the names of all nodes, in addition to the {@link Peers}; empty while they are not known. Members with
     * other names are unknown members: only a few are accepted, and they do not delay the known ones.
     */
    record Nodes(Set<String> names) implements Input {
        public Nodes {
            names = Set.copyOf(names);
        }
    }

    /** Replaces the set of nodes from which this one would take over. */
    record Successions(Set<String> nodes) implements Input {
        public Successions {
            nodes = Set.copyOf(nodes);
        }
    }

    /** Replaces this node's metadata. */
    record MetaChanged(Bytes meta) implements Input {}

    /** Sends an application message to one member. Ignored unless that member is live. */
    record Tell(String node, Bytes content) implements Input {}

    /** Starts a graceful leave. {@link Output.LeaveSent} follows when the group has been notified. */
    record Leave() implements Input {}
}
