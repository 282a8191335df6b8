package dev.metallbj.controller.rival;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Looks for other controllers whether this one leads or not, for somebody who asks. Requests are made on the calling thread. */
public final class ControllerSearch {
    /**
     * One that handles the same Services.
     *
     * @param name of its Deployment, or else of its Pod
     * @param message what it does and what helps, for a person
     */
    public record Found(String name, String message) {}

    private final OtherControllers.Own own;
    private final ControllerLister lister;

    /** Asks nothing yet. */
    public ControllerSearch(KubernetesClient client, OtherControllers.Own own) {
        this.own = own;
        this.lister = new ControllerLister(own, new ControllerLister.Reader() {
            @Override
            public <T> T read(Function<KubernetesClient, T> request) {
                return request.apply(client);
            }
        });
    }

    /**
     * Those that are there to stay: one that a rollout replaces goes by itself.
     *
     * @throws KubernetesClientException when Pods or Deployments cannot be listed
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
