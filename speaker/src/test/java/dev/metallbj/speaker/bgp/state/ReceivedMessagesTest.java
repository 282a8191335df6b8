package dev.metallbj.speaker.bgp.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.speaker.bgp.wire.Message;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a session reacts to valid and invalid messages from a router (RFC 4271 section 6). */
class ReceivedMessagesTest {
    private static final String MARKER = "ff".repeat(16);
    private static final int OPEN = 1;
    private static final int UPDATE = 2;
    private static final int NOTIFICATION = 3;
    private static final int ROUTE_REFRESH = 5;

    private final SessionFixture conversation = SessionFixture.inOpenSent();
    private final Session session = conversation.session;

    /** The fields are version, ASN, hold time, identifier and parameters. The expected ASN is 64513 (fc01). */
    @ParameterizedTest
    @CsvSource(textBlock = """
            no parameters,             04 fc01 002d cb007101 00
            hold time 0,               04 fc01 0000 cb007101 00
            hold time 3,               04 fc01 0003 cb007101 00
            ASN in the capability,     04 5ba0 002d cb007101 08 0206 41040000fc01
            one parameter each,        04 fc01 002d cb007101 0c 0202 0200 0206 010400010001
            repeated capability,       04 fc01 002d cb007101 06 0204 0200 0200
            unknown capability,        04 fc01 002d cb007101 07 0205 f003aabbcc
            only another family,       04 fc01 002d cb007101 08 0206 010400190046
            empty graceful restart,    04 fc01 002d cb007101 04 0202 4000
            """)
    void aValidOpenIsAccepted(String description, String body) {
        receive(OPEN, body);
        assertEquals(SessionState.OPEN_CONFIRM, session.state(), description);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            version 3,                 03 fc01 002d cb007101 00,                   2/1
            another ASN,               04 fbf0 002d cb007101 00,                   2/2
            ASN 0,                     04 0000 002d cb007101 00,                   2/2
            capability overrides ASN,  04 fc01 002d cb007101 08 0206 41040000fbf0, 2/2
            identifier 0,              04 fc01 002d 00000000 00,                   2/3
            unknown parameter,         04 fc01 002d cb007101 03 070100,            2/4
            hold time 1,               04 fc01 0001 cb007101 00,                   2/6
            hold time 2,               04 fc01 0002 cb007101 00,                   2/6
            parameter too long,        04 fc01 002d cb007101 04 0209 0200,         2/0
            capability too long,       04 fc01 002d cb007101 04 0202 4104,         2/0
            bytes after parameters,    04 fc01 002d cb007101 00 00,                2/0
            no identifier,             04 fc01 002d,                               1/2
            """)
    void anInvalidOpenGetsItsNotification(String description, String body, String notification) {
        receive(OPEN, body);
        assertEquals(notification, conversation.outcome(), description);
    }

    @ParameterizedTest
    @CsvSource({"0005 04, 1/2", "2000 02, 1/2", "0014 04, 1/2", "0013 2a, 1/3"})
    void anInvalidHeaderIsRejectedBeforeTheBodyArrives(String lengthAndType, String notification) {
        receive(MARKER + lengthAndType);
        assertEquals(notification, conversation.outcome());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15})
    void everyByteOfTheMarkerCounts(int index) {
        receive("ff".repeat(index) + "7f" + "ff".repeat(15 - index) + "0013 04");
        assertEquals("1/1", conversation.outcome());
    }

    @Test
    void anIncompleteMessageWaitsForTheRest() {
        receive(MARKER + "001d 01 04 fc01");
        assertEquals(SessionState.OPEN_SENT, session.state());
        receive("002d cb007101 00");
        assertEquals(SessionState.OPEN_CONFIRM, session.state());
    }

    @Test
    void keepaliveBeforeOpenIsAStateMachineError() {
        conversation.receive(Message.KEEPALIVE);
        assertEquals("5/1", conversation.outcome());
    }

    @Test
    void updateBeforeKeepaliveIsAStateMachineError() {
        conversation.receive(SessionFixture.open(45));
        receive(UPDATE, "0000 0000");
        assertEquals("5/2", conversation.outcome());
    }

    @Test
    void updatesAndRouteRefreshesKeepTheSessionUp() {
        conversation.establish(45);
        receive(UPDATE, "0004 18cb0071 0000");
        receive(ROUTE_REFRESH, "0001 00 01");
        assertEquals(SessionState.ESTABLISHED, session.state());
    }

    @ParameterizedTest
    @CsvSource({
        "02, 2/0",
        "0203, 2/3",
        "0206, 2/6",
        "0304, 3/4",
        "0601, 6/1",
        "0602, 6/2",
        "0603, 6/3",
        "0604, 6/4",
        "0605, 6/5",
        "0609, 6/9",
        "0609 0603, 6/3",
        "6363, 99/99"
    })
    void aNotificationIsReportedAndGetsNoReply(String body, String code) {
        receive(NOTIFICATION, body);
        assertEquals("close", conversation.outcome());
        assertTrue(session.reason().contains(code), session.reason());
    }

    /** RFC 9003: the text follows its length, and is ignored if the length is wrong. */
    @ParameterizedTest
    @CsvSource({"04, true", "05, false"})
    void aShutdownCommunicationIsReported(String length, boolean reported) {
        receive(NOTIFICATION, "0602" + length + HexFormat.of().formatHex("CR-7".getBytes(UTF_8)));
        assertEquals(reported, session.reason().contains("CR-7"), session.reason());
    }

    private void receive(int type, String body) {
        int length = 19 + body.replace(" ", "").length() / 2;
        receive(MARKER + "%04x%02x".formatted(length, type) + body);
    }

    private void receive(String hex) {
        session.received(SessionFixture.bytes(hex.replace(" ", "")), conversation.now);
    }
}
