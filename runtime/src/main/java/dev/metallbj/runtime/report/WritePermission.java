package dev.metallbj.runtime.report;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.Function;

/** The permission to write to the API server. Once it has ended, it never becomes valid again. Thread-safe. */
public interface WritePermission {
    /**
     * Sends one request on the calling thread, if the permission is still valid.
     *
     * @return the request's result, or empty if nothing was sent
     */
    <T> Optional<T> write(Function<KubernetesClient, T> request);

    /** Returns a permission that never ends, for a component that needs no Lease. */
    static WritePermission always(KubernetesClient client) {
        return new WritePermission() {
            @Override
            public <T> Optional<T> write(Function<KubernetesClient, T> request) {
                return Optional.of(request.apply(client));
            }
        };
    }
}
