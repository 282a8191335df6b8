package dev.metallbj.memberlist;

import dev.metallbj.memberlist.Meter.Transport;
import dev.metallbj.memberlist.StreamEvents.Failure;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.DropReason;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.StreamDecoder;
import dev.metallbj.memberlist.wire.StreamDecoder.Outcome;
import dev.metallbj.memberlist.wire.StreamEncoder;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The TCP socket and all streams, each with a deadline; what they hold together is bounded by {@link Bounds}. For the gossip thread.
 */
final class Streams extends StreamTable<SocketStream> {
    private static final int READ_AT_ONCE = 65_536;

    /** After an error (no file descriptors) new connections wait for so long. */
    private static final long ACCEPT_PAUSE = 100_000_000;

    private final AgentSettings settings;
    private final Selector selector;
    private final Nonces nonces;
    private final ServerSocketChannel server;
    private final SelectionKey serverKey;
    private final StreamEncoder encoder;
    private final long timeout;
    private final byte[] bytes = new byte[READ_AT_ONCE];
    private final ByteBuffer input = ByteBuffer.wrap(bytes);

    private long held;
    private long acceptAgainAt = Long.MAX_VALUE;

    private Streams(
            AgentSettings settings,
            ServerSocketChannel server,
            Selector selector,
            Nonces nonces,
            Meter meter,
            LoopClock clock,
            StreamEvents events)
            throws IOException {
        super(meter, clock, events);
        this.settings = settings;
        this.selector = selector;
        this.nonces = nonces;
        this.server = server;
        this.serverKey = server.register(selector, SelectionKey.OP_ACCEPT);
        this.encoder = new StreamEncoder(settings.encryption(), settings.enableCompression());
        this.timeout = settings.parameters().tcpTimeout().toNanos();
    }

