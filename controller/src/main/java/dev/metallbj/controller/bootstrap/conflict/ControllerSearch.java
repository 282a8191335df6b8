package dev.metallbj.controller.bootstrap.conflict;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Finds conflicting controllers on demand, on any replica. Requests block the calling thread. */
public final class ControllerSearch {
    /**
     * A controller that manages the same Services.
     *
     * @param name the name of its Deployment, or of its Pod if it has no Deployment
     * @param message a description of the conflict, with a suggested fix
     */
    public record Found(String name, String message) {}

    private final ConflictGuard.ControllerIdentity own;
    private final ControllerLister lister;

    /** Creates a search without sending a request. */
    public ControllerSearch(KubernetesClient client, ConflictGuard.ControllerIdentity own) {
        this.own = own;
        this.lister = new ControllerLister(own, new ControllerLister.Reader() {
            @Override
            public <T> T read(Function<KubernetesClient, T> request) {
                return request.apply(client);
            }
        });
    }

    /**
     * Returns the conflicting controllers, except those that are terminating or that a rollout will replace.
     *
     * @throws KubernetesClientException if Pods or Deployments cannot be listed
     */
    public List<Found> find() {
        List<Found> found = new ArrayList<>();
        Set<String> deployments = new HashSet<>();
        for (ConflictingController conflict : lister.pods().running().keySet()) {
            if (!conflict.beingDeleted() && !isReplacedByRollout(conflict)) {
                if (conflict.deployment().isEmpty() || deployments.add(conflict.deployment())) {
                    found.add(found(conflict));
                }
            }
        }
        for (ConflictingController conflict : lister.deployments().keySet()) {
            if (deployments.add(conflict.deployment())) {
                found.add(found(conflict));
            }
        }
        return found;
    }

    private boolean isReplacedByRollout(ConflictingController conflict) {
        return !conflict.deployment().isEmpty() && conflict.deployment().equals(own.deployment());
    }

    private Found found(ConflictingController conflict) {
        return new Found(
                conflict.deployment().isEmpty() ? conflict.pod() : conflict.deployment(),
                conflict.message(own.namespace(), own.deployment()));
    }
}
