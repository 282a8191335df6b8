package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import java.io.Closeable;
import java.util.List;

/** Sends and receives the agent's UDP packets. For the gossip thread. */
interface PacketPort extends Closeable {
    /** Takes one packet, which is valid until the call returns. */
    interface Receiver {
        void packet(Endpoint from, byte[] bytes, int length);
    }

    /** Bytes of a packet that the envelopes take. */
    int overhead();

    /** Reads no more; the port stays open. */
    void silence();

    /** Reads one packet if there is one. A socket error counts as no packet; it shows again in the next step. */
    boolean receive(Receiver receiver);

    /** Sends one packet, or counts that the kernel did not accept it: the protocol repeats what matters. */
    void send(Endpoint to, List<byte[]> parts, boolean crc);
}
