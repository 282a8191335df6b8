package dev.metallbj.runtime.kubernetes;

import dev.metallbj.crd.MetallbResource;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the lists and watches of caches as small in memory as what is kept of them: without the metadata that nobody reads ({@link MetadataSieve}), and in smaller pages
 * where one is still too large. An object may have a megabyte, and whoever may create a hundred of them would otherwise end every program that lists them.
 */
final class LeanAnswers implements Interceptor {

    /** Bytes of a page, sieved. The client has a page in memory three times for a moment; 100 EndpointSlices of 100 endpoints each have 2.5 MiB. */
    static final int PAGE_LIMIT = 3 << 20;

    private static final int SMALLER = 10;
    private static final Logger LOG = LoggerFactory.getLogger(LeanAnswers.class);

    private static final String LIMIT = "limit=";
    private static final String OWN_KINDS = "/apis/" + MetallbResource.GROUP + "/";

    /** Objects in a page, by the list's path, where the usual number was too large. */
    private final Map<String, Long> pages = new ConcurrentHashMap<>();

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        Long page = pages.get(request.uri().getPath());
        if (page != null && isPage(request)) {
            String smaller = request.uri().toString().replaceFirst("([?&])limit=\\d+", "$1limit=" + page);
            builder.uri(URI.create(smaller));
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        String query = request.uri().getQuery();
        if (query != null && query.contains("watch=true")) {
            MetadataSieve sieve = sieve(MetadataSieve.ofWatch(), request.uri());
            return (pieces, body) -> consumer.consume(sieved(sieve, pieces), body);
        }
        return isPage(request) ? new Page(consumer, request.uri()) : consumer;
    }

    private static boolean isPage(HttpRequest request) {
        String query = request.uri().getQuery();
        return query != null && query.contains(LIMIT) && !query.contains("watch=true");
    }

    /** Owners are read of our own kinds, which only speakers and administrators write. */
    private static MetadataSieve sieve(MetadataSieve sieve, URI uri) {
        return uri.getPath().startsWith(OWN_KINDS) ? sieve.withOwners() : sieve;
    }

    private static List<ByteBuffer> sieved(MetadataSieve sieve, List<ByteBuffer> pieces) {
        List<ByteBuffer> left = new ArrayList<>(pieces.size());
        for (ByteBuffer piece : pieces) {
            left.add(sieve.of(piece));
        }
        return left;
    }

    private final class Page implements AsyncBody.Consumer<List<ByteBuffer>> {
        private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
        private final URI uri;
        private final MetadataSieve sieve;
        private long bytes;

        Page(AsyncBody.Consumer<List<ByteBuffer>> consumer, URI uri) {
            this.consumer = consumer;
            this.uri = uri;
            this.sieve = sieve(MetadataSieve.ofList(), uri);
        }

        @Override
        public void consume(List<ByteBuffer> pieces, AsyncBody body) throws Exception {
            List<ByteBuffer> left = sieved(sieve, pieces);
            for (ByteBuffer piece : left) {
                bytes += piece.remaining();
            }
            if (bytes > PAGE_LIMIT && askForLess()) {
                throw new IOException(uri.getPath() + ": a list page exceeds " + (PAGE_LIMIT >> 20) + " MiB");
            }
            consumer.consume(left, body);
        }

        /** False where there is no less: one object is taken whatever it has. */
        private boolean askForLess() {
            String path = uri.getPath();
            long limit = limit(uri);
            if (limit <= 1) {
                return false;
            }
            long smaller = Math.max(1, limit / SMALLER);
            pages.merge(path, smaller, Math::min);
            LOG.atWarn()
                    .addKeyValue("event", "largeObjects")
                    .addKeyValue("path", path)
                    .log("a list page of "
                            + limit
                            + " objects is larger than "
                            + (PAGE_LIMIT >> 20)
                            + " MiB; reducing the page size to "
                            + smaller
                            + ". Check for unusually large objects");
            return true;
        }
    }

    private static long limit(URI uri) {
        for (String part : uri.getQuery().split("&", -1)) {
            if (part.startsWith(LIMIT)) {
                return Long.parseLong(part.substring(LIMIT.length()));
            }
        }
        return 1;
    }
}
