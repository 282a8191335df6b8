package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.memberlist.wire.Bytes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SilenceReportFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 5_000);

    @Test
    void onlyACompleteMessageOfThisTypeIsDecoded() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < INPUTS; i++) {
            SilenceReport message = new SilenceReport(Duration.ofMillis(random.nextInt(65_536)), random.nextBoolean());
            byte[] valid = message.encode().toArray();
            byte[] bytes = Arrays.copyOf(valid, random.nextInt(2 * valid.length));
            boolean isOtherType = bytes.length > 0 && random.nextBoolean();
            if (isOtherType) {
                bytes[random.nextInt(Math.min(bytes.length, Integer.BYTES))] ^= (byte) random.nextInt(1, 256);
            }
            assertEquals(
                    isOtherType || bytes.length < valid.length ? Optional.empty() : Optional.of(message),
                    SilenceReport.decode(Bytes.of(bytes, 0, bytes.length)));
        }
    }
}
