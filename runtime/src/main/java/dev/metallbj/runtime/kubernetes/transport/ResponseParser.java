package dev.metallbj.runtime.kubernetes.transport;

import java.io.EOFException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Parses one HTTP/1.1 response from pieces of any size (RFC 9112 sections 4 to 7). For one thread. */
final class ResponseParser {

    /** Bytes of the head, and of all that stands between two chunks. */
    static final int HEAD_LIMIT = 64 << 10;

    /** More digits may not fit into a long. */
    private static final int MOST_DIGITS = 15;

    /** Is told what has been parsed. */
    interface Listener {
        /** The final status and its header fields, by their names in lower case. */
        void head(int status, Map<String, List<String>> fields);

        /** A part of the body, not empty, which the listener may keep. */
        void content(ByteBuffer piece);
    }

    private enum State {
        STATUS_LINE,
        FIELDS,
        CONTENT,
        UNTIL_CLOSE,
        CHUNK_SIZE,
        CHUNK,
        CHUNK_END,
        TRAILERS,
        COMPLETE
    }

    private final Listener listener;
    private final boolean headOnly;
    private final StringBuilder line = new StringBuilder();
    private final Map<String, List<String>> fields = new HashMap<>();

    private State state = State.STATUS_LINE;
    private int room = HEAD_LIMIT;
    private int status;
    private long remaining;
    private boolean persistent;
    private boolean begun;

    /** @param method of the request */
    ResponseParser(String method, Listener listener) {
        this.headOnly = method.equals("HEAD");
        this.listener = listener;
    }

    /** Consumes all of the input; after an exception the parser is of no use. */
    void parse(ByteBuffer input) throws ProtocolException {
        while (input.hasRemaining()) {
            begun = true;
            switch (state) {
                case CONTENT, UNTIL_CLOSE -> content(input, State.COMPLETE);
                case CHUNK -> content(input, State.CHUNK_END);
                case COMPLETE -> {
                    // Nobody asked for it, and it must not be taken for the next response.
                    persistent = false;
                    input.position(input.limit());
                }
                default -> readLine(input);
            }
        }
    }

    /** The server has closed the connection, which ends a body without a length. */
    void endOfInput() throws EOFException {
        persistent = false;
        if (state != State.UNTIL_CLOSE && state != State.COMPLETE) {
            throw new EOFException(
                    "the API server closed the connection " + (begun ? "in the middle of" : "without") + " a response");
        }
        state = State.COMPLETE;
    }

    boolean hasBegun() {
        return begun;
    }

    boolean isComplete() {
        return state == State.COMPLETE;
    }

    /** Whether the connection may carry another request after this response. */
    boolean isPersistent() {
        return persistent;
    }

    private void content(ByteBuffer input, State next) {
        byte[] piece = new byte[(int) Math.min(remaining, input.remaining())];
        input.get(piece);
        listener.content(ByteBuffer.wrap(piece));
        remaining -= piece.length;
        if (remaining == 0) {
            state = next;
            room = HEAD_LIMIT;
        }
    }

    private void readLine(ByteBuffer input) throws ProtocolException {
        while (input.hasRemaining()) {
            if (--room < 0) {
                throw malformed("more than " + (HEAD_LIMIT >> 10) + " KiB of header fields", line.toString());
            }
            char next = (char) (input.get() & 0xff);
            if (next == '\n') {
                line(line.toString().stripTrailing());
                line.setLength(0);
                return;
            }
            line.append(next);
        }
    }

    private void line(String text) throws ProtocolException {
        state = switch (state) {
            case STATUS_LINE -> statusLine(text);
            case FIELDS -> text.isEmpty() ? endOfHead() : field(text);
            case CHUNK_SIZE -> chunkSize(text);
            case CHUNK_END -> {
                if (!text.isEmpty()) {
                    throw malformed("a chunk that is longer than its size", text);
                }
                yield State.CHUNK_SIZE;
            }
            case TRAILERS -> text.isEmpty() ? State.COMPLETE : State.TRAILERS;
            default -> throw new IllegalStateException(state + " has no lines");
        };
    }

    private State statusLine(String text) throws ProtocolException {
        String[] words = text.split(" ", 3);
        if (words.length < 2 || !words[0].startsWith("HTTP/1.") || words[1].length() != 3) {
            throw malformed("no HTTP/1.1 status line", text);
        }
        status = (int) number(words[1], 10, "status");
        persistent = !words[0].equals("HTTP/1.0");
        return State.FIELDS;
    }

    private State field(String text) throws ProtocolException {
        int colon = text.indexOf(':');
        if (colon < 1) {
            throw malformed("a header field without a name", text);
        }
        fields.computeIfAbsent(text.substring(0, colon).toLowerCase(Locale.ROOT), name -> new ArrayList<>(1))
                .add(text.substring(colon + 1).strip());
        return State.FIELDS;
    }

    private State endOfHead() throws ProtocolException {
        if (status < HttpURLConnection.HTTP_OK) {
            fields.clear();
            return State.STATUS_LINE;
        }
        persistent &= !value("connection").contains("close");
        State body = framing();
        listener.head(status, fields);
        return body;
    }

    /** RFC 9112 section 6.3. */
    private State framing() throws ProtocolException {
        if (headOnly || status == HttpURLConnection.HTTP_NO_CONTENT || status == HttpURLConnection.HTTP_NOT_MODIFIED) {
            return State.COMPLETE;
        }
        String coding = value("transfer-encoding");
        if (coding.equals("chunked")) {
            return State.CHUNK_SIZE;
        }
        if (!coding.isEmpty()) {
            throw malformed("a Transfer-Encoding other than chunked", coding);
        }
        if (!fields.containsKey("content-length")) {
            remaining = Long.MAX_VALUE;
            return State.UNTIL_CLOSE;
        }
        remaining = number(value("content-length"), 10, "Content-Length");
        return remaining == 0 ? State.COMPLETE : State.CONTENT;
    }

    private State chunkSize(String text) throws ProtocolException {
        int extensions = text.indexOf(';');
        remaining = number(extensions < 0 ? text : text.substring(0, extensions).strip(), 16, "chunk size");
        return remaining == 0 ? State.TRAILERS : State.CHUNK;
    }

    private String value(String name) {
        List<String> values = fields.get(name);
        return values == null ? "" : String.join(",", values).toLowerCase(Locale.ROOT);
    }

    private static long number(String digits, int radix, String what) throws ProtocolException {
        boolean valid = !digits.isEmpty() && digits.length() <= MOST_DIGITS;
        for (int i = 0; valid && i < digits.length(); i++) {
            valid = Character.digit(digits.charAt(i), radix) >= 0;
        }
        if (!valid) {
            throw malformed("a non-numeric " + what, digits);
        }
        return Long.parseLong(digits, radix);
    }

    private static ProtocolException malformed(String what, String text) {
        return new ProtocolException("the response has "
                + what
                + ": \""
                + text.substring(0, Math.min(text.length(), 80))
                + "\"; check that the address belongs to the API server");
    }
}
