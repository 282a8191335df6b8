package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.speaker.bgp.state.Session;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageType;
import dev.metallbj.speaker.bgp.wire.Notification;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.function.Consumer;

/** A non-blocking TCP connection of a session. */
final class BgpConnection {
    /** This limit keeps a router that sends a full table from delaying the loop's timers. */
    private static final int MAX_READS_PER_EVENT = 8;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final Session session;
    private final Consumer<MessageType> onSent;
    private final ByteBuffer input = ByteBuffer.allocate(Message.MAX_LENGTH);
    private ByteBuffer output = ByteBuffer.allocate(0);

    BgpConnection(SocketChannel channel, Selector selector, Session session, Consumer<MessageType> onSent)
            throws IOException {
        this.channel = channel;
        this.session = session;
        this.onSent = onSent;
        this.key = channel.register(selector, SelectionKey.OP_READ, (Runnable) this::read);
    }

    private void read() {
        try {
            int count = 0;
            for (int i = 0; i < MAX_READS_PER_EVENT && (count = channel.read(input.clear())) > 0; i++) {
                session.received(input.flip(), System.nanoTime());
            }
            if (count < 0) {
                session.disconnected(System.nanoTime());
            }
        } catch (IOException _) {
            session.disconnected(System.nanoTime());
        }
    }

    /** Writes the session's pending messages until the socket buffer is full. */
    void write(long now) {
        try {
            while (flush()) {
                Optional<Message> next = session.nextMessage(now);
                if (next.isEmpty()) {
                    break;
                }
                enqueue(next.get());
            }
            key.interestOps(SelectionKey.OP_READ | (output.hasRemaining() ? SelectionKey.OP_WRITE : 0));
        } catch (IOException _) {
            read(); // The router may have sent a NOTIFICATION first.
            session.disconnected(now);
        }
    }

    void close(Optional<Notification> notification) {
        try (channel) {
            if (flush() && notification.isPresent()) {
                enqueue(notification.get().message());
                flush();
            }
            // With unread bytes, the kernel would reset the connection, and the router could miss the last message.
            for (int i = 0; i < MAX_READS_PER_EVENT; i++) {
                channel.read(input.clear());
            }
        } catch (IOException _) {
            // The connection is already closed.
        }
    }

    private void enqueue(Message message) {
        output = message.bytes();
        onSent.accept(message.type());
    }

    private boolean flush() throws IOException {
        if (output.hasRemaining()) {
            channel.write(output);
        }
        return !output.hasRemaining();
    }
}
