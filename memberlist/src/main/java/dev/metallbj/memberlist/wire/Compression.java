package dev.metallbj.memberlist.wire;

import dev.metallbj.memberlist.wire.MsgpackReader.Fields;

/** Reads and writes the compression envelope: {@code 9, {Algo: 0, Buf: LZW}}. Not thread-safe. */
final class Compression {
    private static final int LZW = 0;

    private final LzwEncoder encoder = new LzwEncoder();
    private final LzwDecoder decoder = new LzwDecoder();

    /** The range of the compressed bytes in their buffer. */
    record Frame(int from, int to) {}

    /**
     * @param plain must not be empty, because an empty envelope crashes hashicorp/memberlist
     */
    byte[] wrap(byte[] plain) {
        if (plain.length == 0) {
            throw new IllegalArgumentException("nothing to compress");
        }
        ByteWriter compressed = new ByteWriter();
        encoder.compress(plain, compressed);
        ByteWriter out = new ByteWriter();
        out.u8(MessageType.COMPRESS);
        new MsgpackWriter(out).map(2).key("Algo").unsigned(LZW).key("Buf").raw(compressed.length());
        return out.bytes(compressed.array(), 0, compressed.length()).toArray();
    }

    /** Returns the envelope if it is smaller, and otherwise {@code plain}. */
    byte[] wrapIfSmaller(byte[] plain) {
        byte[] wrapped = wrap(plain);
        return wrapped.length < plain.length ? wrapped : plain;
    }

    /** Reads the envelope after its type byte. */
    static Frame frame(MsgpackReader in) throws MalformedMessageException {
        long algorithm = LZW;
        int from = 0;
        int to = 0;
        Fields fields = in.fields(FieldNames.COMPRESS);
        for (int field = fields.next(); field != Fields.END; field = fields.next()) {
            if (field == 0) {
                algorithm = in.unsigned(0xff);
            } else {
                from = in.skipBytes();
                to = in.position();
            }
        }
        if (algorithm != LZW) {
            throw new MalformedMessageException(DropReason.UNKNOWN_COMPRESSION);
        }
        return new Frame(from, to);
    }

    /** Decompresses the frame, up to the limit of {@code sink}. */
    void unwrap(byte[] buffer, Frame frame, ByteWriter sink) throws MalformedMessageException {
        decoder.decompress(buffer, frame.from(), frame.to(), sink);
    }
}
