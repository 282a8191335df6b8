package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.Message;
import java.util.ArrayList;
import java.util.List;

/** Decodes the UDP messages in a state machine's outputs. */
final class SentMessages {
    private SentMessages() {}

    static List<Message> sentTo(Endpoint endpoint, List<Output> outputs) {
        List<Message> messages = new ArrayList<>();
        for (Output output : outputs) {
            if (output instanceof Output.Send send && send.to().equals(endpoint)) {
                messages.addAll(decode(send.parts()));
            }
        }
        return messages;
    }

    static List<Message> decode(List<byte[]> parts) {
        DatagramDecoder decoder = new DatagramDecoder(Encryption.OFF);
        return parts.stream()
                .flatMap(part -> decoder.decode(part, 0, part.length).messages().stream())
                .toList();
    }
}
