package dev.metallbj.memberlist.wire;

import static dev.metallbj.memberlist.wire.WireHex.bytes;
import static dev.metallbj.memberlist.wire.WireHex.hex;
import static dev.metallbj.memberlist.wire.WireHex.map;
import static dev.metallbj.memberlist.wire.WireHex.string;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the exact bytes of each message and envelope. A round trip alone would not show an incompatible format. */
final class WireFormatTest {
    private static final String ADDRESS = "a4 c0000211";
    private static final String PORT = "cd 1f0a";
    private static final String VERSIONS = "a6 010502000000";
    private static final String NIL = "c0";
    private static final Message.Nack NACK = new Message.Nack(9);
    private static final String NACK_HEX = "0b" + map("SeqNo", "09");
    private static final byte[] NONCE = bytes("0f0e0d0c0b0a090807060504");

    @Test
    void pings() {
        assertDatagram(
                "00"
                        + map(
                                "Node",
                                string("node-b"),
                                "SeqNo",
                                "ce 00011170",
                                "SourceAddr",
                                ADDRESS,
                                "SourceNode",
                                string("node-a"),
                                "SourcePort",
                                PORT),
                Samples.PING);
        assertDatagram(
                "01"
                        + map(
                                "Nack",
                                "c3",
                                "Node",
                                string("far"),
                                "Port",
                                PORT,
                                "SeqNo",
                                "2a",
                                "Target",
                                "b0 20010db8000000000000000000000017"),
                new Message.IndirectPing(42, Samples.ADDRESS_V6, 7946, "far", true, ReplyTo.SENDER));
        assertDatagram(
                "01"
                        + map(
                                "Nack",
                                "c2",
                                "Node",
                                string(""),
                                "Port",
                                "00",
                                "SeqNo",
                                "2b",
                                "SourceAddr",
                                ADDRESS,
                                "SourceNode",
                                string("node-a"),
                                "SourcePort",
                                PORT,
                                "Target",
                                ADDRESS),
                new Message.IndirectPing(43, Samples.ADDRESS, 0, "", false, Samples.ASKER));
    }

    @Test
    void acknowledgementsAndUserMessages() {
        assertDatagram("02" + map("Payload", NIL, "SeqNo", "09"), new Message.Ack(9, Bytes.EMPTY));
        assertDatagram("02" + map("Payload", string("rtt"), "SeqNo", "09"), new Message.Ack(9, Samples.text("rtt")));
        assertDatagram(NACK_HEX, NACK);
        assertDatagram("08" + hex("opaque"), new Message.User(Samples.text("opaque")));
    }

    @Test
    void membershipUpdates() {
        String accusation = map("From", string("witness"), "Incarnation", "0c", "Node", string("target"));
        assertDatagram("03" + accusation, new Message.Suspect(12, "target", "witness"));
        assertDatagram("05" + accusation, new Message.Dead(12, "target", "witness"));
        assertDatagram(
                "04"
                        + map(
                                "Addr",
                                ADDRESS,
                                "Incarnation",
                                "03",
                                "Meta",
                                NIL,
                                "Node",
                                string("node-b"),
                                "Port",
                                PORT,
                                "Vsn",
                                VERSIONS),
                Samples.ALIVE);
        assertDatagram(
                "04"
                        + map(
                                "Addr",
                                ADDRESS,
                                "Incarnation",
                                "04",
                                "Meta",
                                string("rack"),
                                "Node",
                                string("old"),
                                "Port",
                                PORT,
                                "Vsn",
                                NIL),
                new Message.Alive(4, "old", Samples.ADDRESS, 7946, Samples.text("rack"), Versions.NONE));
    }

    @ParameterizedTest
    @CsvSource({
        "127, 7f",
        "128, cc80",
        "255, ccff",
        "256, cd0100",
        "65535, cdffff",
        "65536, ce00010000",
        "4294967295, ceffffffff"
    })
    void unsignedIntegersUseTheShortestForm(long value, String encoded) {
        assertDatagram("02" + map("Payload", string("x"), "SeqNo", encoded), new Message.Ack(value, Samples.text("x")));
    }

