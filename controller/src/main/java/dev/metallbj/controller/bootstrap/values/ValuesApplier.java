package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.controller.leader.Term;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out an {@link ObjectsPlan}. Runs on the thread of {@link ValuesReconciler}. */
final class ValuesApplier {

    private static final Logger LOG = LoggerFactory.getLogger(ValuesApplier.class);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Failures that are unrelated to the object: no response, failed authentication, a CRD that is not served yet, or
     * an overloaded API server. Any other code is a rejection, including 500, which the API server returns for an
     * unknown field.
     */
    private static final Set<Integer> TRANSIENT_STATUS_CODES = Set.of(0, 401, 404, 429, 502, 503, 504);

    private final BoundedRequests requests;
    private final ObjectsApi api;

    /** An object that the API server rejected, with the API server's message. */
    record Rejection(ValuesObjectName name, String cause) {
        String text() {
            return name + ": " + cause;
        }
    }

    /** Sends an apply request, or returns empty if this replica may no longer write. */
    private interface Sender {
        Optional<GenericKubernetesResource> send(Function<KubernetesClient, GenericKubernetesResource> request);
    }

    ValuesApplier(KubernetesClient client, ObjectsApi api) {
        this.requests = new BoundedRequests(client, REQUEST_TIMEOUT);
        this.api = api;
    }

    /**
     * Applies the desired objects that do not exist yet. This needs no leadership, because the leader would send the
     * same requests.
     *
     * @param rejections receives the rejected objects
     * @throws KubernetesClientException after a transient failure
     */
    void createMissing(List<DesiredObject> desired, List<Rejection> rejections) {
        apply(request -> Optional.of(requests.send(request)), ObjectsPlan.missing(desired, labelled()), rejections);
    }

    /**
     * Applies the desired objects and deletes the obsolete ones. A rejected object does not block the others.
     *
     * @param rejections receives the rejected objects
     * @return false if the term ended before all requests were sent
     * @throws KubernetesClientException after a transient failure
     */
    boolean reconcile(Term term, List<DesiredObject> desired, List<Rejection> rejections) {
        ObjectsPlan plan = ObjectsPlan.of(desired, labelled());
        if (!apply(term::write, plan.apply(), rejections) || !prune(term, plan.prune())) {
            return false;
        }
        if (rejections.isEmpty() || plan.prune().isEmpty()) {
            return true;
        }
        // A new pool may have been rejected because it overlapped one that has now been deleted.
        rejections.clear();
        return apply(term::write, plan.apply(), rejections);
    }

    private Set<ValuesObjectName> labelled() {
        Set<ValuesObjectName> all = new HashSet<>();
        for (ObjectKind kind : ObjectKind.values()) {
            all.addAll(requests.send(client -> api.labelled(client, kind)));
        }
        return all;
    }

    private boolean apply(Sender sender, List<DesiredObject> objects, List<Rejection> rejections) {
        for (DesiredObject object : objects) {
            try {
                var applied = sender.send(client -> api.apply(client, object));
                if (applied.isEmpty()) {
                    return false;
                }
                LOG.atDebug()
                        .addKeyValue("object", object.name().toString())
                        .addKeyValue(
                                "resourceVersion", applied.get().getMetadata().getResourceVersion())
                        .log("applied from the values");
            } catch (KubernetesClientException e) {
                if (TRANSIENT_STATUS_CODES.contains(e.getCode())) {
                    throw e;
                }
                rejections.add(new Rejection(object.name(), Causes.line(e)));
            }
        }
        return true;
    }

    private boolean prune(Term term, List<ValuesObjectName> names) {
        for (ValuesObjectName name : names) {
            Optional<Boolean> deleted = term.write(client -> api.delete(client, name));
            if (deleted.isEmpty()) {
                return false;
            }
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.VALUES_OBJECT_PRUNED)
                    .addKeyValue("object", name.toString())
                    .log("deleted an object that is no longer in the chart values");
        }
        return true;
    }
}
