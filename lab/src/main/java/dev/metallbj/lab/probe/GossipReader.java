package dev.metallbj.lab.probe;

import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import java.util.List;

/** Decodes the speakers' UDP gossip from captured frames. Use from one thread. */
public final class GossipReader {
    private static final int TYPE_IPV4 = 0x0800;
    private static final int MIN_IPV4_HEADER_LENGTH = 20;
    private static final int UDP_HEADER_LENGTH = 8;

    private final DatagramDecoder decoder;

    /** Creates a reader with the speakers' encryption settings. */
    public GossipReader(Encryption encryption) {
        this.decoder = new DatagramDecoder(encryption);
    }

    /** Returns the messages in a frame, or none if it is not gossip over IPv4. */
    public List<Message> messages(CapturedFrame frame) {
        byte[] bytes = frame.bytes();
        int ip = EthernetFrame.HEADER_LENGTH;
        if (bytes.length < ip + MIN_IPV4_HEADER_LENGTH || EthernetFrame.etherType(bytes) != TYPE_IPV4) {
            return List.of();
        }
        int content = ip + (bytes[ip] & 0xf) * 4 + UDP_HEADER_LENGTH;
        int end = ip + ((bytes[ip + 2] & 0xff) << 8 | bytes[ip + 3] & 0xff);
        return content < end && end <= bytes.length
                ? decoder.decode(bytes, content, end - content).messages()
                : List.of();
    }
}
