package dev.metallbj.speaker.bgp.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.Notification;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Feeds seeded mutations of a router's messages to a session, split at random points. {@code -Dfuzz.inputs=N} sets the
 * number of inputs.
 */
class SessionFuzzTest {
    private static final Cidr PREFIX = SessionFixture.prefix("198.51.100.7/32");

    @Test
    void mutatedMessagesNeverPreventTheNextSession() {
        byte[] good = HexFormat.of()
                .parseHex(SessionFixture.hex(SessionFixture.open(90)) + SessionFixture.hex(Message.KEEPALIVE)
                        + SessionFixture.hex(UpdateWriter.endOfRib(IpFamily.IPV6)) + "ff".repeat(16) + "00170500010001"
                        + SessionFixture.hex(
                                Notification.shutdown("maintenance").message()));
        Random random = new Random(179);
        Set<String> outcomes = new TreeSet<>();
        for (int i = Integer.getInteger("fuzz.inputs", 10_000); i > 0; i--) {
            byte[] bytes = good.clone();
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(random.nextBoolean() ? 256 : 10);
            }
            SessionFixture fixture = SessionFixture.inOpenSent();
            fixture.session.route(PREFIX, SessionFixture.PLAIN);
            for (int at = 0, length; at < bytes.length; at += length) {
                length = 1 + random.nextInt(bytes.length - at);
                fixture.session.received(ByteBuffer.wrap(bytes, at, length), fixture.now);
            }
            outcomes.add(fixture.outcome());
            fixture.session.disconnected(fixture.now);
            assertEquals(
                    Set.of(PREFIX),
                    new RouterTable()
                            .readAll(fixture.connect().establish(90).sent())
                            .routes
                            .keySet());
        }
        assertTrue(
                outcomes.containsAll(List.of("1/1", "1/2", "1/3", "2/0", "2/1", "2/2", "2/4", "5/1", "close")),
                outcomes::toString);
    }
}
