package dev.metallbj.runtime.http.server;

import java.net.URI;
import java.net.URISyntaxException;

/**
 * The first line of a request (RFC 9112 section 3).
 *
 * @param method the method as the client sent it
 * @param target the path and query
 * @param persistent true for HTTP/1.1, which keeps connections open by default, and false for HTTP/1.0
 */
record RequestLine(String method, URI target, boolean persistent) {

    /** @throws InvalidRequestException if the line is malformed or has another HTTP version */
    static RequestLine parse(String line) throws InvalidRequestException {
        String[] parts = line.split(" ", -1);
        if (parts.length != 3 || parts[0].isEmpty() || !parts[2].startsWith("HTTP/")) {
            throw new InvalidRequestException(
                    400, "malformed request: expected METHOD PATH HTTP/1.1 in its first line");
        }
        if (!parts[2].equals("HTTP/1.1") && !parts[2].equals("HTTP/1.0")) {
            throw new InvalidRequestException(505, "use HTTP/1.1");
        }
        try {
            return new RequestLine(parts[0], new URI(parts[1]), parts[2].endsWith("1"));
        } catch (URISyntaxException e) {
            throw new InvalidRequestException(400, "malformed request: expected a path such as /metrics");
        }
    }

    /** Returns the decoded path, or an empty string if the target has none. */
    String path() {
        String path = target.getPath();
        return path == null ? "" : path;
    }
}
