package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.leader.Term;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The objects of one kind that the API server stored at one moment, for comparison with a cache. A watch does not show
 * whether it lags. Immutable and thread-safe.
 *
 * @param revision the resourceVersion of the list
 * @param newest the highest resourceVersion of an object
 */
public record ListedObjects(long revision, long newest, Set<String> uids) {
    /** This differs from {@link Listings#PAGE}, which would mark the list as a cache's. */
    private static final long PAGE = Listings.PAGE / 2;

    /**
     * Lists the objects on the calling thread.
     *
     * @param namespace empty for the whole cluster
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if a request fails
     */
    public static <T extends HasMetadata> ListedObjects read(Term term, Class<T> type, String namespace) {
        ListOptions options = new ListOptionsBuilder().withLimit(PAGE).build();
        Set<String> uids = new HashSet<>();
        long newest = 0;
        while (true) {
            KubernetesResourceList<T> page = term.read(client -> namespace.isEmpty()
                    ? client.resources(type).inAnyNamespace().list(options)
                    : client.resources(type).inNamespace(namespace).list(options));
            for (T object : page.getItems()) {
                uids.add(object.getMetadata().getUid());
                newest = Math.max(newest, revisionOf(object));
            }
            String next = Objects.requireNonNullElse(page.getMetadata().getContinue(), "");
            if (next.isEmpty()) {
                return new ListedObjects(
                        ResourceVersions.number(page.getMetadata().getResourceVersion()), newest, uids);
            }
            options.setContinue(next);
        }
    }

    /**
     * Returns whether a cache has seen every listed version, and every deletion before the list.
     *
     * @param seen the highest resourceVersion of the cache's events
     */
    public boolean isReachedBy(long seen, Supplier<? extends List<? extends HasMetadata>> cached) {
        return seen >= newest
                && cached.get().stream()
                        .allMatch(object ->
                                uids.contains(object.getMetadata().getUid()) || revisionOf(object) > revision);
    }

    /** Returns the object's resourceVersion; 0 if it is not a number. */
    public static long revisionOf(HasMetadata object) {
        return ResourceVersions.number(object.getMetadata().getResourceVersion());
    }
}
