package dev.metallbj.runtime.http.server;

import com.sun.net.httpserver.Headers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The request line and the headers of a request (RFC 9112 sections 2 to 6).
 *
 * @param length the length of the body in bytes, or -1 if it is chunked
 */
record RequestHead(RequestLine line, Headers headers, long length) {

    /** RFC 9110 section 5.6.2. */
    private static final Pattern TOKEN = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");

    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

    private static long length(Headers headers) throws InvalidRequestException {
        List<String> encodings = headers.getOrDefault("Transfer-Encoding", List.of());
        List<String> lengths = headers.getOrDefault("Content-Length", List.of());
        if (encodings.isEmpty() && lengths.isEmpty()) {
            return 0;
        }
        if (encodings.size() + lengths.size() > 1) {
            throw new InvalidRequestException(400, "send one Content-Length or one Transfer-Encoding");
        }
        if (lengths.isEmpty()) {
            if (!encodings.getFirst().equalsIgnoreCase("chunked")) {
                throw new InvalidRequestException(501, "send Transfer-Encoding: chunked, or a Content-Length");
            }
            return -1;
        }
        if (!LENGTH.matcher(lengths.getFirst()).matches()) {
            throw new InvalidRequestException(400, "malformed Content-Length: expected a number of bytes");
        }
        return Long.parseLong(lengths.getFirst());
    }

    /** Returns whether the client wants to reuse the connection. */
    boolean keepsConnection() {
        return line.persistent()
                && headers.getOrDefault("Connection", List.of()).stream()
                        .noneMatch(value -> value.toLowerCase(Locale.ROOT).contains("close"));
    }

    /** Returns whether the client waits for 100 Continue before it sends the body (RFC 9110 section 10.1.1). */
    boolean waitsToContinue() {
        return length != 0 && "100-continue".equalsIgnoreCase(headers.getFirst("Expect"));
    }

    /** Parses one head as its bytes arrive. Not thread-safe. */
    static final class Parser {

        private final PortKind kind;
        private final LineBuffer lines = new LineBuffer();
        private final Headers headers = new Headers();
        private @Nullable RequestLine start;

        Parser(PortKind kind) {
            this.kind = kind;
        }

        /**
         * Consumes the input up to the end of the head.
         *
         * @return empty if more input is needed
         * @throws InvalidRequestException if the request is malformed or too long
         */
        Optional<RequestHead> parse(ByteBuffer input) throws InvalidRequestException {
            while (input.hasRemaining()) {
                checkLength();
                String text = lines.add(input.get());
                if (text == null) {
                    continue;
                }
                if (start != null && text.isEmpty()) {
                    return Optional.of(new RequestHead(start, headers, RequestHead.length(headers)));
                }
                if (start != null) {
                    addHeader(text);
                } else if (!text.isEmpty()) { // some clients send an empty line after a body (RFC 9112 section 2.2)
                    start = RequestLine.parse(text);
                    if (kind == PortKind.PROBES) {
                        headers.set("Connection", "close");
                        return Optional.of(new RequestHead(start, headers, 0));
                    }
                }
            }
            return Optional.empty();
        }

        /** Returns whether anything but empty lines has arrived. */
        boolean hasBegun() {
            return start != null || !lines.isEmpty();
        }

        private void checkLength() throws InvalidRequestException {
            if (lines.total() >= kind.maxHeadBytes) {
                String limit = " must be less than " + (kind.maxHeadBytes >> 10) + " KiB";
                throw start == null
                        ? new InvalidRequestException(400, "malformed request: its first line" + limit)
                        : new InvalidRequestException(431, "the headers" + limit + " in total");
            }
        }

        private void addHeader(String field) throws InvalidRequestException {
            int colon = field.indexOf(':');
            if (colon < 0
                    || field.indexOf('\r') >= 0
                    || !TOKEN.matcher(field.substring(0, colon)).matches()) {
                throw new InvalidRequestException(400, "malformed header: expected NAME: VALUE");
            }
            headers.add(field.substring(0, colon), field.substring(colon + 1).strip());
        }
    }
}