    /** @throws IOException if the address is not on this machine or the port is taken */
    static Streams open(
            AgentSettings settings, Selector selector, Nonces nonces, Meter meter, LoopClock clock, StreamEvents events)
            throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open(Addresses.family(settings.bindAddress()));
        try {
            server.bind(Addresses.socketAddress(settings.endpoint()), Bounds.BACKLOG);
            server.configureBlocking(false);
            return new Streams(settings, server, selector, nonces, meter, clock, events);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    @Override
    void dial(Endpoint to, Stream.Task task, long connectBy, long answerBy) {
        if (task instanceof Stream.Task.AskAlive && pings >= Bounds.STREAM_PINGS) {
            meter.dropped(Drop.TOO_MANY_STREAMS, 1);
            return;
        }
        Optional<SocketStream> made = outbound(to, task, connectBy);
        if (made.isEmpty()) {
            return;
        }
        SocketStream stream = made.get();
        add(stream);
        stream.answerBy = answerBy;
        try {
            if (stream.channel.connect(Addresses.socketAddress(to))) {
                connected(stream);
            } else {
                stream.channel.register(selector, SelectionKey.OP_CONNECT, stream);
            }
        } catch (ConnectException e) {
            fail(stream, Failure.REFUSED);
        } catch (IOException | UnsupportedAddressTypeException | UnresolvedAddressException e) {
            fail(stream, Failure.NOT_CONNECTED);
        }
    }

    private Optional<SocketStream> outbound(Endpoint to, Stream.Task task, long connectBy) {
        try {
            SocketChannel channel = SocketChannel.open(Addresses.family(settings.bindAddress()));
            SocketStream stream = new SocketStream(channel, to, task, clock.now(), connectBy);
            try {
                channel.configureBlocking(false);
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                channel.bind(new InetSocketAddress(settings.bindAddress(), 0));
                return Optional.of(stream);
            } catch (IOException e) {
                close(stream);
                events.failed(stream, Failure.NOT_CONNECTED);
            }
        } catch (IOException e) {
            meter.dropped(Drop.SEND_FAILED, 1);
        }
        return Optional.empty();
    }

    /** The selector says that something can be done for this key. */
    void ready(SelectionKey key) {
        if (key.equals(serverKey)) {
            accept();
        } else if (key.attachment() instanceof SocketStream stream) {
            advance(stream, key);
        }
    }

    private void accept() {
        try {
            long until = clock.now() + Bounds.ACCEPTING;
            for (int i = 0; i < Bounds.ACCEPTED_PER_TURN && clock.now() < until; i++) {
                SocketChannel channel = server.accept();
                if (channel == null) {
                    return;
                }
                serve(channel);
            }
        } catch (IOException e) {
            serverKey.interestOps(0);
            acceptAgainAt = clock.now() + ACCEPT_PAUSE;
        }
    }

    private void serve(SocketChannel channel) throws IOException {
        long now = clock.now();
        channel.configureBlocking(false);
        InetSocketAddress from = (InetSocketAddress) channel.getRemoteAddress();
        if (from == null) {
            channel.close();
            return;
        }
        if (inbound >= Bounds.INBOUND_STREAMS) {
            giveUp(Comparator.comparingLong(stream -> stream.startedAt), Drop.TOO_MANY_STREAMS);
        }
        SocketStream stream =
                new SocketStream(channel, Addresses.endpoint(from), new Stream.Task.Serve(), now, now + timeout);
        stream.connected = true;
        stream.decoder(new StreamDecoder(settings.encryption(), Bounds.STREAM));
        add(stream);
        // Most have sent all they want to say: answered here, they need no turn of their own.
        read(stream);
        if (streams.contains(stream)) {
            watch(stream);
        }
    }

    private void advance(SocketStream stream, SelectionKey key) {
        try {
            if (key.isValid() && key.isConnectable() && stream.channel.finishConnect()) {
                connected(stream);
                return;
            }
        } catch (ConnectException e) {
            // ETIMEDOUT would be one too, but comes long after every deadline here.
            fail(stream, Failure.REFUSED);
            return;
        } catch (IOException e) {
            fail(stream, Failure.NOT_CONNECTED);
            return;
        }
        if (key.isValid() && key.isReadable() && !stream.isEnded()) {
            read(stream);
        }
        if (key.isValid() && key.isWritable()) {
            write(stream);
        }
    }

    private void connected(SocketStream stream) {
        stream.connected = true;
        stream.activeAt = clock.now();
        stream.deadline = stream.answerBy;
        stream.decoder(new StreamDecoder(settings.encryption(), Bounds.STREAM));
        send(stream, events.connected(stream));
    }

    private void send(SocketStream stream, Message message) {
        byte[] encoded = encoder.encode(message, nonces.next());
        meter.sent(Transport.TCP, encoded.length);
        long before = stream.heldBytes();
        stream.output(encoded);
        held += stream.heldBytes() - before;
        write(stream);
    }

    private void write(SocketStream stream) {
        long before = stream.heldBytes();
        try {
            writePieces(stream);
        } catch (IOException e) {
            broken(stream);
            return;
        }
        held += stream.heldBytes() - before;
        if (stream.closesWhenSent && !stream.output().hasRemaining()) {
            close(stream);
        } else {
            watch(stream);
            stayWithinBounds();
        }
    }

    /** In pieces: the JDK keeps a buffer of its own, outside of the heap, as long as the largest. */
    private static void writePieces(SocketStream stream) throws IOException {
        ByteBuffer output = stream.output();
        int end = output.limit();
        boolean taken = true;
        while (taken && output.position() < end) {
            output.limit(Math.min(end, output.position() + READ_AT_ONCE));
            stream.channel.write(output);
            taken = !output.hasRemaining();
            output.limit(end);
        }
    }

    private void watch(SocketStream stream) {
        int interest = (stream.isEnded() ? 0 : SelectionKey.OP_READ)
                | (stream.output().hasRemaining() ? SelectionKey.OP_WRITE : 0);
        SelectionKey key = stream.channel.keyFor(selector);
        try {
            if (key == null) {
                stream.channel.register(selector, interest, stream);
            } else if (key.isValid() && key.interestOps() != interest) {
                key.interestOps(interest);
            }
        } catch (IOException e) {
            broken(stream);
        }
    }

    private void read(SocketStream stream) {
        input.clear();
        int count;
        try {
            count = stream.channel.read(input);
        } catch (IOException e) {
            broken(stream);
            return;
        }
        if (count == 0) {
            return;
        }
        Outcome outcome = count < 0 ? stream.endOfInput() : stream.receive(bytes, count);
        held += Math.max(0, count);
        stream.activeAt = clock.now();
        switch (outcome) {
            case Outcome.Incomplete() -> stayWithinBounds();
            case Outcome.Complete(Message message) -> {
                meter.received(Transport.TCP, stream.receivedBytes());
                complete(stream, message);
            }
            case Outcome.Dropped(DropReason reason) -> dropped(stream, reason);
        }
    }

    private void complete(SocketStream stream, Message message) {
        stream.end();
        if (stream.isInbound()) {
            stream.closesWhenSent = true;
            events.asked(stream, message).ifPresentOrElse(answer -> send(stream, answer), () -> close(stream));
        } else {
            close(stream);
            events.answered(stream, message);
        }
    }

    private void dropped(SocketStream stream, DropReason reason) {
        stream.end();
        boolean saidNothing = reason == DropReason.EMPTY && stream.receivedBytes() == 0;
        if (!saidNothing) {
            meter.dropped(reason);
            events.dropped(stream, reason);
        }
        if (!stream.isInbound()) {
            fail(stream, Failure.BROKEN);
        } else if (saidNothing || reason == DropReason.TRUNCATED) {
            close(stream);
        } else {
            stream.closesWhenSent = true;
            send(stream, new Message.Failure("dropped: " + reason));
        }
    }

    private void broken(SocketStream stream) {
        if (stream.isInbound()) {
            close(stream);
        } else {
            fail(stream, Failure.BROKEN);
        }
    }

    private void stayWithinBounds() {
        while (held > Bounds.STREAM_BYTES && !streams.isEmpty()) {
            giveUp(Comparator.comparingLong(SocketStream::heldBytes).reversed(), Drop.STREAM_BYTES);
        }
    }

    /** The first in this order goes; an exchange of our own is as good a candidate when it is the largest. */
    private void giveUp(Comparator<SocketStream> order, Drop reason) {
        Predicate<SocketStream> candidate = reason == Drop.TOO_MANY_STREAMS ? Stream::isInbound : stream -> true;
        streams.stream().filter(candidate).min(order).ifPresent(stream -> {
            meter.dropped(reason, 1);
            broken(stream);
        });
    }

    @Override
    long nextDeadline() {
        return Math.min(acceptAgainAt, super.nextDeadline());
    }

    @Override
    void expire(long now) {
        if (now >= acceptAgainAt) {
            acceptAgainAt = Long.MAX_VALUE;
            serverKey.interestOps(SelectionKey.OP_ACCEPT);
        }
        super.expire(now);
    }

    @Override
    void silence() {
        closeStreams();
        acceptAgainAt = Long.MAX_VALUE;
        serverKey.interestOps(0);
    }

    @Override
    public void close() throws IOException {
        closeStreams();
        server.close();
    }

    @Override
    void release(SocketStream stream, boolean wasOpen) {
        if (wasOpen) {
            held -= stream.heldBytes();
        }
        try {
            stream.channel.close();
        } catch (IOException e) {
            // Nothing is left to be done for it.
        }
    }
}
