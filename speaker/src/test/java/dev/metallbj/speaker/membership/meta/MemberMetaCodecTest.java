package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.meta.MemberMeta.Interface;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MemberMetaCodecTest {
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:00:53:01");
    private static final Interface ETH0 = new Interface("eth0", MAC);

    private static final Reach REACH = new Reach(
            Set.of(IpFamily.IPV4, IpFamily.IPV6), List.of(network("198.51.100.7", 24), network("2001:db8:51::7", 64)));

    private static final Interface COMPLETE =
            new Interface("eth0", MAC, Optional.of(REACH), Optional.of(IpAddress.parse("198.51.100.7")), false);

    private static NetworkDigest network(String address, int prefixLength) {
        return NetworkDigest.containing(IpAddress.parse(address), prefixLength);
    }

    private static MemberMeta meta(
            List<Interface> interfaces, boolean isStarting, Set<Integer> servicesFirst, boolean isReplaced) {
        return new MemberMeta(
                2,
                2,
                false,
                interfaces,
                false,
                isStarting,
                servicesFirst,
                isReplaced,
                MemberMeta.Takeovers.NONE,
                MemberMeta.GatewayDigests.NONE);
    }

    /** Returns encodings and the metadata that they stand for. */
    static Stream<Arguments> vectors() {
        return Stream.of(
                Arguments.of("6d6c6a 01 01 01  01 01 00", new MemberMeta(1, 1, false, List.of(), false)),
                Arguments.of("6d6c6a 01 01 00  01 01 01", new MemberMeta(1, 0, true, List.of(), false)),
                Arguments.of("6d6c6a 01 ff fe  01 01 02", new MemberMeta(255, 254, false, List.of(), true)),
                Arguments.of(
                        "6d6c6a 01 02 01  01 01 03  02 0a 02005e005301 65746830",
                        new MemberMeta(2, 1, true, List.of(ETH0), true)),
                Arguments.of(
                        "6d6c6a 01 01 01  01 01 00  02 0a 02005e005301 65746830  02 08 ffffffffffff c3a9",
                        new MemberMeta(1, 1, false, List.of(ETH0, new Interface("é", MacAddress.BROADCAST)), false)),
                Arguments.of("6d6c6a 01 02 02  01 01 04", meta(List.of(), true, Set.of(), false)),
                Arguments.of("6d6c6a 01 02 02  01 01 08", meta(List.of(), false, Set.of(), true)),
                Arguments.of(
                        "6d6c6a 01 04 04  01 01 00  0b 08 0000000000000506"
                                + "  02 0a 02005e005301 65746830  08 05 00 c6336407",
                        new MemberMeta(
                                4,
                                4,
                                false,
                                List.of(new Interface(
                                        "eth0",
                                        MAC,
                                        Optional.empty(),
                                        Optional.of(IpAddress.parse("198.51.100.7")),
                                        false)),
                                false,
                                false,
                                Set.of(),
                                false,
                                new MemberMeta.Takeovers(false, 0x506, false, false),
                                MemberMeta.GatewayDigests.NONE)),
                Arguments.of(
                        "6d6c6a 01 07 07  01 01 00  0e 00",
                        new MemberMeta(
                                7,
                                7,
                                false,
                                List.of(),
                                false,
                                false,
                                Set.of(),
                                false,
                                new MemberMeta.Takeovers(false, 0, false, true),
                                MemberMeta.GatewayDigests.NONE)),
                Arguments.of(
                        "6d6c6a 01 05 05  01 01 40  02 0a 02005e005301 65746830  02 0a 02005e005301 65746831  0a 01 01",
                        new MemberMeta(
                                5,
                                5,
                                false,
                                List.of(ETH0, new Interface("eth1", MAC, Optional.empty(), Optional.empty(), true)),
                                false,
                                false,
                                Set.of(),
                                false,
                                new MemberMeta.Takeovers(true, 0, false, false),
                                MemberMeta.GatewayDigests.NONE)),
                Arguments.of(
                        "6d6c6a 01 06 06  01 01 02  02 0a 02005e005301 65746830  08 05 00 c6336407"
                                + "  03 0b 03 18 c6336400 c0 b1a5822a",
                        new MemberMeta(6, 6, false, List.of(COMPLETE), true)),
                Arguments.of(
                        "6d6c6a 01 02 02  01 01 00  0c 04 c0000201  0d 04 01020304",
                        new MemberMeta(
                                2,
                                2,
                                false,
                                List.of(),
                                false,
                                false,
                                Set.of(),
                                false,
                                MemberMeta.Takeovers.NONE,
                                new MemberMeta.GatewayDigests(Set.of(0xc000_0201), Set.of(0x0102_0304)))),
                Arguments.of(
                        "6d6c6a 01 02 02  01 01 00  04 08 01020304 c6336407",
                        meta(List.of(), false, Set.of(0x0102_0304, 0xc633_6407), false)),
                Arguments.of(
                        "6d6c6a 01 02 02  01 01 00  02 0a 02005e005301 65746830  02 0a 02005e005301 65746831"
                                + "  03 00  03 0b 03 18 c6336400 c0 b1a5822a",
                        new MemberMeta(
                                2,
                                2,
                                false,
                                List.of(ETH0, new Interface("eth1", MAC, Optional.of(REACH), Optional.empty(), false)),
                                false)));
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void encodesAndDecodesTheDocumentedFormat(String hex, MemberMeta meta) {
        assertEquals(bytes(hex), MemberMetaCodec.encode(meta));
        assertEquals(Optional.of(meta), MemberMetaCodec.decode(bytes(hex)));
    }

    /** Returns encodings that this version never writes, and how it decodes them. */
    static Stream<Arguments> readOnly() {
        MemberMeta plain = new MemberMeta(3, 2, false, List.of(), false);
        MemberMeta cut = new MemberMeta(3, 2, false, List.of(), true);
        return Stream.of(
                Arguments.of("only the header", "6d6c6a 01 03 02", plain),
                Arguments.of("a newer format", "6d6c6a 09 03 02  01 01 00", plain),
                Arguments.of("an unknown tag", "6d6c6a 01 03 02  7f 03 010203  01 01 00", plain),
                Arguments.of("unknown flags", "6d6c6a 01 03 02  01 01 20", plain),
                Arguments.of(
                        "unused flags and fields",
                        "6d6c6a 01 03 02  01 01 30  05 10 0000000000000102 0000000000000304"
                                + "  06 05 13f21c5f 3c  07 08 0000000000000506  09 08 0000000000000708",
                        plain),
                Arguments.of(
                        "the address after the reach",
                        "6d6c6a 01 03 02  02 0a 02005e005301 65746830  03 0b 03 18 c6336400 c0 b1a5822a"
                                + "  08 05 00 c6336407",
                        new MemberMeta(3, 2, false, List.of(COMPLETE), false)),
                Arguments.of("a failure without an interface", "6d6c6a 01 03 02  0a 01 07  0a 00", plain),
                Arguments.of("longer flags", "6d6c6a 01 03 02  01 03 00ffff", plain),
                Arguments.of("empty flags", "6d6c6a 01 03 02  01 00", plain),
                Arguments.of("flags twice", "6d6c6a 01 03 02  01 01 02  01 01 00", cut),
                Arguments.of(
                        "more in use than known", "6d6c6a 01 02 07", new MemberMeta(2, 2, false, List.of(), false)),
                Arguments.of("half a field header", "6d6c6a 01 03 02  01", cut),
                Arguments.of("a length beyond the end", "6d6c6a 01 03 02  01 ff 00", cut),
                Arguments.of("an interface without name", "6d6c6a 01 03 02  02 06 02005e005301", cut),
                Arguments.of("half a MAC", "6d6c6a 01 03 02  02 03 02005e", cut),
                Arguments.of("a reach without an interface", "6d6c6a 01 03 02  03 01 03", plain),
                Arguments.of("half a digest", "6d6c6a 01 03 02  04 03 010203", plain),
                Arguments.of(
                        "an invalid prefix length, and half a network",
                        "6d6c6a 01 03 02  02 0a 02005e005301 65746830  03 0a fd 21 c6336400 18 c63364",
                        new MemberMeta(
                                3,
                                2,
                                false,
                                List.of(new Interface(
                                        "eth0",
                                        MAC,
                                        Optional.of(new Reach(Set.of(IpFamily.IPV4), List.of())),
                                        Optional.empty(),
                                        false)),
                                false)),
                Arguments.of("an empty interface", "6d6c6a 01 03 02  02 00", cut),
                Arguments.of("a name of 16 bytes", "6d6c6a 01 03 02  02 16 02005e005301" + "61".repeat(16), cut),
                Arguments.of("a name that is not UTF-8", "6d6c6a 01 03 02  02 07 02005e005301 ff", cut),
                Arguments.of(
                        "an interface after a bad one",
                        "6d6c6a 01 03 02  02 00  02 0a 02005e005301 65746830",
                        new MemberMeta(3, 2, false, List.of(ETH0), true)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("readOnly")
    void decodesTheKnownFields(String what, String hex, MemberMeta meta) {
        assertEquals(Optional.of(meta), MemberMetaCodec.decode(bytes(hex)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", // a MetalLB speaker has no metadata
                "6d",
                "6d6c6a",
                "6d6c6a 01 01", // the rule set in use is missing
                "6d6c6a 00 01 01", // there is no format 0
                "6d6c6a 01 00 00", // a metallb-java speaker supports at least one rule set
                "6d6c6b 01 01 01",
                "ff 81 a4 726f6c65 a3 6f7073", // Serf's tags
            })
    void foreignMetadataIsNotDecoded(String hex) {
        assertEquals(Optional.empty(), MemberMetaCodec.decode(bytes(hex)));
        assertFalse(MemberMetaCodec.isOurs(bytes(hex)));
    }

    @Test
    void encodesAsManyInterfacesAsFit() {
        List<Interface> many = interfaces(30);
        Bytes bytes = MemberMetaCodec.encode(new MemberMeta(1, 1, true, many, false));
        assertTrue(bytes.length() <= MemberMetaCodec.MAX_LENGTH, () -> bytes.length() + " bytes");
        assertEquals(Optional.of(new MemberMeta(1, 1, true, many.subList(0, 21), true)), MemberMetaCodec.decode(bytes));
    }

    /** Each interface has one IPv4 and three IPv6 subnets. */
    @Test
    void interfacesTakePriorityOverTheirSubnets() {
        MemberMeta large = new MemberMeta(2, 2, false, reaching("enp129s0f%d", 10), false);
        assertEquals(Optional.of(large), MemberMetaCodec.decode(MemberMetaCodec.encode(large)));

        List<Interface> many = reaching("interface-%05d", 21);
        MemberMeta read = MemberMetaCodec.decode(MemberMetaCodec.encode(meta(many, false, Set.of(1, 2, 3), false)))
                .orElseThrow();
        assertFalse(read.truncated());
        assertEquals(interfaces(21), read.interfaces(), "their reach has no room");
    }

    private static List<Interface> reaching(String name, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Interface(
                        name.formatted(i),
                        new MacAddress(0x0200_5e00_5300L + i),
                        Optional.of(new Reach(
                                Set.of(IpFamily.IPV4, IpFamily.IPV6),
                                List.of(
                                        network("10.0." + i + ".1", 24),
                                        network("2001:db8:1:" + i + "::1", 64),
                                        network("2001:db8:2:" + i + "::1", 64),
                                        network("fd00:1:1:" + i + "::1", 64)))),
                        Optional.empty(),
                        false))
                .toList();
    }

    @Test
    void exactlyFullIsNotTruncated() {
        // 9 bytes before the interfaces, 23 for each of these.
        List<Interface> interfaces = new ArrayList<>(interfaces(21));
        interfaces.add(new Interface("abcdefgh", MAC)); // 16 more, 508
        MemberMeta meta = new MemberMeta(1, 1, false, interfaces, false);
        assertEquals(508, MemberMetaCodec.encode(meta).length());
        assertEquals(Optional.of(meta), MemberMetaCodec.decode(MemberMetaCodec.encode(meta)));

        interfaces.set(21, new Interface("abcdefghijkl", MAC));
        MemberMeta full = new MemberMeta(1, 1, false, interfaces, false);
        assertEquals(512, MemberMetaCodec.encode(full).length());
        assertEquals(Optional.of(full), MemberMetaCodec.decode(MemberMetaCodec.encode(full)));

        interfaces.set(21, new Interface("abcdefghijklm", MAC));
        MemberMeta over = new MemberMeta(1, 1, false, interfaces, false);
        MemberMeta fitting = new MemberMeta(1, 1, false, interfaces(21), true);
        assertEquals(Optional.of(fitting), MemberMetaCodec.decode(MemberMetaCodec.encode(over)));
    }

    @Test
    void anInvalidNameIsOmittedAndSetsTruncated() {
        List<Interface> odd = List.of(new Interface("", MAC), ETH0, new Interface("a-name-of-16-byt", MAC));
        assertEquals(
                Optional.of(new MemberMeta(1, 1, false, List.of(ETH0), true)),
                MemberMetaCodec.decode(MemberMetaCodec.encode(new MemberMeta(1, 1, false, odd, false))));
    }

    @Test
    void rejectsRuleSetNumbersOutOfRange() {
        assertThrows(IllegalArgumentException.class, () -> new MemberMeta(0, 0, false, List.of(), false));
        assertThrows(IllegalArgumentException.class, () -> new MemberMeta(256, 0, false, List.of(), false));
        assertThrows(IllegalArgumentException.class, () -> new MemberMeta(1, 2, false, List.of(), false));
        assertThrows(IllegalArgumentException.class, () -> new MemberMeta(1, -1, false, List.of(), false));
    }

    /** Returns interfaces with the maximum name length of 15 bytes. */
    private static List<Interface> interfaces(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Interface("interface-%05d".formatted(i), new MacAddress(0x0200_5e00_5300L + i)))
                .toList();
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
