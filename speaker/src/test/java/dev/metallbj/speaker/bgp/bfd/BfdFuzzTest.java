package dev.metallbj.speaker.bgp.bfd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.bgp.BfdProfile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Feeds seeded mutations of a control packet to a session. {@code -Dfuzz.inputs=N} sets the number of packets. */
class BfdFuzzTest {
    @Test
    void mutatedPacketsNeverCauseInvalidOutputOrABusyLoop() {
        Random random = new Random(5880);
        BfdSession session =
                new BfdSession(new BfdProfile("bfd", 100, 100, 3, false, false, 254), 1, true, random::nextDouble, 0);
        long now = 0;
        for (int i = Integer.getInteger("fuzz.inputs", 50_000); i > 0; i--) {
            now += random.nextLong(200_000_000);
            ByteBuffer bytes = new ControlPacket(
                            List.of(ControlPacket.State.values()).get(random.nextInt(4)),
                            0,
                            0,
                            3,
                            2,
                            1,
                            100_000,
                            100_000)
                    .bytes();
            bytes.put(random.nextInt(24), (byte) random.nextInt()).limit(Math.min(24, random.nextInt(500)));
            Optional<ControlPacket> read = ControlPacket.read(bytes);
            if (read.isPresent()) {
                session.received(read.get(), now);
            }
            for (int answers = 0; answers < 2; answers++) {
                session.tick(now).ifPresent(sent -> assertEquals(Optional.of(sent), ControlPacket.read(sent.bytes())));
            }
            assertTrue(session.nextDue() > now);
        }
        assertTrue(session.failures() > 0);
    }
}
