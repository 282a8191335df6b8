package dev.metallbj.memberlist;

import dev.metallbj.memberlist.VirtualNetwork.Protocol;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Message;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * TCP for a {@link VirtualAgent}. The kernel completes or refuses connections while the process is paused, and
 * retransmits with Linux's timeouts. Messages travel as objects, each in one segment.
 */
final class VirtualStreams extends StreamTable<Stream> {
    private static final long SYN_TIMEOUT = Duration.ofSeconds(1).toNanos();
    private static final long DATA_TIMEOUT = Duration.ofMillis(200).toNanos();

    private final VirtualAgent agent;
    private final VirtualNetwork network;
    private final Endpoint local;
    private boolean silent;

    VirtualStreams(VirtualAgent agent, Endpoint local, Meter meter, LoopClock clock, StreamListener events) {
        super(meter, clock, events);
        this.agent = agent;
        this.network = agent.network;
        this.local = local;
    }

    boolean isSilent() {
        return silent;
    }

    @Override
    void dial(Endpoint to, Stream.Task task, long connectBy, long answerBy) {
        Stream stream = new Stream(to, task, clock.now(), connectBy);
        stream.answerBy = answerBy;
        add(stream);
        transmit(stream, true, SYN_TIMEOUT, () -> {
            Optional<VirtualStreams> server = serverAt(to);
            reply(
                    stream,
                    SYN_TIMEOUT,
                    () -> server.ifPresentOrElse(
                            accepted -> connected(stream, accepted),
                            () -> fail(stream, StreamListener.Failure.REFUSED)));
        });
    }

    private void connected(Stream stream, VirtualStreams server) {
        stream.connected = true;
        stream.activeAt = clock.now();
        stream.deadline = stream.answerBy;
        Message request = events.onConnected(stream);
        transmit(stream, true, DATA_TIMEOUT, () -> {
            if (!serverAt(stream.peer).equals(Optional.of(server))) {
                reply(stream, DATA_TIMEOUT, () -> fail(stream, StreamListener.Failure.BROKEN));
            } else if (!server.silent) {
                server.agent.enqueue(() -> respond(stream, server.serve(local, request)));
            }
        });
    }

    private Optional<Message> serve(Endpoint client, Message request) {
        return events.onRequest(new Stream(client, new Stream.Task.Serve(), clock.now(), Long.MAX_VALUE), request);
    }

    private void respond(Stream stream, Optional<Message> response) {
        reply(stream, DATA_TIMEOUT, () -> {
            close(stream);
            response.ifPresentOrElse(
                    message -> events.onResponse(stream, message),
                    () -> events.onFailure(stream, StreamListener.Failure.BROKEN));
        });
    }

    private Optional<VirtualStreams> serverAt(Endpoint endpoint) {
        return network.agentAt(endpoint.address()).flatMap(VirtualAgent::streams);
    }

    /** Sends a segment from the server; {@code work} runs in the client's process if the stream is still open. */
    private void reply(Stream stream, long timeout, Runnable work) {
        transmit(
                stream,
                false,
                timeout,
                () -> agent.enqueue(() -> {
                    if (streams.contains(stream)) {
                        work.run();
                    }
                }));
    }

    private void transmit(Stream stream, boolean toServer, long timeout, Runnable arrival) {
        InetAddress client = local.address();
        InetAddress server = stream.peer.address();
        if (!network.send(Protocol.TCP, toServer ? client : server, toServer ? server : client, arrival)) {
            network.after(timeout, () -> {
                if (streams.contains(stream) && serverAt(local).equals(Optional.of(this))) {
                    transmit(stream, toServer, 2 * timeout, arrival);
                }
            });
        }
    }

    @Override
    void stopAccepting() {
        closeStreams();
        silent = true;
    }

    @Override
    void release(Stream stream, boolean wasOpen) {
        // A virtual stream holds no resources.
    }

    @Override
    public void close() {
        stopAccepting();
    }
}