    /** The old msgpack specification, which hashicorp/memberlist writes, has no str8. */
    @ParameterizedTest
    @CsvSource({"31, bf", "32, da0020", "200, da00c8", "65536, db00010000"})
    void stringsNeverUseStr8(int length, String header) {
        String text = "e".repeat(length);
        assertStream("0d" + map("Error", header + hex(text)), new Message.Failure(text));
    }

    @ParameterizedTest
    @CsvSource({"ALIVE, 00", "SUSPECT, 01", "DEAD, 02", "LEFT, 03"})
    void pushPullIsAHeaderThenNodesThenUserState(MemberStatus status, String state) {
        NodeState node = new NodeState("one", Samples.ADDRESS, 7946, Bytes.EMPTY, 200, status, Versions.MEMBERLIST);
        assertStream(
                "06" + map("Join", "c3", "Nodes", "01", "UserStateLen", "04")
                        + map(
                                "Addr",
                                ADDRESS,
                                "Incarnation",
                                "cc c8",
                                "Meta",
                                NIL,
                                "Name",
                                string("one"),
                                "Port",
                                PORT,
                                "State",
                                state,
                                "Vsn",
                                VERSIONS)
                        + hex("tail"),
                new Message.PushPull(true, List.of(node), Samples.text("tail")));
    }

    @ParameterizedTest
    @CsvSource({"127, 7f", "128, d10080", "32767, d17fff", "32768, d200008000"})
    void pushPullHeaderUsesSignedIntegers(int length, String encoded) {
        String state = "s".repeat(length);
        assertStream(
                "06" + map("Join", "c2", "Nodes", "00", "UserStateLen", encoded) + hex(state),
                new Message.PushPull(false, List.of(), Samples.text(state)));
        assertTrue(hex(MessageEncoder.encode(Samples.pushPull(129))).contains(string("Nodes") + "d10081"));
    }

    @Test
    void compoundIsACountThenLengthsThenParts() {
        byte[] packet = new DatagramEncoder(Encryption.OFF, false)
                .encode(List.of(bytes(NACK_HEX), bytes("08 ff")), false, NONCE, KeyChoice.PRIMARY);
        assertArrayEquals(bytes("07 02 0009 0002" + NACK_HEX + "08ff"), packet);
        assertEquals(new Datagram(List.of(), List.of(), Optional.empty()), decode(Encryption.OFF, bytes("07 00")));
    }

    /** 0xcbf43926 is the standard check value of CRC-32 (IEEE). */
    @Test
    void checksumIsBigEndianCrc32() {
        assertArrayEquals(bytes("0c cbf43926" + hex("123456789")), Crc.wrap("123456789".getBytes(UTF_8)));
    }

