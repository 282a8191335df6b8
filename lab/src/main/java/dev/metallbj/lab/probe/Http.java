package dev.metallbj.lab.probe;

import dev.metallbj.lab.network.Namespace;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/**
 * Sends HTTP requests from inside a namespace, each on a new connection. Uses HttpURLConnection, because other clients
 * start threads.
 */
public final class Http {
    private Http() {}

    /**
     * A response.
     *
     * @param status such as 200
     * @param contentType empty if the header is missing
     * @param body decoded as UTF-8
     */
    public record Reply(int status, String contentType, String body) {}

    /**
     * Sends a GET request.
     *
     * @param limit the timeout for connecting and for each read
     * @param headers the request headers
     * @throws IOException if the connection fails or the response is not complete in time
     */
    public static Reply get(Namespace namespace, String url, Duration limit, Map<String, String> headers)
            throws IOException {
        return namespace.call(() -> {
            var connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout((int) limit.toMillis());
            connection.setReadTimeout((int) limit.toMillis());
            // A pooled connection could be reused by a later request from another namespace.
            connection.setRequestProperty("Connection", "close");
            headers.forEach(connection::setRequestProperty);
            return read(connection);
        });
    }

    private static Reply read(HttpURLConnection connection) throws IOException {
        try {
            int status = connection.getResponseCode();
            InputStream stream = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            String body = stream == null ? "" : new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            String type = connection.getContentType();
            return new Reply(status, type == null ? "" : type, body);
        } finally {
            connection.disconnect();
        }
    }
}
