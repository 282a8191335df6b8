package dev.metallbj.memberlist.wire;

/**
 * Compresses with LZW, bit for bit like Go's {@code compress/lzw}: a clear code first, then always the longest known
 * string, and another clear code whenever the 12-bit codes run out.
 *
 * <p>An open-addressing hash table maps (code, next byte) to the code of the longer string. Reusable, but not
 * thread-safe.
 */
final class LzwEncoder {
    private static final int TABLE_SIZE = 1 << 14;
    private static final int LAST_CODE = (1 << LzwDecoder.MAX_WIDTH) - 1;

    /** Each entry has a 20-bit key and a 12-bit code. 0 marks a free slot, because no entry has code 0. */
    private final int[] table = new int[TABLE_SIZE];

    /** The used slots. A packet needs a few hundred, and clearing the whole table would cost more than compressing. */
    private final short[] taken = new short[LAST_CODE];

    private int takenCount;

    private ByteWriter out = new ByteWriter(0);
    private int bits;
    private int bitCount;
    private int width;
    /** The most recently assigned code. */
    private int lastCode;

    /** Appends the compressed form of {@code plain} to {@code sink}. */
    void compress(byte[] plain, ByteWriter sink) {
        out = sink;
        bits = 0;
        bitCount = 0;
        clear();
        writeCode(LzwDecoder.CLEAR);
        if (plain.length > 0) {
            writeStrings(plain);
        }
        writeCode(LzwDecoder.END);
        if (bitCount > 0) {
            out.u8(bits);
        }
    }

    private void writeStrings(byte[] plain) {
        int code = plain[0] & 0xff;
        for (int i = 1; i < plain.length; i++) {
            int literal = plain[i] & 0xff;
            int key = code << 8 | literal;
            int slot = find(key);
            if (table[slot] != 0) {
                code = table[slot] & LAST_CODE;
            } else {
                writeCode(code);
                if (assignCode()) {
                    table[slot] = key << LzwDecoder.MAX_WIDTH | lastCode;
                    taken[takenCount++] = (short) slot;
                }
                code = literal;
            }
        }
        writeCode(code);
        assignCode();
    }

    /** Assigns the next code. If none is left, it clears the table and returns false. */
    private boolean assignCode() {
        lastCode++;
        if (lastCode == 1 << width) {
            width++;
        }
        if (lastCode < LAST_CODE) {
            return true;
        }
        writeCode(LzwDecoder.CLEAR);
        clear();
        return false;
    }

    private void clear() {
        width = LzwDecoder.MIN_WIDTH;
        lastCode = LzwDecoder.END;
        for (int i = 0; i < takenCount; i++) {
            table[taken[i]] = 0;
        }
        takenCount = 0;
    }

    /** Returns the key's slot, or the free slot for it. The table never fills, because it has at most 3,837 entries. */
    private int find(int key) {
        int slot = (key >>> 12 ^ key) & TABLE_SIZE - 1;
        while (table[slot] != 0 && table[slot] >>> LzwDecoder.MAX_WIDTH != key) {
            slot = slot + 1 & TABLE_SIZE - 1;
        }
        return slot;
    }

    private void writeCode(int code) {
        bits |= code << bitCount;
        bitCount += width;
        while (bitCount >= 8) {
            out.u8(bits);
            bits >>>= 8;
            bitCount -= 8;
        }
    }
}
