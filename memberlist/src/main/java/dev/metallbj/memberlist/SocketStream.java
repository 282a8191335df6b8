package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.StreamDecoder;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A {@link Stream} on a TCP socket, with its buffers. For the gossip thread. */
final class SocketStream extends Stream {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    final SocketChannel channel;

    /** The answer is what ends it. */
    boolean closesWhenSent;

    private @Nullable StreamDecoder decoder;
    private ByteBuffer output = NOTHING;
    private int received;
    private boolean ended;

    SocketStream(SocketChannel channel, Endpoint peer, Task task, long startedAt, long deadline) {
        super(peer, task, startedAt, deadline);
        this.channel = channel;
    }

    /** Reads no more after this; what was said last has been acted on. */
    void end() {
        ended = true;
    }

    boolean isEnded() {
        return ended;
    }

    void decoder(StreamDecoder newDecoder) {
        decoder = newDecoder;
    }

    StreamDecoder.Outcome receive(byte[] bytes, int length) {
        received += length;
        return decoderOrFail().receive(bytes, 0, length);
    }

    StreamDecoder.Outcome endOfInput() {
        return decoderOrFail().end();
    }

    private StreamDecoder decoderOrFail() {
        StreamDecoder present = decoder;
        if (present == null) {
            throw new IllegalStateException("a stream is read before it is connected");
        }
        return present;
    }

    void output(byte[] bytes) {
        output = ByteBuffer.wrap(bytes);
    }

    ByteBuffer output() {
        return output;
    }

    int receivedBytes() {
        return received;
    }

    /** What it holds in memory. */
    long heldBytes() {
        return (long) received + output.remaining();
    }
}
