package dev.metallbj.memberlist.wire;

import java.util.List;
import java.util.Optional;

/**
 * The decoded content of one UDP packet. A bad part of a compound is dropped alone, so a packet can have both messages
 * and drops.
 *
 * @param messages in packet order
 * @param drops the reasons for dropping parts or the whole packet
 * @param key the key that authenticated the packet, if one did
 */
public record Datagram(List<Message> messages, List<DropReason> drops, Optional<KeyChoice> key) {
    public Datagram {
        messages = List.copyOf(messages);
        drops = List.copyOf(drops);
    }
}
