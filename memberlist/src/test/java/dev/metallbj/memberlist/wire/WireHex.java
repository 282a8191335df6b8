package dev.metallbj.memberlist.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;

/** Builds msgpack in hex notation for expected values, without using the encoder under test. */
final class WireHex {
    private WireHex() {}

    /** Returns the UTF-8 bytes of the text. */
    static String hex(String text) {
        return hex(text.getBytes(UTF_8));
    }

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    /** Parses hex digits, ignoring spaces. */
    static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    /** Returns a msgpack string of at most 31 bytes. */
    static String string(String text) {
        return "%02x".formatted(0xa0 | text.length()) + hex(text);
    }

    /** Returns a msgpack map from alternating keys (plain text) and values (hex). */
    static String map(String... keysAndValues) {
        StringBuilder map = new StringBuilder("%02x".formatted(0x80 | keysAndValues.length / 2));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.append(string(keysAndValues[i])).append(keysAndValues[i + 1].replace(" ", ""));
        }
        return map.toString();
    }
}
