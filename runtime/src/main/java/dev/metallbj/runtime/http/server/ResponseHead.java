package dev.metallbj.runtime.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the status line and the headers of a response (RFC 9112 section 4). */
final class ResponseHead {

    /** RFC 9110 section 5.6.7. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private static volatile Stamp lastStamp = new Stamp(-1, "");

    private ResponseHead() {}

    /** Returns the status line, a {@code Date} header, the given headers and the closing empty line. */
    static byte[] of(int status, Map<String, List<String>> headers) {
        StringBuilder text = new StringBuilder(256)
                .append("HTTP/1.1 ")
                .append(status)
                .append(' ')
                .append(phrase(status))
                .append("\r\nDate: ")
                .append(date(System.currentTimeMillis() / 1000))
                .append("\r\n");
        headers.forEach((name, values) -> values.forEach(
                value -> text.append(name).append(": ").append(value).append("\r\n")));
        return text.append("\r\n").toString().getBytes(ISO_8859_1);
    }

    /** Caches the date for one second, because formatting it is the most expensive part of a short response. */
    private static String date(long second) {
        Stamp stamp = lastStamp;
        if (stamp.second() != second) {
            stamp = new Stamp(second, DATE.format(Instant.ofEpochSecond(second)));
            lastStamp = stamp;
        }
        return stamp.text();
    }

    private record Stamp(long second, String text) {}

    /** Returns the reason phrase, which Prometheus shows in scrape errors. */
    private static String phrase(int status) {
        return switch (status) {
            case 200 -> "OK";
            case 400 -> "Bad Request";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 405 -> "Method Not Allowed";
            case 413 -> "Content Too Large";
            case 415 -> "Unsupported Media Type";
            case 429 -> "Too Many Requests";
            case 431 -> "Request Header Fields Too Large";
            case 500 -> "Internal Server Error";
            case 501 -> "Not Implemented";
            case 503 -> "Service Unavailable";
            case 505 -> "HTTP Version Not Supported";
            default -> "";
        };
    }
}
