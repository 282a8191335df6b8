package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SpoofCheckAckTest {
    private static final String WITHOUT_RECEIVER = "6d6c6a01" + "020000000001";
    private static final String COMPLETE = WITHOUT_RECEIVER + "020000000002" + "04" + "65746831";
    private static final MacAddress STATION = MacAddress.parse("02:00:00:00:00:01");
    private static final SpoofCheckAck ACK =
            new SpoofCheckAck(STATION, new SpoofCheckAck.Receiver("eth1", MacAddress.parse("02:00:00:00:00:02")));

    @Test
    void encodesTheDocumentedFormat() {
        assertEquals(COMPLETE, HexFormat.of().formatHex(ACK.encode().toArray()));
    }

    @Test
    void requiresTheReceiverAndIgnoresExtraBytes() {
        assertEquals(Optional.empty(), decode(WITHOUT_RECEIVER));
        assertEquals(Optional.of(ACK), decode(COMPLETE));
        assertEquals(Optional.of(ACK), decode(COMPLETE + "ffff"));
    }

    @Test
    void acceptsRandomContentOnlyIfItIsComplete() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            byte[] rest = new byte[random.nextInt(1, 300)];
            random.nextBytes(rest);
            boolean isComplete = rest.length > 6 && rest.length > 6 + Byte.toUnsignedInt(rest[6]);
            String message = WITHOUT_RECEIVER + HexFormat.of().formatHex(rest);

            assertEquals(isComplete, decode(message).isPresent(), message);
        }
    }

    private static Optional<SpoofCheckAck> decode(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        return SpoofCheckAck.decode(Bytes.of(bytes, 0, bytes.length));
    }
}
