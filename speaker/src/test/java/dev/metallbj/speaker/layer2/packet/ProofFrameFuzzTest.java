package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import org.junit.jupiter.api.Test;

/** Fuzzes the proof frame codec with seeded round trips and mutations; {@code -Dfuzz.inputs=N} sets how many. */
final class ProofFrameFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 10_000);
    private static final long SEED = Long.getLong("fuzz.seed", 826);
    private static final long TIME = 1_800_000_000_000L;
    private static final String NODE = "node-1";
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:10:02:01");

    private final Random random = new Random(SEED);
    private final Mac key = ProofKeys.of(new byte[] {1, 2, 3});
    private final Reach reach =
            new Reach(Reach.Side.CONNECTED, random.ints(100, 0, 256).boxed().collect(Collectors.toSet()));

    @Test
    void proofsRoundTrip() {
        for (int i = 0; i < INPUTS; i++) {
            ProofFrame proof = proof();
            ProofFrame.Signed signed = proof.sign(NODE, TIME, reach, key);
            int sender = random.nextBoolean() ? 0 : random.nextInt();
            assertEquals(
                    Optional.of(new ProofFrame.Received(signed, MAC, IpAddress.ofV4(sender), "eth0")),
                    read(signed.toBytes(MAC, sender)));
        }
    }

    @Test
    void anyChangeOfTheContentTimeReachOrTagInvalidatesTheProof() {
        for (int i = 0; i < INPUTS; i++) {
            ProofFrame.Signed signed = proof().sign(NODE, TIME, reach, key);
            byte[] frame = signed.toBytes(MAC, 0);
            int position = random.nextInt(frame.length - ArpView.END);
            frame[ArpView.END + position] ^= (byte) random.nextInt(1, 256);

            ProofFrame.Received received = read(frame).orElseThrow();
            boolean isUnused = (position >= 12 && position < 18) || (position >= 24 && position < 30);
            assertEquals(isUnused, received.signed().isFrom(NODE, key), received::toString);
        }
    }

    /** The length that the kernel reports may differ from the size of the capture buffer. */
    @Test
    void mutatedFramesNeverThrowAndYieldNoOtherValidProof() {
        int accepted = 0;
        for (int i = 0; i < INPUTS; i++) {
            ProofFrame proof = proof();
            byte[] frame = frame(proof);
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                frame[random.nextInt(frame.length)] = (byte) random.nextInt(256);
            }
            Optional<ProofFrame> valid = ProofFrame.read(Arrays.copyOf(frame, length()), length(), "eth0")
                    .map(ProofFrame.Received::signed)
                    .filter(signed -> signed.isFrom(NODE, key))
                    .map(ProofFrame.Signed::content);
            if (valid.isPresent()) {
                accepted++;
                assertEquals(proof, valid.get());
            }
        }
        assertTrue(accepted > INPUTS / 20 && accepted < INPUTS, "accepted mutations: " + accepted);
    }

    private int length() {
        return random.nextBoolean() ? ProofFrame.LENGTH : random.nextInt(2 * EthernetFrame.MIN_LENGTH);
    }

    private ProofFrame proof() {
        return new ProofFrame(
                ProofFrame.sender(NODE),
                random.nextInt(256),
                random.nextBoolean(),
                random.nextInt(ProofFrame.ALL + 1),
                random.nextInt(),
                random.nextInt());
    }

    private byte[] frame(ProofFrame proof) {
        return proof.sign(NODE, TIME, reach, key).toBytes(MAC, random.nextBoolean() ? 0 : 0xc000020b);
    }

    private static Optional<ProofFrame.Received> read(byte[] frame) {
        return ProofFrame.read(frame, frame.length, "eth0");
    }
}
