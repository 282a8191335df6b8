package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * The content of the frame with which speakers that cannot gossip show each other that they run (behaviour 7.2).
 *
 * <p>The frame is a broadcast ARP request (RFC 826) from the interface's own address for {@link LivenessProbe#TARGET}.
 * Its padding has the content, the time and the {@link Reach}, and ends with a keyed hash that no proxy or kernel can
 * produce. Six unused bytes precede the time, and six follow it. Immutable.
 *
 * @param sender the lower 16 bits of the hash code of the sender's node name
 * @param counter changes with every frame on an interface, 0 to 255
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

    /** The length of a frame, in bytes. */
    public static final int LENGTH = EthernetFrame.MIN_LENGTH + 12 + Reach.LENGTH + 6;

    private static final int TIME = EthernetFrame.MIN_LENGTH;
    private static final int REACH = TIME + 12;
    private static final int TAG = REACH + Reach.LENGTH;
    private static final int RESPONDS = 0x80;
    private static final int CONTENT_LENGTH = 12;
    private static final int COVERED_LENGTH = CONTENT_LENGTH + Long.BYTES + Reach.LENGTH;

    /**
     * Everything that a frame carries. The time and the keyed hash have 48 bits.
     *
     * @param millis the time of the clock that the speakers share through these frames
     * @param tag the keyed hash of the node name, the content, the time and the reach
     */
    public record Signed(ProofFrame content, long millis, Reach reach, long tag) {
        /** Returns whether the node has signed this with the key. */
        public boolean isFrom(String node, Mac key) {
            return sender(node) == content.sender && tag == content.hash(node, millis, reach, key);
        }

        /** Returns the whole frame, from the interface's IPv4 address, or from 0 if it has none. */
        public byte[] toBytes(MacAddress source, int senderIp) {
            byte[] out = new byte[LENGTH];
            ArpWriter.write(
                    out,
                    MacAddress.BROADCAST.bits(),
                    source.bits(),
                    ArpView.REQUEST,
                    senderIp,
                    0,
                    LivenessProbe.TARGET.v4Bits());
            content.write(ByteBuffer.wrap(out).position(ArpView.END));
            NetworkOrder.writeU48(out, TIME, millis);
            reach.write(ByteBuffer.wrap(out).position(REACH));
            NetworkOrder.writeU48(out, TAG, tag);
            return out;
        }
    }

    /**
     * A captured frame whose tag has not been verified yet.
     *
     * @param senderIp the address of the interface that sent it; 0.0.0.0 if that has no IPv4 address
     */
    public record Received(Signed signed, MacAddress source, IpAddress senderIp, String interfaceName)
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

    /** Adds the time, the reach and the tag with which the node sends this content. */
    public Signed sign(String node, long millis, Reach reach, Mac key) {
        return new Signed(this, millis, reach, hash(node, millis, reach, key));
    }

    private long hash(String node, long millis, Reach reach, Mac key) {
        ByteBuffer covered =
                reach.write(write(ByteBuffer.allocate(COVERED_LENGTH)).putLong(millis));
        key.update(node.getBytes(StandardCharsets.UTF_8));
        key.update(covered.flip());
        return NetworkOrder.readU48(key.doFinal(), 0);
    }

    private ByteBuffer write(ByteBuffer out) {
        return out.putShort(sender)
                .put((byte) counter)
                .put((byte) ((responds ? RESPONDS : 0) | addressee))
                .putInt(revision)
                .putInt(readUpTo);
    }

    /** Returns the content of a captured frame. Returns empty for any other frame, without allocating. */
    public static Optional<Received> read(byte[] frame, int length, String interfaceName) {
        if (Math.min(length, frame.length) < LENGTH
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
        Signed signed = new Signed(
                new ProofFrame(sender, counter, (flags & RESPONDS) != 0, flags & ALL, in.getInt(), in.getInt()),
                NetworkOrder.readU48(frame, TIME),
                Reach.read(frame, REACH),
                NetworkOrder.readU48(frame, TAG));
        return Optional.of(new Received(
                signed,
                new MacAddress(EthernetFrame.source(frame)),
                IpAddress.ofV4(ArpView.senderIp(frame)),
                interfaceName));
    }
}
