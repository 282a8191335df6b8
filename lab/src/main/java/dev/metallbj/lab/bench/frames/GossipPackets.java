package dev.metallbj.lab.bench.frames;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Datagram;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.memberlist.wire.ReplyTo;
import dev.metallbj.memberlist.wire.Versions;
import dev.metallbj.speaker.membership.config.GossipKeyDerivation;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A JMH benchmark that encodes and decodes an encrypted, checksummed gossip packet with a ping and an alive message.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class GossipPackets {
    private static final int NONCE_LENGTH = 12;
    private static final Message PING = new Message.Ping(7, "node-1", ReplyTo.SENDER);
    private static final Message ALIVE = new Message.Alive(
            3, "node-2", Bytes.of(InetAddress.ofLiteral("192.0.2.2")), 7946, Bytes.EMPTY, Versions.MEMBERLIST);

    private final Encryption encryption = Encryption.with(
            GossipKeyDerivation.of("bench".getBytes(StandardCharsets.UTF_8)).orElseThrow());
    private final DatagramEncoder encoder = new DatagramEncoder(encryption, false);
    private final DatagramDecoder decoder = new DatagramDecoder(encryption);
    private final byte[] nonce = new byte[NONCE_LENGTH];
    private byte[] packet = {};

    /** Verifies the round trip. */
    @Setup
    public void check() {
        packet = encode();
        Datagram read = decode();
        if (!read.messages().equals(List.of(PING, ALIVE))) {
            throw new IllegalStateException("the packet decodes to " + read);
        }
    }

    /** Encodes two messages. The nonce is incremented because it must never repeat. */
    @Benchmark
    public byte[] encode() {
        for (int i = 0; ++nonce[i] == 0 && i + 1 < NONCE_LENGTH; i++) {}
        return encoder.encode(List.of(MessageEncoder.encode(PING), MessageEncoder.encode(ALIVE)), true, nonce);
    }

    /** Decodes two messages. */
    @Benchmark
    public Datagram decode() {
        return decoder.decode(packet, 0, packet.length);
    }
}
