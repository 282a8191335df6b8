package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.StreamDecoder;
import dev.metallbj.memberlist.wire.StreamEncoder;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;

/** Sends one unencrypted request to an agent's TCP port. */
final class StreamClient {
    private StreamClient() {}

    /** Returns the response, or nothing if the agent closes the stream without one. */
    static Optional<Message> request(Endpoint agent, Message request) throws IOException {
        try (Socket socket = new Socket(agent.address(), agent.port())) {
            socket.setSoTimeout((int) TestGroup.SOON.toMillis());
            socket.getOutputStream()
                    .write(new StreamEncoder(Encryption.OFF, false)
                            .encode(request, new NonceGenerator().next(), KeyChoice.PRIMARY));
            byte[] response = socket.getInputStream().readAllBytes();
            return new StreamDecoder(Encryption.OFF).receive(response, 0, response.length)
                            instanceof StreamDecoder.Outcome.Complete(Message message, var _)
                    ? Optional.of(message)
                    : Optional.empty();
        }
    }
}
