package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Reports when a cache starts and finishes listing, which happens at startup and after each gap in its watch. In
 * between, listeners receive additions and updates in name order, and deletions only at the end. A listener that acts
 * during that time may therefore act on a state that never existed.
 *
 * <p>Neither fabric8 nor JOSDK reports both moments, so they are derived from the requests. An informer requests the
 * first page before it delivers any object, and starts its watch only after it has delivered all of them. Thread-safe.
 */
public final class Listings implements Interceptor {

    /** The page size for a cache's list. A page of 100 Services has about 200 KiB of JSON. */
    public static final long PAGE = 100;

    /** Receives the notifications on one of the client's threads, and must not block. */
    public interface Listener {
        /** Called before each page of a list is requested. */
        void listing();

        /**
         * Called before each watch request, with or without a preceding list. All listed changes have been delivered.
         */
        void complete();
    }

    private record Subscription(String path, String limit, Listener listener) {}

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    Listings() {}

    /**
     * Returns the instance that belongs to a client.
     *
     * @throws IllegalArgumentException if {@link Clients} did not create the client
     */
    public static Listings of(KubernetesClient client) {
        return Clients.tag(client, Listings.class);
    }

    /**
     * Subscribes to one cache.
     *
     * @param path the URL path of its list, for example {@code /api/v1/services}
     * @param page its page size, which distinguishes its lists from other lists of the same resource
     */
    public void subscribe(String path, long page, Listener listener) {
        subscriptions.add(new Subscription(path, "limit=" + page, listener));
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        URI uri = request.uri();
        for (Subscription subscription : subscriptions) {
            if (uri.getPath().endsWith(subscription.path()) && uri.getQuery() != null) {
                List<String> query = List.of(uri.getQuery().split("&", -1));
                if (query.contains("watch=true")) {
                    subscription.listener().complete();
                } else if (query.contains(subscription.limit())) {
                    subscription.listener().listing();
                }
            }
        }
    }
}
