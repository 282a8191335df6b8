package dev.metallbj.runtime.kubernetes.filter;

import dev.metallbj.runtime.kubernetes.http.RequestQuery;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests list pages with gzip, as client-go does, and decompresses them. Thread-safe.
 *
 * <p>The API server compresses responses of 128 KiB or more to about a tenth. Without the C2 compiler, decompressing
 * with zlib is much cheaper than decrypting in Java.
 */
public final class GzipInterceptor implements Interceptor {

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (RequestQuery.isListPage(request)) {
            builder.setHeader("Accept-Encoding", "gzip");
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        return RequestQuery.isListPage(request) ? new Inflating(consumer) : consumer;
    }

    private static final class Inflating implements AsyncBody.Consumer<List<ByteBuffer>> {
        private final GzipDecoder decoder = new GzipDecoder();
        private AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer;

        Inflating(AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void consume(List<ByteBuffer> buffers, AsyncBody body) throws Exception {
            List<ByteBuffer> inflated = decoder.decode(buffers);
            if (consumer != null) {
                consumer.consume(inflated, body);
            }
            if (decoder.hasEnded()) {
                // The consumer holds the whole page, so release it early.
                consumer = null;
            }
        }
    }
}
