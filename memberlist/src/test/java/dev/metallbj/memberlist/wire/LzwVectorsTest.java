package dev.metallbj.memberlist.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.vectors.Vectors;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Compares LZW with the output of Go's compress/lzw. */
final class LzwVectorsTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final int CLEAR = 256; // 9 bits wide, like all initial codes

    private final LzwDecoder decoder = new LzwDecoder();
    private final LzwEncoder encoder = new LzwEncoder();

    @Test
    void decompressesAsGoDoes() {
        for (JsonNode c : Vectors.cases("lzw.json")) {
            byte[] compressed = HEX.parseHex(c.get("compressed").asText());
            ByteWriter plain = new ByteWriter();
            if (c.has("error")) {
                MalformedMessageException e = assertThrows(
                        MalformedMessageException.class,
                        () -> decoder.decompress(compressed, 0, compressed.length, plain),
                        id(c));
                assertEquals(DropReason.BAD_COMPRESSION, e.reason(), id(c));
                assertEquals(c.get("plainBeforeError").asText(), HEX.formatHex(plain.toArray()), id(c));
            } else {
                decompress(compressed, plain, c);
                assertEquals(c.get("plain").asText(), HEX.formatHex(plain.toArray()), id(c));
            }
        }
    }

    @Test
    void compressesAsGoDoes() {
        int compared = 0;
        for (JsonNode c : Vectors.cases("lzw.json")) {
            String theirs = c.get("compressed").asText();
            if (!c.has("error") && isEncoderOutput(HEX.parseHex(theirs))) {
                ByteWriter compressed = new ByteWriter();
                encoder.compress(HEX.parseHex(c.get("plain").asText()), compressed);
                String ours = HEX.formatHex(compressed.toArray());
                ByteWriter plain = new ByteWriter();
                decompress(compressed.toArray(), plain, c);
                assertEquals(c.get("plain").asText(), HEX.formatHex(plain.toArray()), id(c));
                // A constructed vector may have extra bytes after the end code.
                assertEquals(theirs.substring(0, Math.min(ours.length(), theirs.length())), ours, id(c));
                compared++;
            }
        }
        System.out.println("lzw.json: " + compared + " cases are what an encoder writes");
    }

    /** Returns whether the stream starts with exactly one clear code. Other streams are valid, but constructed. */
    private static boolean isEncoderOutput(byte[] compressed) {
        int codes = compressed.length < 3
                ? 0
                : compressed[0] & 0xff | (compressed[1] & 0xff) << 8 | (compressed[2] & 0xff) << 16;
        return (codes & 0x1ff) == CLEAR && (codes >> 9 & 0x1ff) != CLEAR;
    }

    private void decompress(byte[] compressed, ByteWriter plain, JsonNode c) {
        try {
            decoder.decompress(compressed, 0, compressed.length, plain);
        } catch (MalformedMessageException e) {
            throw new AssertionError(id(c), e);
        }
    }

    private static String id(JsonNode c) {
        return c.get("id").asText() + ": " + c.get("note").asText();
    }
}
