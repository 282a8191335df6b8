package dev.metallbj.speaker.bgp.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.CommunityValue;
import dev.metallbj.speaker.bgp.wire.BadMessageException;
import dev.metallbj.speaker.bgp.wire.Capability;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageReader;
import dev.metallbj.speaker.bgp.wire.Open;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the bytes of the BGP messages that the speaker sends (RFC 4271 section 4, RFC 1997, 6793 and 8092). */
class MessageEncodingTest {
    private static final String ORIGIN = "400101 00";
    private static final String NEXT_HOP = "400304 cb007105";
    private static final List<Cidr> PREFIX = List.of(SessionFixture.prefix("192.0.2.128/25"));
    private static final String NLRI = "19 c0000280";

    @Test
    void aKeepaliveIsOnlyAHeader() {
        assertMessage("0013 04", Message.KEEPALIVE);
    }

    /** An ASN above 65535 is replaced by AS_TRANS (5ba0) in the fixed part. */
    @ParameterizedTest
    @CsvSource({"64496, fbf0, 0000fbf0", "65540, 5ba0, 00010004"})
    void anOpenCarriesTheAsnInBothWidths(long asn, String twoOctets, String fourOctets) {
        Open open = new Open(
                asn,
                45,
                0xcb007105,
                List.of(
                        new Capability.Multiprotocol(Optional.of(IpFamily.IPV4)),
                        new Capability.Multiprotocol(Optional.of(IpFamily.IPV6)),
                        new Capability.FourOctetAsn(asn)));
        assertMessage(
                "0031 01 04" + twoOctets + "002d cb007105 14 0212 010400010001 010400020001 4104" + fourOctets,
                open.message());
    }

    @Test
    void extendedNextHopIsRecognizedOnlyForIpv4RoutesOverIpv6() throws BadMessageException {
        String open = "0027 01 04 fc01 002d cb007101 0a 0208 0506 ";
        assertEquals(
                List.of(new Capability.ExtendedNextHop()),
                readOpen(open + "0001 0001 0002").capabilities());
        assertEquals(List.of(), readOpen(open + "0001 0080 0002").capabilities());
        assertEquals(List.of(), readOpen(open + "0002 0001 0001").capabilities());
    }

    @Test
    void internalUpdateHasAnEmptyPathAndALocalPreference() {
        assertMessage(
                "0031 02 0000 0015" + ORIGIN + "400200" + NEXT_HOP + "400504 ee6b2800" + NLRI,
                writer(true, false)
                        .announce(PREFIX, 4_000_000_000L, 0, List.of())
                        .getFirst());
    }

    @Test
    void externalUpdateHasTheLocalAsnInTheNegotiatedWidth() {
        assertMessage(
                "0030 02 0000 0014" + ORIGIN + "400206 0201 0000fbf0" + NEXT_HOP + NLRI,
                writer(false, true).announce(PREFIX, 300, 0, List.of()).getFirst());
        assertMessage(
                "002e 02 0000 0012" + ORIGIN + "400204 0201 fbf0" + NEXT_HOP + NLRI,
                writer(false, false).announce(PREFIX, 300, 0, List.of()).getFirst());
    }

    @Test
    void prependingRepeatsTheLocalAsnOnlyOnAnExternalSession() {
        assertMessage(
                "0038 02 0000 001c" + ORIGIN + "40020e 0203" + "0000fbf0".repeat(3) + NEXT_HOP + NLRI,
                writer(false, true).announce(PREFIX, 100, 2, List.of()).getFirst());
        assertMessage(
                "0032 02 0000 0016" + ORIGIN + "400208 0203" + "fbf0".repeat(3) + NEXT_HOP + NLRI,
                writer(false, false).announce(PREFIX, 100, 2, List.of()).getFirst());
        assertMessage(
                "0031 02 0000 0015" + ORIGIN + "400200" + NEXT_HOP + "400504 00000064" + NLRI,
                writer(true, true).announce(PREFIX, 100, 2, List.of()).getFirst());
    }

