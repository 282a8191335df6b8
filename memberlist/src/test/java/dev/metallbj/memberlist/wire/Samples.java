package dev.metallbj.memberlist.wire;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Provides sample messages of every type, with documentation addresses. */
public final class Samples {
    private static final List<MemberStatus> STATUSES = List.of(MemberStatus.values());

    public static final Bytes ADDRESS = Bytes.of(InetAddress.ofLiteral("192.0.2.17"));
    public static final Bytes ADDRESS_V6 = Bytes.of(InetAddress.ofLiteral("2001:db8::17"));
    public static final ReplyTo ASKER = new ReplyTo(ADDRESS, 7946, "node-a");

    public static final Message.Ping PING = new Message.Ping(70_000, "node-b", ASKER);
    public static final Message.Alive ALIVE =
            new Message.Alive(3, "node-b", ADDRESS, 7946, Bytes.EMPTY, Versions.MEMBERLIST);

    /** Every message type that UDP carries. */
    public static final List<Message> GOSSIP = List.of(
            PING,
            new Message.Ping(1, "", ReplyTo.SENDER),
            new Message.IndirectPing(200, ADDRESS_V6, 7946, "node-c", true, ASKER),
            new Message.Ack(300, Bytes.EMPTY),
            new Message.Ack(301, text("payload")),
            new Message.Nack(0xffff_ffffL),
            new Message.Suspect(9, "node-b", "node-a"),
            new Message.Dead(9, "node-b", "node-b"),
            ALIVE,
            new Message.Alive(0xffff_ffffL, "node-6", ADDRESS_V6, 0, text("m".repeat(512)), Versions.NONE),
            new Message.User(text("serf")));

    /** Every message type that TCP carries. */
    public static final List<Message> STREAMED = List.of(
            PING,
            new Message.Ack(300, Bytes.EMPTY),
            new Message.Failure("no"),
            pushPull(1),
            pushPull(140),
            new Message.PushPull(false, List.of(), text("u".repeat(300))));

    private Samples() {}

    /** Returns a push/pull message with the given number of nodes. */
    public static Message.PushPull pushPull(int nodes) {
        return new Message.PushPull(
                true,
                IntStream.range(0, nodes)
                        .mapToObj(i -> new NodeState(
                                "node-" + i,
                                i % 2 == 0 ? ADDRESS : ADDRESS_V6,
                                7946,
                                i % 3 == 0 ? text("meta") : Bytes.EMPTY,
                                i,
                                STATUSES.get(i % STATUSES.size()),
                                Versions.MEMBERLIST))
                        .toList(),
                Bytes.EMPTY);
    }

    public static Bytes text(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a distinct nonce for each number. */
    static byte[] nonce(int number) {
        return new ByteWriter().u32(0).u32(0).u32(number).toArray();
    }

    static Encryption encryption() {
        return Encryption.with(GossipKey.of("a secret of 16 B".getBytes(StandardCharsets.UTF_8)));
    }
}
