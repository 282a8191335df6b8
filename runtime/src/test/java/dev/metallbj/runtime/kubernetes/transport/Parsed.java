package dev.metallbj.runtime.kubernetes.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** What a parser makes of a text, in which {@code |} stands for the end of a line. */
final class Parsed implements ResponseParser.Listener {

    private final StringBuilder said = new StringBuilder();

    private Parsed() {}

    /** Status, body and how it ended; the connection is closed after the text. */
    static String of(String method, String text, int pieceSize) {
        byte[] bytes = text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        Parsed parsed = new Parsed();
        ResponseParser parser = new ResponseParser(method, parsed);
        try {
            for (int at = 0; at < bytes.length; at += pieceSize) {
                parser.parse(ByteBuffer.wrap(bytes, at, Math.min(pieceSize, bytes.length - at)));
            }
            if (!parser.isComplete()) {
                parser.endOfInput();
            }
            return parsed.said + (parser.isPersistent() ? " kept" : " closed");
        } catch (IOException malformed) {
            return parsed.said + " failed: " + malformed.getMessage();
        }
    }

    @Override
    public void head(int status, Map<String, List<String>> fields) {
        said.append(status).append(':');
    }

    @Override
    public void content(ByteBuffer piece) {
        said.append(StandardCharsets.ISO_8859_1.decode(piece));
    }
}
