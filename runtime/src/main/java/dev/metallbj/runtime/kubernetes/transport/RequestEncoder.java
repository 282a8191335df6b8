package dev.metallbj.runtime.kubernetes.transport;

import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Writes a request as HTTP/1.1 (RFC 9112 sections 3 and 5). Any thread. */
final class RequestEncoder {

    private static final String CONTENT_TYPE = "Content-Type";

    private RequestEncoder() {}

    /**
     * Head and body in one piece, so that they go in one TLS record.
     *
     * @throws IOException if a header field has a line break, or the body cannot be read
     */
    static byte[] encode(StandardHttpRequest request) throws IOException {
        URI uri = request.uri();
        StringBuilder head = new StringBuilder(request.method())
                .append(' ')
                .append(target(uri))
                .append(" HTTP/1.1\r\n");
        field(head, "Host", uri.getPort() < 0 ? uri.getHost() : uri.getHost() + ":" + uri.getPort());
        String type = request.getContentType();
        for (Map.Entry<String, List<String>> field : request.headers().entrySet()) {
            if (type == null || !field.getKey().equalsIgnoreCase(CONTENT_TYPE)) {
                for (String value : field.getValue()) {
                    field(head, field.getKey(), value);
                }
            }
        }
        if (type != null) {
            field(head, CONTENT_TYPE, type);
        }
        byte[] body = body(request);
        if (body.length > 0 || !request.method().equals("GET")) {
            field(head, "Content-Length", Integer.toString(body.length));
        }
        byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
        return ByteBuffer.allocate(start.length + body.length)
                .put(start)
                .put(body)
                .array();
    }

    private static String target(URI uri) {
        String ascii = uri.toASCIIString();
        URI escaped = ascii.equals(uri.toString()) ? uri : URI.create(ascii);
        String path = escaped.getRawPath().isEmpty() ? "/" : escaped.getRawPath();
        return escaped.getRawQuery() == null ? path : path + "?" + escaped.getRawQuery();
    }

    private static void field(StringBuilder head, String name, String value) throws ProtocolException {
        // A token's file may end with a line break.
        String field = name + ": " + value.strip();
        if (field.indexOf('\r') >= 0 || field.indexOf('\n') >= 0) {
            // Without the value, which may be a secret.
            throw new ProtocolException("the header field " + name + " has a line break; remove it");
        }
        head.append(field).append("\r\n");
    }

    private static byte[] body(StandardHttpRequest request) throws IOException {
        if (request.body() instanceof StandardHttpRequest.StringBodyContent text) {
            return text.getContent().getBytes(StandardCharsets.UTF_8);
        }
        if (request.body() instanceof StandardHttpRequest.InputStreamBodyContent stream) {
            return stream.getContent().readAllBytes();
        }
        return request.body() instanceof StandardHttpRequest.ByteArrayBodyContent bytes
                ? bytes.getContent()
                : new byte[0];
    }
}
