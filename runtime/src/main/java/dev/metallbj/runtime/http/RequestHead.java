package dev.metallbj.runtime.http;

import com.sun.net.httpserver.Headers;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The request line and the headers of a request (RFC 9112 sections 2 to 6).
 *
 * @param length the length of the body in bytes, or -1 if it is chunked
 */
record RequestHead(RequestLine line, Headers headers, long length) {

    /** A bearer token with many groups can have 10,000 bytes. */
    private static final int MAX_BYTES = 32 << 10;

    /** RFC 9110 section 5.6.2. */
    private static final Pattern TOKEN = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");

    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

    /**
     * Reads the request line and the headers, and nothing of the body.
     *
     * @param first the first byte, which the caller has already read
     * @throws InvalidRequestException if the request is malformed or too long
     * @throws IOException if the client has disconnected
     */
    static RequestHead read(int first, InputStream in) throws IOException {
        Lines lines = new Lines(in, MAX_BYTES);
        RequestLine start = RequestLine.parse(lines.next(first));
        Headers headers = new Headers();
        for (String field = lines.next(); !field.isEmpty(); field = lines.next()) {
            int colon = field.indexOf(':');
            if (colon < 0
                    || field.indexOf('\r') >= 0
                    || !TOKEN.matcher(field.substring(0, colon)).matches()) {
                throw new InvalidRequestException(400, "malformed header: expected NAME: VALUE");
            }
            headers.add(field.substring(0, colon), field.substring(colon + 1).strip());
        }
        return new RequestHead(start, headers, length(headers));
    }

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

    /** Reads lines up to a total number of bytes. */
    static final class Lines {

        private final InputStream in;
        private int remaining;

        Lines(InputStream in, int maxBytes) {
            this.in = in;
            this.remaining = maxBytes;
        }

        String next() throws IOException {
            return next(in.read());
        }

        String next(int first) throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = first; next != '\n'; next = in.read()) {
                if (next < 0) {
                    throw new EOFException("the client disconnected in the middle of a request");
                }
                if (--remaining < 0) {
                    throw new InvalidRequestException(
                            431, "the headers must be less than " + (MAX_BYTES >> 10) + " KiB in total");
                }
                line.append((char) next);
            }
            int end = line.length();
            return line.substring(0, end > 0 && line.charAt(end - 1) == '\r' ? end - 1 : end);
        }
    }
}
