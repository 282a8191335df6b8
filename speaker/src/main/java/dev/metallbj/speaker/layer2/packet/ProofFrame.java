package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * The content of the frame with which speakers that cannot gossip show each other that they run (behaviour 7.2).
 *
 * <p>The frame is a broadcast ARP request (RFC 826) from the interface's own address for {@link LivenessProbe#TARGET}.
 * The content fills its 18 bytes of padding, and ends with a keyed hash that no proxy or kernel can produce. A
 * {@link Timestamp} follows, which speakers of rule set 5 neither send nor read, and then a {@link Trailer}, which
 * speakers up to 0.4.0 neither send nor read. Immutable.
 *
 * @param sender the lower 16 bits of the hash code of the sender's node name
 * @param counter changes with every frame on an interface, 0 to 255; see {@link #counter(int)}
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

    /** The length of a frame with a {@link Timestamp} and a {@link Trailer}, in bytes. */
    public static final int LENGTH = EthernetFrame.MIN_LENGTH + 12 + Reach.LENGTH + 6;

    /** The first rule set whose speakers send a {@link Timestamp}. */
    public static final int FIRST_RULE_SET_WITH_TIMESTAMP = 6;

    private static final int TIME = EthernetFrame.MIN_LENGTH;
    private static final int TIME_TAG = TIME + 6;
    private static final int REACH = TIME_TAG + 6;
    private static final int REACH_TAG = REACH + Reach.LENGTH;
    private static final int TIMESTAMP_MARK = 0x0f;
    private static final int RESPONDS = 0x80;
    private static final int CONTENT_LENGTH = 12;

    /**
     * When a frame was sent. Both values have 48 bits.
     *
     * @param millis the time of the clock that the speakers share through these frames
     * @param tag the start of a keyed hash that covers the content and the time
     */
    public record Timestamp(long millis, long tag) {}

    /**
     * What the sender's side of the cluster network reaches.
     *
     * @param tag the first 48 bits of a keyed hash that covers the content, the time and the reach
     */
    public record Trailer(Reach reach, long tag) {}

    /**
     * A captured frame whose tags have not been verified yet.
     *
     * @param tag the first 48 bits of the keyed hash
     * @param timestamp empty if the frame is too short for one
     * @param trailer empty if the frame is too short for one
     */
    public record Received(
            ProofFrame content,
            long tag,
            Optional<Timestamp> timestamp,
            Optional<Trailer> trailer,
            MacAddress source,
            String interfaceName)
            implements ReceivedFrame {}

    /** Returns the value of {@link #counter} for the frame with this number. Its lower bits announce the timestamp. */
    public static int counter(int number) {
        return (number << 4 | TIMESTAMP_MARK) & 0xff;
    }

    /** Returns whether a timestamp should follow. Every sixteenth frame of a speaker of rule set 5 also looks like that. */
    public boolean announcesTimestamp() {
        return (counter & TIMESTAMP_MARK) == TIMESTAMP_MARK;
    }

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

    /** Returns the timestamp with which the node sends this content at the given time. */
    public Timestamp timestamp(String node, long millis, Mac key) {
        key.update(node.getBytes(StandardCharsets.UTF_8));
        byte[] signed = write(ByteBuffer.allocate(CONTENT_LENGTH + Long.BYTES))
                .putLong(millis)
                .array();
        return new Timestamp(millis, NetworkOrder.readU48(key.doFinal(signed), 0));
    }

    /** Returns the trailer with which the node sends this content at the given time. */
    public Trailer trailer(String node, long millis, Reach reach, Mac key) {
        key.update(node.getBytes(StandardCharsets.UTF_8));
        ByteBuffer signed = write(ByteBuffer.allocate(CONTENT_LENGTH + Long.BYTES + Reach.LENGTH))
                .putLong(millis);
        return new Trailer(
                reach, NetworkOrder.readU48(key.doFinal(reach.write(signed).array()), 0));
    }

    private ByteBuffer write(ByteBuffer out) {
        return out.putShort(sender)
                .put((byte) counter)
                .put((byte) ((responds ? RESPONDS : 0) | addressee))
                .putInt(revision)
                .putInt(readUpTo);
    }

    /**
     * Writes the whole frame, in {@link #LENGTH} bytes.
     *
     * @param senderIp the interface's IPv4 address, or 0 if it has none
     */
    public void write(byte[] out, long mac, int senderIp, long tag, Timestamp timestamp, Trailer trailer) {
        ArpWriter.write(
                out, MacAddress.BROADCAST.bits(), mac, ArpView.REQUEST, senderIp, 0, LivenessProbe.TARGET.v4Bits());
        write(ByteBuffer.wrap(out).position(ArpView.END));
        NetworkOrder.writeU48(out, ArpView.END + CONTENT_LENGTH, tag);
        NetworkOrder.writeU48(out, TIME, timestamp.millis());
        NetworkOrder.writeU48(out, TIME_TAG, timestamp.tag());
        trailer.reach().write(ByteBuffer.wrap(out).position(REACH));
        NetworkOrder.writeU48(out, REACH_TAG, trailer.tag());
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
                Math.min(length, frame.length) < REACH
                        ? Optional.empty()
                        : Optional.of(new Timestamp(
                                NetworkOrder.readU48(frame, TIME), NetworkOrder.readU48(frame, TIME_TAG))),
                Math.min(length, frame.length) < LENGTH
                        ? Optional.empty()
                        : Optional.of(new Trailer(Reach.read(frame, REACH), NetworkOrder.readU48(frame, REACH_TAG))),
                new MacAddress(EthernetFrame.source(frame)),
                interfaceName));
    }
}
