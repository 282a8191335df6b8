package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import java.io.Closeable;
import java.util.List;

/** Sends and receives the agent's UDP packets. Used by the gossip thread. */
interface PacketPort extends Closeable {
    /** Receives one packet, whose bytes are valid until the call returns. */
    interface Receiver {
        void packet(Endpoint from, byte[] bytes, int length);
    }

    /** Returns the size of a packet's envelopes, in bytes. */
    int overhead();

    /** Stops reading, but keeps the port open. */
    void stopReading();

    /** Reads one packet and returns whether there was one. After a socket error, the next step tries again. */
    boolean receive(Receiver receiver);

    /** Sends one packet. A failure is only counted, because the protocol retransmits what matters. */
    void send(Endpoint to, List<byte[]> parts, boolean crc);
}
