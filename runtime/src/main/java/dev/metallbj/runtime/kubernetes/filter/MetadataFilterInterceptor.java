package dev.metallbj.runtime.kubernetes.filter;

import dev.metallbj.crd.MetallbResource;
import dev.metallbj.runtime.kubernetes.http.RequestQuery;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the memory that lists and watches use. It removes unused metadata with a {@link MetadataFilter}, and requests
 * smaller pages if a page is still too large. Thread-safe.
 *
 * <p>An object can have 1 MB. Without this class, any user who can create a hundred objects could make the components
 * run out of memory.
 */
public final class MetadataFilterInterceptor implements Interceptor {

    /**
     * Applies after filtering. fabric8 briefly holds three copies of a page. A page of 100 EndpointSlices with 100
     * endpoints each has 2.5 MiB.
     */
    static final int MAX_PAGE_BYTES = 3 << 20;

    private static final int PAGE_SIZE_DIVISOR = 10;
    private static final Logger LOG = LoggerFactory.getLogger(MetadataFilterInterceptor.class);

    private static final String METALLB_API_PATH = "/apis/" + MetallbResource.GROUP + "/";
    private static final Pattern SERVICE_STATUS_PATH = Pattern.compile("/services/[^/]+/status$");

    /** The reduced page sizes, by URL path. */
    private final Map<String, Long> pageSizes = new ConcurrentHashMap<>();

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        Long page = pageSizes.get(request.uri().getPath());
        if (page != null && RequestQuery.isListPage(request)) {
            String smaller = request.uri().toString().replaceFirst("([?&])limit=\\d+", "$1limit=" + page);
            builder.uri(URI.create(smaller));
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        boolean isWatch = RequestQuery.isWatch(request);
        if (isWatch || isServiceStatusPatch(request)) {
            MetadataFilter filter =
                    filter(isWatch ? MetadataFilter.ofWatch() : MetadataFilter.ofObject(), request.uri());
            return (buffers, body) -> consumer.consume(filtered(filter, buffers), body);
        }
        return RequestQuery.isListPage(request) ? new Page(consumer, request.uri()) : consumer;
    }

    /** The controller uses this response until the watch event arrives, so both must show the same Service. */
    private static boolean isServiceStatusPatch(HttpRequest request) {
        return request.method().equals("PATCH")
                && SERVICE_STATUS_PATH.matcher(request.uri().getPath()).find();
    }

    /** Keeps the owner references of MetalLB's resources, which only speakers and administrators can write. */
    private static MetadataFilter filter(MetadataFilter filter, URI uri) {
        return uri.getPath().startsWith(METALLB_API_PATH) ? filter.withOwners() : filter;
    }

    private static List<ByteBuffer> filtered(MetadataFilter filter, List<ByteBuffer> buffers) {
        List<ByteBuffer> kept = new ArrayList<>(buffers.size());
        for (ByteBuffer buffer : buffers) {
            kept.add(filter.of(buffer));
        }
        return kept;
    }

    private final class Page implements AsyncBody.Consumer<List<ByteBuffer>> {
        private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
        private final URI uri;
        private final MetadataFilter filter;
        private long bytes;

        Page(AsyncBody.Consumer<List<ByteBuffer>> consumer, URI uri) {
            this.consumer = consumer;
            this.uri = uri;
            this.filter = filter(MetadataFilter.ofList(), uri);
        }

        @Override
        public void consume(List<ByteBuffer> buffers, AsyncBody body) throws Exception {
            List<ByteBuffer> kept = filtered(filter, buffers);
            for (ByteBuffer buffer : kept) {
                bytes += buffer.remaining();
            }
            if (bytes > MAX_PAGE_BYTES && reducePageSize()) {
                throw new IOException(uri.getPath() + ": a list page exceeds " + (MAX_PAGE_BYTES >> 20) + " MiB");
            }
            consumer.consume(kept, body);
        }

        /** Returns false if the page size is already 1. A single object is accepted regardless of its size. */
        private boolean reducePageSize() {
            String path = uri.getPath();
            long limit = limit(uri);
            if (limit <= 1) {
                return false;
            }
            long smaller = Math.max(1, limit / PAGE_SIZE_DIVISOR);
            pageSizes.merge(path, smaller, Math::min);
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.LARGE_OBJECTS)
                    .addKeyValue("path", path)
                    .log("a list page of "
                            + limit
                            + " objects is larger than "
                            + (MAX_PAGE_BYTES >> 20)
                            + " MiB; reducing the page size to "
                            + smaller
                            + ". Check for unusually large objects");
            return true;
        }
    }

    private static long limit(URI uri) {
        return RequestQuery.parameter(uri, "limit").map(Long::parseLong).orElse(1L);
    }
}
