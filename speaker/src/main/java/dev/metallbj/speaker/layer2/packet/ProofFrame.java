package dev.metallbj.speaker.layer2.packet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * The content of the frame with which speakers that cannot gossip show each other that they run (behaviour 7.2).
 *
 * <p>The frame is a broadcast ARP request (RFC 826) from the interface's own address for {@link LivenessProbe#TARGET}.
 * The content fills its 18 bytes of padding, and ends with a keyed hash that no proxy or kernel can produce. Immutable.
 *
 * @param sender the lower 16 bits of the hash code of the sender's node name
 * @param counter changes with every frame, 0 to 255
 * @param responds whether the sender has just received a request, which shows that it can send and receive
 * @param addressee who should respond: {@link #NO_REQUEST}, {@link #LOST}, {@link #ALL}, or {@link #addressee(String)}
 * @param revision the lower 32 bits of the newest resourceVersion of an object that the sender has read
 * @param readUpTo the lower 32 bits of the resourceVersion up to which the sender has read the API
 */
public record ProofFrame(short sender, int counter, boolean responds, int addressee, int revision, int readUpTo) {
    public static final int NO_REQUEST = 0;
    /** Only the speakers that have lost the sender in gossip respond. These respond to every request. */
    public static final int LOST = 1;

    public static final int ALL = 0x7f;

    private static final int RESPONDS = 0x80;
    private static final int CONTENT_LENGTH = 12;

    /**
     * A captured frame whose tag has not been verified yet.
     *
     * @param tag the first 48 bits of the keyed hash
     */
    public record Received(ProofFrame content, long tag, MacAddress source, String interfaceName)
            implements ReceivedFrame {}

    /** Returns the value of {@link #sender} for a node. Several nodes may have the same. */
    public static short sender(String node) {
        return (short) node.hashCode();
    }

    /** Returns the value of {@link #addressee} for a node. Several nodes may have the same. */
    public static int addressee(String node) {
        return LOST + 1 + Math.floorMod(node.hashCode(), ALL - LOST - 1);
    }

    /** Returns whether a value of {@link #addressee} asks the node to respond even if it has not lost the sender. */
    public static boolean addresses(int addressee, String node) {
        return addressee == ALL || addressee == addressee(node);
    }

    /** Returns the tag with which the node sends this content. */
    public long tag(String node, Mac key) {
        key.update(node.getBytes(StandardCharsets.UTF_8));
        return NetworkOrder.readU48(
                key.doFinal(write(ByteBuffer.allocate(CONTENT_LENGTH)).array()), 0);
    }

    private ByteBuffer write(ByteBuffer out) {
        return out.putShort(sender)
                .put((byte) counter)
                .put((byte) ((responds ? RESPONDS : 0) | addressee))
                .putInt(revision)
                .putInt(readUpTo);
    }

    /**
     * Writes the whole frame, in {@link EthernetFrame#MIN_LENGTH} bytes.
     *
     * @param senderIp the interface's IPv4 address, or 0 if it has none
     */
    public void write(byte[] out, long mac, int senderIp, long tag) {
        ArpWriter.write(
                out, MacAddress.BROADCAST.bits(), mac, ArpView.REQUEST, senderIp, 0, LivenessProbe.TARGET.v4Bits());
        write(ByteBuffer.wrap(out).position(ArpView.END));
        NetworkOrder.writeU48(out, ArpView.END + CONTENT_LENGTH, tag);
    }

    /** Returns the content of a captured frame. Returns empty for any other frame, without allocating. */
    public static Optional<Received> read(byte[] frame, int length, String interfaceName) {
        if (Math.min(length, frame.length) < EthernetFrame.MIN_LENGTH
                || ArpView.validate(frame, length) != FrameVerdict.VALID
                || EthernetFrame.isUnicast(frame)
                || ArpView.operation(frame) != ArpView.REQUEST
                || ArpView.targetIp(frame) != LivenessProbe.TARGET.v4Bits()) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(frame).position(ArpView.END);
        short sender = in.getShort();
        int counter = Byte.toUnsignedInt(in.get());
        int flags = in.get();
        return Optional.of(new Received(
                new ProofFrame(sender, counter, (flags & RESPONDS) != 0, flags & ALL, in.getInt(), in.getInt()),
                NetworkOrder.readU48(frame, ArpView.END + CONTENT_LENGTH),
                new MacAddress(EthernetFrame.source(frame)),
                interfaceName));
    }
}