    /** A router takes the ASNs that AS4_PATH lacks from AS_PATH, so both must have the same length. */
    @Test
    void aPrependedFourOctetAsnIsRepeatedInBothPathsForARouterWithoutTheCapability() {
        var writer = new UpdateWriter(IpFamily.IPV4, 65540, false, false, List.of(IpAddress.parse("203.0.113.5")));
        assertMessage(
                "0073 02 0000 0057" + ORIGIN + "400218 020b" + "5ba0".repeat(11) + NEXT_HOP + "c0112e 020b"
                        + "00010004".repeat(11) + NLRI,
                writer.announce(PREFIX, 100, 10, List.of()).getFirst());
    }

    @Test
    void theLongestPathFitsBesideAllCommunitiesThatAnAdvertisementMayHave() {
        List<CommunityValue> communities = IntStream.range(0, 900)
                .mapToObj(i -> CommunityValue.standard(64496, i))
                .toList();
        List<IpAddress> nextHop = List.of(IpAddress.parse("2001:db8::5"), IpAddress.parse("fe80::5"));
        List<Cidr> prefixes = IntStream.range(0, 100)
                .mapToObj(i -> SessionFixture.prefix("2001:db8:1::" + i + "/128"))
                .toList();
        List<Message> updates =
                new UpdateWriter(IpFamily.IPV6, 65540, false, false, nextHop).announce(prefixes, 100, 10, communities);
        assertEquals(
                Set.copyOf(prefixes), new RouterTable().readAll(updates).routes.keySet());
        updates.forEach(update -> assertTrue(SessionFixture.hex(update).length() <= 2 * Message.MAX_LENGTH));
    }

    @Test
    void standardAndLargeCommunitiesAreSeparateAttributes() {
        List<CommunityValue> communities = List.of(
                CommunityValue.standard(64496, 7),
                CommunityValue.standard(65535, 65281),
                new CommunityValue(true, 65540, 1, 2));
        assertMessage(
                "004a 02 0000 002e" + ORIGIN + "400206 0201 0000fbf0" + NEXT_HOP + "c00808 fbf00007 ffffff01"
                        + "c0200c 00010004 00000001 00000002" + NLRI,
                writer(false, true).announce(PREFIX, 100, 0, communities).getFirst());
    }

    @ParameterizedTest
    @CsvSource({"63, c008fc", "64, d0080100"})
    void anAttributeAbove255BytesHasAnExtendedLength(int count, String header) {
        List<CommunityValue> communities = IntStream.range(0, count)
                .mapToObj(i -> CommunityValue.standard(64496, i))
                .toList();
        String update = SessionFixture.hex(
                writer(false, true).announce(PREFIX, 100, 0, communities).getFirst());
        assertTrue(update.contains(header + "fbf00000fbf00001"), update);
    }

    @Test
    void withdrawnPrefixesOmitTrailingZeroBytes() {
        List<Cidr> prefixes = Stream.of("198.18.0.0/15", "203.0.113.0/24", "192.0.2.9/32")
                .map(SessionFixture::prefix)
                .toList();
        assertMessage(
                "0023 02 000c 0fc612 18cb0071 20c0000209 0000",
                writer(false, true).withdraw(prefixes).getFirst());
    }

    private static UpdateWriter writer(boolean internal, boolean fourOctets) {
        return new UpdateWriter(IpFamily.IPV4, 64496, internal, fourOctets, List.of(IpAddress.parse("203.0.113.5")));
    }

    private static Open readOpen(String afterMarker) throws BadMessageException {
        ByteBuffer bytes = SessionFixture.bytes("ff".repeat(16) + afterMarker.replace(" ", ""));
        return Open.read(new MessageReader().next(bytes).orElseThrow());
    }

    private static void assertMessage(String afterMarker, Message message) {
        assertEquals("ff".repeat(16) + afterMarker.replace(" ", ""), SessionFixture.hex(message));
    }
}
