package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.meta.Holding.Standing;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import dev.metallbj.speaker.membership.meta.HoldingReport.Change;
import dev.metallbj.speaker.membership.meta.HoldingReport.Page;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pins the wire format in docs/development/gossip.md, which speakers of different versions must agree on. */
final class HoldingReportTest {
    private static final String HEADER = "6d6c6a02 03 02 6e31 0000000000000011 0000000000000022 0000000000000033"
            + " 0000000000000004 0000000000000007 0000000000000009";

    private static final String REMOVAL = "00 c0000201";
    private static final String ELECTED = "62 c0000202 0000000000000100";
    private static final String STAND_IN = "97 20010db8000000000000000000000003 0000000000000200 02 6e32";
    private static final String REVISION = "0000000000000300 0000000000000000";

    private static final List<Change> CHANGES = List.of(
            new Change(IpAddress.parse("192.0.2.1"), Optional.empty()),
            new Change(
                    IpAddress.parse("192.0.2.2"),
                    Optional.of(new Holding(Standing.ELECTED, Tenure.MOVED, 0x100, Optional.empty()))),
            new Change(
                    IpAddress.parse("2001:db8::3"),
                    Optional.of(new Holding(Standing.KEPT, Tenure.FAILED_OVER, 0x200, Optional.of("n2")))));

    @Test
    void usesTheDocumentedFormat() {
        Bytes message = hex(HEADER + REMOVAL + ELECTED + STAND_IN);

        assertEquals(message, report(CHANGES).encode());
        assertEquals(Optional.of(report(CHANGES)), DirectMessage.decode(message));
    }

    @Test
    void theRevisionsFollowTheChanges() {
        Bytes message = hex(HEADER + ELECTED + "09" + REVISION + "09 0000000000000000 0000000000000000");
        HoldingReport report = report(CHANGES.subList(1, 2), List.of(0x300L, 0L));

        assertEquals(message, report.encode());
        assertEquals(Optional.of(report), DirectMessage.decode(message));
    }

    @Test
    void withoutItsFlagARevisionIsTheRemovalOfAReservedAddress() {
        Change removal = new Change(IpAddress.parse("0:0:0:300::"), Optional.empty());

        assertEquals(Optional.of(report(List.of(removal))), DirectMessage.decode(hex(HEADER + "01" + REVISION)));
    }

    @Test
    void theTwoHeaderFlagsAreIndependent() {
        HoldingReport request = new HoldingReport("n1", 1, 0, true, false, 0, Page.NONE, List.of());
        HoldingReport settled = new HoldingReport("n1", 1, 0, false, true, 0, Page.NONE, List.of());

        assertEquals(1, request.encode().at(4));
        assertEquals(2, settled.encode().at(4));
    }

    @Test
    void rejectsAMessageThatEndsWithinAField() {
        byte[] whole = hex(HEADER + STAND_IN).toArray();
        for (int length = 0; length < whole.length; length++) {
            assertEquals(
                    length == hex(HEADER).length() ? Optional.of(report(List.of())) : Optional.empty(),
                    DirectMessage.decode(Bytes.of(whole, 0, length)),
                    length + " bytes");
        }
    }

    @Test
    void rejectsAnUnknownStandingOrTenure() {
        assertEquals(Optional.empty(), DirectMessage.decode(hex(HEADER + "32 c0000202 0000000000000100")));
        assertEquals(Optional.empty(), DirectMessage.decode(hex(HEADER + "c2 c0000202 0000000000000100")));
    }

    @Test
    void distinguishesTheMessageTypes() {
        MacAddress mac = MacAddress.parse("02:00:5e:10:02:02");
        SpoofCheckAck ack = new SpoofCheckAck(mac, new SpoofCheckAck.Receiver("eth0", mac));

        assertEquals(Optional.of(ack), DirectMessage.decode(ack.encode()));
        SilenceReport pause = new SilenceReport(Duration.ofMillis(770), true);
        assertEquals(Optional.of(pause), DirectMessage.decode(pause.encode()));
        assertEquals(Optional.empty(), DirectMessage.decode(hex(HEADER.replace("6d6c6a02", "6d6c6a7f"))));
    }

    private static HoldingReport report(List<Change> changes) {
        return report(changes, List.of());
    }

    private static HoldingReport report(List<Change> changes, List<Long> revisions) {
        return new HoldingReport("n1", 0x11, 0x22, true, true, 0x33, new Page(4, 7, 9, changes), revisions);
    }

    private static Bytes hex(String digits) {
        return Bytes.of(HexFormat.of().parseHex(digits.replace(" ", "")));
    }
}
