package dev.metallbj.runtime.kubernetes.watch;

import dev.metallbj.runtime.kubernetes.http.RequestQuery;
import dev.metallbj.runtime.kubernetes.http.TimedExchange;
import io.fabric8.kubernetes.client.http.AsyncBody;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;

/**
 * One watch request, whose events it passes on to fabric8. The reader thread delivers them; the rest is thread-safe.
 */
final class OpenWatch implements AsyncBody.Consumer<List<ByteBuffer>> {

    /** The event with which an API server rejects an expired resourceVersion. It makes an informer relist. */
    private static final byte[] GONE_EVENT = """
            {"type":"ERROR","object":{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure",\
            "message":"the resourceVersion is newer than that of the API server","reason":"Expired","code":410}}
            """.getBytes(StandardCharsets.US_ASCII);

    private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
    private final URI uri;
    private volatile boolean unverified;

    /** Whether the last buffer ended in the middle of an event. */
    private boolean insideEvent;

    OpenWatch(AsyncBody.Consumer<List<ByteBuffer>> consumer, URI uri) {
        this.consumer = consumer;
        this.uri = uri;
    }

    URI uri() {
        return uri;
    }

    /** Returns a key that is the same for this watch and for each watch that resumes it. */
    String key() {
        return uri.toString().replaceFirst("resourceVersion=[^&]*", "");
    }

    /** Returns the resourceVersion at which the watch starts, if it is a number. */
    OptionalLong resourceVersion() {
        return ResourceVersionProbe.parse(
                RequestQuery.parameter(uri, "resourceVersion").orElse(""));
    }

    /** Sets whether the API server's resourceVersion may be lower than {@link #resourceVersion}. */
    void setUnverified(boolean unverified) {
        this.unverified = unverified;
    }

    boolean isUnverified() {
        return unverified;
    }

    /** Makes the informer relist. Must run on the reader thread. */
    void forceRelist(TimedExchange exchange) {
        if (insideEvent) {
            // The next watch is unverified too, and it starts between two events.
            exchange.abort(new IOException("restarting the watch in order to relist"));
            return;
        }
        try {
            unverified = false;
            consumer.consume(List.of(ByteBuffer.wrap(GONE_EVENT.clone())), exchange);
        } catch (Exception e) {
            unverified = true;
            exchange.abort(e);
        }
    }

    @Override
    public void consume(List<ByteBuffer> buffers, AsyncBody body) throws Exception {
        for (ByteBuffer buffer : buffers) {
            if (buffer.hasRemaining()) {
                insideEvent = buffer.get(buffer.limit() - 1) != '\n';
            }
        }
        consumer.consume(buffers, body);
    }
}
