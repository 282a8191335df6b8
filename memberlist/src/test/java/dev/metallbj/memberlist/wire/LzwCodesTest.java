package dev.metallbj.memberlist.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the LZW code stream: code widths, table resets and invalid codes. */
final class LzwCodesTest {
    private static final int CLEAR = 256;
    private static final int END = 257;

    private final BitSet bits = new BitSet();
    private int bitCount;

    @Test
    void emptyInputIsAClearCodeAndAnEndCode() throws MalformedMessageException {
        write(9, CLEAR, END);
        assertBothDirections(new byte[0]);
    }

    @Test
    void aCodeCanReferToTheEntryThatItDefines() throws MalformedMessageException {
        write(9, CLEAR, 'w', 258, 259, END);
        assertBothDirections("wwwwww".getBytes(UTF_8));
    }

    /** The input repeats no pair of bytes, so each byte becomes one literal code and adds one table entry. */
    @ParameterizedTest
    @ValueSource(ints = {254, 255, 256, 766, 767, 768, 1790, 1791, 1792, 3837, 3838, 3839, 4200})
    void codesWidenAsTheTableGrowsAndAFullTableIsCleared(int length) throws MalformedMessageException {
        byte[] plain = new byte[length];
        write(9, CLEAR);
        int entries = 0;
        for (int i = 0; i < length; i++) {
            int stride = 2 * (i / 256) + 1;
            plain[i] = (byte) (i * stride);
            write(width(entries++), plain[i] & 0xff);
            if (END + entries == 4095) {
                write(12, CLEAR);
                entries = 0;
            }
        }
        write(width(entries), END);
        assertBothDirections(plain);
    }

    @Test
    void clearCodesAreOptionalAndBytesAfterTheEndAreIgnored() throws MalformedMessageException {
        write(9, 'l', CLEAR, CLEAR, 'b', END, 500, 'x');
        assertArrayEquals("lb".getBytes(UTF_8), decompress());
    }

    @Test
    void anUndefinedCodeIsRejected() {
        write(9, CLEAR, 'l', 'b', 260, END);
        assertEquals(
                DropReason.BAD_COMPRESSION,
                assertThrows(MalformedMessageException.class, this::decompress).reason());
    }

    @Test
    void aClearCodeDiscardsTheTable() {
        write(9, CLEAR, 'l', 'b', CLEAR, 258, END);
        assertEquals(
                DropReason.BAD_COMPRESSION,
                assertThrows(MalformedMessageException.class, this::decompress).reason());
    }

    @Test
    void aMissingEndCodeIsRejected() {
        write(9, CLEAR, 'l', 'b');
        assertEquals(
                DropReason.BAD_COMPRESSION,
                assertThrows(MalformedMessageException.class, this::decompress).reason());
    }

    /** Returns the number of bits of the highest code. */
    private static int width(int entries) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(END + entries);
    }

    /** Appends codes, least significant bit first. */
    private void write(int width, int... codes) {
        for (int code : codes) {
            for (int bit = 0; bit < width; bit++) {
                bits.set(bitCount++, (code >> bit & 1) == 1);
            }
        }
    }

    private byte[] written() {
        return Arrays.copyOf(bits.toByteArray(), Math.ceilDiv(bitCount, 8));
    }

    private byte[] decompress() throws MalformedMessageException {
        byte[] compressed = written();
        ByteWriter plain = new ByteWriter();
        new LzwDecoder().decompress(compressed, 0, compressed.length, plain);
        return plain.toArray();
    }

    private void assertBothDirections(byte[] plain) throws MalformedMessageException {
        ByteWriter compressed = new ByteWriter();
        new LzwEncoder().compress(plain, compressed);
        assertArrayEquals(written(), compressed.toArray());
        assertArrayEquals(plain, decompress());
    }
}
