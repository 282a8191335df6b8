package dev.metallbj.memberlist.wire;

import static dev.metallbj.memberlist.wire.WireHex.bytes;
import static dev.metallbj.memberlist.wire.WireHex.hex;
import static dev.metallbj.memberlist.wire.WireHex.map;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each kind of malformed datagram or stream is dropped with its own reason. */
final class DropReasonTest {
    private static final String ACK = "02" + map("SeqNo", "21");
    private static final Encryption KEY = Samples.encryption();

    @ParameterizedTest
    @CsvSource(textBlock = """
            no bytes,                   '',                   EMPTY
            type without a body,        05,                   TRUNCATED
            unassigned type,            40 80,                UNKNOWN_TYPE
            push/pull over UDP,         06 80,                UNKNOWN_TYPE
            error over UDP,             0d 80,                UNKNOWN_TYPE
            label,                      f4 02 6c62 0b80,      LABELLED
            wrong checksum,             0c 01020304 0b80,     WRONG_CRC
            incomplete checksum,        0c 0102,              TRUNCATED
            checksum of nothing,        0c 00000000,          EMPTY
            compound without a count,   07,                   TRUNCATED
            compound without lengths,   07 04 0002,           TRUNCATED
            compound part too long,     07 01 0100 0b80,      TRUNCATED
            body is not a map or array, 0b 2a,                WRONG_TYPE
            """)
    void malformedFraming(String description, String packet, DropReason reason) {
        assertEquals(dropped(reason), decode(Encryption.OFF, packet), description);
    }

    @ParameterizedTest
    @CsvSource({
        "fe, OUT_OF_RANGE",
        "d2ffffff00, OUT_OF_RANGE",
        "cf0000000200000000, OUT_OF_RANGE",
        "a139, WRONG_TYPE",
        "ca3f800000, WRONG_TYPE",
        "ce0001, TRUNCATED"
    })
    void invalidSequenceNumber(String value, DropReason reason) {
        assertEquals(dropped(reason), decode(Encryption.OFF, "0b" + map("SeqNo", value)));
    }

    @ParameterizedTest
    @CsvSource({
        "01, a400110404, UNKNOWN_COMPRESSION",
        "00, a0, BAD_COMPRESSION",
        "00, a20011, BAD_COMPRESSION",
        "00, a3000302, EMPTY"
    })
    void invalidCompression(String algorithm, String buffer, DropReason reason) {
        String packet = "09" + map("Algo", algorithm, "Buf", buffer);
        assertEquals(dropped(reason), decode(Encryption.OFF, packet));
        assertStreamDropped(reason, Encryption.OFF, packet);
    }

    @Test
    void completePartsOfATruncatedCompoundAreDelivered() {
        assertEquals(
                new Datagram(
                        List.of(new Message.Ack(33, Bytes.EMPTY)), List.of(DropReason.TRUNCATED), Optional.empty()),
                decode(Encryption.OFF, "07 02 0009 0009" + ACK + "0281"));
    }

    @Test
    void undecryptableDatagrams() {
        String sealed = seal(ACK);
        assertEquals(dropped(DropReason.WRONG_KEY), decode(Encryption.with(GossipKey.of(new byte[16])), sealed));
        assertEquals(dropped(DropReason.NOT_ENCRYPTED), decode(KEY, "03" + sealed.substring(2)));
        assertEquals(dropped(DropReason.TOO_SHORT_TO_DECRYPT), decode(KEY, sealed.substring(0, 2 * 28)));
        assertEquals(
                new Datagram(List.of(), List.of(DropReason.EMPTY), Optional.of(KeyChoice.PRIMARY)),
                decode(KEY, seal("")));
        assertEquals(List.of(), decode(Encryption.OFF, sealed).messages());
    }

    @Test
    void undecryptableStreams() {
        String sealed = hex(new StreamEncoder(KEY, false).encode(Samples.PING, Samples.nonce(1), KeyChoice.PRIMARY));
        assertStreamDropped(DropReason.ENCRYPTED, Encryption.OFF, sealed);
        assertStreamDropped(DropReason.NOT_ENCRYPTED, KEY, ACK);
        assertStreamDropped(DropReason.TRUNCATED, KEY, sealed.substring(0, sealed.length() - 2));
        assertStreamDropped(DropReason.WRONG_KEY, KEY, "0a 00000020" + sealed.substring(10));
    }

    @Test
    void incompleteStreams() {
        assertStreamDropped(DropReason.EMPTY, Encryption.OFF, "");
        assertStreamDropped(DropReason.TRUNCATED, Encryption.OFF, "06" + map("Nodes", "02") + map());
        assertStreamDropped(DropReason.TRUNCATED, Encryption.OFF, "06" + map("UserStateLen", "03") + "0102");
    }

    private static String seal(String plain) {
        return hex(new PacketCipher(KEY.key().orElseThrow())
                .seal(KeyChoice.PRIMARY, Samples.nonce(1), new byte[0], bytes(plain)));
    }

    private static Datagram dropped(DropReason reason) {
        return new Datagram(List.of(), List.of(reason), Optional.empty());
    }

    private static Datagram decode(Encryption encryption, String hex) {
        byte[] packet = bytes(hex);
        return new DatagramDecoder(encryption).decode(packet, 0, packet.length);
    }

    private static void assertStreamDropped(DropReason reason, Encryption encryption, String hex) {
        byte[] stream = bytes(hex);
        StreamDecoder decoder = new StreamDecoder(encryption);
        decoder.receive(stream, 0, stream.length);
        assertEquals(new StreamDecoder.Outcome.Dropped(reason), decoder.end());
    }
}
