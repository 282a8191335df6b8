package dev.metallbj.runtime.http.server;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import dev.metallbj.runtime.http.server.ResponseBody.Framing;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Presents a request and its response to a {@code jdk.httpserver} handler. Contexts, attributes and filters are not
 * supported. Not thread-safe.
 */
final class Exchange extends HttpExchange {

    private final Socket client;
    private final RequestHead head;
    private final RequestBody received;
    private final InputStream body;
    private final OutputStream out;
    private final Headers headers = new Headers();
    private int status = -1;
    private Optional<ResponseBody> response = Optional.empty();
    private boolean keepAlive;

    /**
     * Creates an exchange for a request whose headers have been read.
     *
     * @param received the body as it arrives from the connection
     * @param body the whole body, including the part that has been prefetched
     * @param out the stream to the client, which the caller flushes
     */
    Exchange(Socket client, RequestHead head, RequestBody received, InputStream body, OutputStream out) {
        this.client = client;
        this.head = head;
        this.received = received;
        this.body = body;
        this.out = out;
    }

    /** Returns whether the connection can be reused, which requires that both messages are complete. */
    boolean keepsConnection() {
        return keepAlive
                && received.isEnded()
                && response.filter(ResponseBody::isComplete).isPresent();
    }

    String path() {
        return head.line().path();
    }

    @Override
    public Headers getRequestHeaders() {
        return head.headers();
    }

    @Override
    public Headers getResponseHeaders() {
        return headers;
    }

    @Override
    public URI getRequestURI() {
        return head.line().target();
    }

    @Override
    public String getRequestMethod() {
        return head.line().method();
    }

    @Override
    public InputStream getRequestBody() {
        return body;
    }

    /** Must be called after {@link #sendResponseHeaders}. */
    @Override
    public OutputStream getResponseBody() {
        return response.orElseThrow(() -> new IllegalStateException("the headers come first"));
    }

    @Override
    public void sendResponseHeaders(int code, long length) throws IOException {
        if (status >= 0) {
            throw new IOException("the headers are sent already");
        }
        status = code;
        Framing framing =
                length != 0 ? Framing.LENGTH : head.line().persistent() ? Framing.CHUNKS : Framing.END_OF_CONNECTION;
        keepAlive = head.keepsConnection() && received.isEnded() && framing != Framing.END_OF_CONNECTION;
        if (framing == Framing.CHUNKS) {
            headers.set("Transfer-Encoding", "chunked");
        } else if (length > 0 || length < 0 && !getRequestMethod().equals("HEAD")) {
            headers.set("Content-Length", Long.toString(Math.max(length, 0)));
        }
        if (!keepAlive) {
            headers.set("Connection", "close");
        }
        out.write(ResponseHead.of(code, headers));
        response = Optional.of(new ResponseBody(out, framing, Math.max(length, 0)));
    }

    @Override
    public int getResponseCode() {
        return status;
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return (InetSocketAddress) client.getRemoteSocketAddress();
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return (InetSocketAddress) client.getLocalSocketAddress();
    }

    @Override
    public String getProtocol() {
        return head.line().persistent() ? "HTTP/1.1" : "HTTP/1.0";
    }

    /** Ends the response. Further calls have no effect. */
    @Override
    public void close() {
        try {
            if (response.isPresent()) {
                response.get().close();
            }
        } catch (IOException e) {
            // The response is incomplete, so the connection must be closed.
            keepAlive = false;
        }
    }

    @Override
    public HttpContext getHttpContext() {
        throw new UnsupportedOperationException("there are no contexts");
    }

    @Override
    public @Nullable Object getAttribute(String name) {
        return null;
    }

    @Override
    public void setAttribute(String name, Object value) {
        throw new UnsupportedOperationException("there are no attributes");
    }

    @Override
    public void setStreams(InputStream input, OutputStream output) {
        throw new UnsupportedOperationException("there are no filters");
    }

    @Override
    public @Nullable HttpPrincipal getPrincipal() {
        return null;
    }
}
