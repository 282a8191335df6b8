package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.controller.bootstrap.values.ObjectsPlan.Candidate;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the inputs of an {@link ObjectsPlan}, and changes nothing in the cluster. Runs on the thread of {@link
 * ValuesReconciler}. The methods throw {@link KubernetesClientException} after a transient failure.
 */
record ValuesPlanner(BoundedRequests requests, ObjectsApi api) {

    private static final String POOL_WEBHOOK_DENIAL =
            "\"ipaddresspoolvalidationwebhook.metallb.io\" denied the request";

    /** Lists all pools and advertisements in the namespace. */
    List<StoredObject> list() {
        List<StoredObject> stored = new ArrayList<>();
        for (ObjectKind kind : ObjectKind.values()) {
            stored.addAll(requests.send(client -> api.list(client, kind)));
        }
        return stored;
    }

    /** Sends a dry run for each desired object, and computes the plan. */
    ObjectsPlan plan(List<DesiredObject> desired, List<StoredObject> stored) {
        List<Candidate> candidates = new ArrayList<>();
        List<Rejection> rejections = new ArrayList<>();
        for (DesiredObject object : desired) {
            try {
                candidates.add(new Candidate(object, requests.send(client -> api.dryRun(client, object))));
            } catch (KubernetesClientException e) {
                Rejection rejection = Rejection.of(object.name(), e);
                if (isDeniedForOverlap(object, rejection, stored)) {
                    candidates.add(new Candidate(object, ObjectsApi.contentOf(object)));
                } else {
                    rejections.add(rejection);
                }
            }
        }
        return ObjectsPlan.of(candidates, rejections, stored);
    }

    /** The webhook compares a pool with the stored ones. Only the plan knows whether those are being replaced. */
    private static boolean isDeniedForOverlap(DesiredObject object, Rejection rejection, List<StoredObject> stored) {
        return rejection.cause().contains(POOL_WEBHOOK_DENIAL)
                && stored.stream().map(StoredObject::content).anyMatch(ObjectsApi.contentOf(object)::overlaps);
    }
}