    @Test
    void compressionEnvelope() {
        // The 9-bit LZW codes are 256 (clear), 8 and 257 (end).
        assertArrayEquals(bytes("09" + map("Algo", "00", "Buf", "a4 00110404")), new Compression().wrap(bytes("08")));
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 24, 32})
    void datagramIsCompressedThenChecksummedThenEncrypted(int keyLength) throws GeneralSecurityException {
        byte[] key = "k".repeat(keyLength).getBytes(UTF_8);
        Encryption encryption = Encryption.with(GossipKey.of(key));
        Message message = new Message.User(Samples.text("z".repeat(400)));
        byte[] plain = MessageEncoder.encode(message);

        byte[] expected = bytes("01" + seal(key, "", Crc.wrap(new Compression().wrap(plain))));

        assertArrayEquals(
                expected, new DatagramEncoder(encryption, true).encode(List.of(plain), true, NONCE, KeyChoice.PRIMARY));
        assertEquals(List.of(message), decode(encryption, expected).messages());
    }

    @Test
    void encryptedStreamAuthenticatesItsHeader() throws GeneralSecurityException {
        byte[] key = new byte[32];
        byte[] plain = bytes("0d" + map("Error", string("busy")));
        // The length covers the version (1), the nonce (12), the message (13) and the tag (16).
        String header = "0a 0000002a";
        assertArrayEquals(
                bytes(header + "01" + seal(key, header, plain)),
                new StreamEncoder(Encryption.with(GossipKey.of(key)), false)
                        .encode(new Message.Failure("busy"), NONCE, KeyChoice.PRIMARY));
    }

    @Test
    void encryptionVersionZeroHasPkcs7Padding() throws GeneralSecurityException {
        byte[] key = new byte[16];
        Encryption encryption = Encryption.with(GossipKey.of(key));
        byte[] datagram = bytes("00" + seal(key, "", bytes(NACK_HEX + "07".repeat(7))));
        assertEquals(List.of(NACK), decode(encryption, datagram).messages());

        String header = "0a 0000002d";
        byte[] stream = bytes(header + "00" + seal(key, header, bytes("0d" + map("Error", string("busy")) + "030303")));
        assertEquals(
                new StreamDecoder.Outcome.Complete(new Message.Failure("busy"), Optional.of(KeyChoice.PRIMARY)),
                new StreamDecoder(encryption).receive(stream, 0, stream.length));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cc09",
                "cd0009",
                "ce00000009",
                "cf0000000000000009",
                "d009",
                "d10009",
                "d200000009",
                "d30000000000000009"
            })
    void decoderAcceptsWiderAndSignedIntegers(String nine) {
        assertDecodes(NACK, "0b" + map("SeqNo", nine));
    }

    @Test
    void decoderAcceptsFormsThatTheEncoderNeverWrites() {
        Message ack = new Message.Ack(9, Samples.text("ok"));
        assertDecodes(ack, "02" + map("Payload", "d902" + hex("ok"), "SeqNo", "09")); // str8
        assertDecodes(ack, "02" + map("Payload", "c402" + hex("ok"), "SeqNo", "09")); // bin8
        assertDecodes(ack, "02 92 09" + string("ok")); // an array in field order
        assertDecodes(new Message.Ack(9, Bytes.EMPTY), "02" + map("Payload", "a0", "SeqNo", "09"));
        assertDecodes(new Message.Ack(0, Bytes.EMPTY), "02" + map());
        assertDecodes(new Message.Nack(0), "0b" + map("SeqNo", NIL));
        assertDecodes(NACK, "0b" + map("SeqNo", "01", "SeqNo", "09"));
        assertDecodes(NACK, NACK_HEX + "c1c1");
    }

    private static void assertDatagram(String expected, Message message) {
        assertEquals(expected, hex(MessageEncoder.encode(message)));
        assertDecodes(message, expected);
    }

    private static void assertDecodes(Message expected, String packet) {
        assertEquals(
                new Datagram(List.of(expected), List.of(), Optional.empty()),
                decode(Encryption.OFF, bytes(packet)),
                packet);
    }

    private static void assertStream(String expected, Message message) {
        byte[] stream = bytes(expected);
        assertArrayEquals(stream, new StreamEncoder(Encryption.OFF, false).encode(message, NONCE, KeyChoice.PRIMARY));
        assertEquals(
                new StreamDecoder.Outcome.Complete(message, Optional.empty()),
                new StreamDecoder(Encryption.OFF).receive(stream, 0, stream.length));
    }

    private static Datagram decode(Encryption encryption, byte[] packet) {
        return new DatagramDecoder(encryption).decode(packet, 0, packet.length);
    }

    /** Returns the nonce, ciphertext and tag in hex, computed with the JDK alone. */
    private static String seal(byte[] key, String additionalData, byte[] plain) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, NONCE));
        cipher.updateAAD(bytes(additionalData));
        return hex(NONCE) + hex(cipher.doFinal(plain));
    }
}
