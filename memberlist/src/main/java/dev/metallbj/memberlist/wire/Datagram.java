package dev.metallbj.memberlist.wire;

import java.util.List;

/**
 * The decoded content of one UDP packet. A bad part of a compound is dropped alone, so a packet can have both messages
 * and drops.
 *
 * @param messages in packet order
 * @param drops the reasons for dropping parts or the whole packet
 */
public record Datagram(List<Message> messages, List<DropReason> drops) {
    public Datagram {
        messages = List.copyOf(messages);
        drops = List.copyOf(drops);
    }
}
