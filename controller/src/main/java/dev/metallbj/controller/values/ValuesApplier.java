package dev.metallbj.controller.values;

import dev.metallbj.controller.lease.Term;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Causes;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out an {@link ObjectsPlan}: what exists in the API is brought to what is wanted. On the thread of {@link ValuesObjects}. */
final class ValuesApplier {

    private static final Logger LOG = LoggerFactory.getLogger(ValuesApplier.class);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Answers that say nothing about the object: no answer at all, not logged in, a kind that is not served yet, an API server that is busy. All
     * others do, also 500, which is what a field unknown to the schema gets.
     */
    private static final Set<Integer> TRANSIENT_STATUS_CODES = Set.of(0, 401, 404, 429, 502, 503, 504);

    private final BoundedRequests reads;
    private final ObjectsApi api;

    /**
     * What the API server did not accept.
     *
     * @param name the object
     * @param cause as it said it
     */
    record Rejection(ObjectName name, String cause) {
        String text() {
            return name + ": " + cause;
        }
    }

    ValuesApplier(KubernetesClient client, ObjectsApi api) {
        this.reads = new BoundedRequests(client, READ_TIMEOUT);
        this.api = api;
    }

    /**
     * Whether everything that is wanted exists.
     *
     * @throws KubernetesClientException when it cannot be read
     */
    boolean exist(List<DesiredObject> desired) {
        return ObjectsPlan.allExist(desired, labelled());
    }

    /**
     * Applies what is wanted and deletes what is not wanted any more. One object that is refused keeps no other from being applied.
     *
     * @param rejections takes what was refused
     * @return whether the term lasted until everything was sent
     * @throws KubernetesClientException when something could not be sent
     */
    boolean reconcile(Term term, List<DesiredObject> desired, List<Rejection> rejections) {
        ObjectsPlan plan = ObjectsPlan.of(desired, labelled());
        if (!apply(term, plan.apply(), rejections) || !prune(term, plan.prune())) {
            return false;
        }
        if (rejections.isEmpty() || plan.prune().isEmpty()) {
            return true;
        }
        // A pool that goes may have had the addresses of one that comes.
        rejections.clear();
        return apply(term, plan.apply(), rejections);
    }

    private Set<ObjectName> labelled() {
        Set<ObjectName> all = new HashSet<>();
        for (ObjectKind kind : ObjectKind.values()) {
            all.addAll(reads.make(client -> api.labelled(client, kind)));
        }
        return all;
    }

    private boolean apply(Term term, List<DesiredObject> objects, List<Rejection> rejections) {
        for (DesiredObject object : objects) {
            try {
                var applied = term.write(client -> api.apply(client, object));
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

    private boolean prune(Term term, List<ObjectName> names) {
        for (ObjectName name : names) {
            Optional<Boolean> deleted = term.write(client -> api.delete(client, name));
            if (deleted.isEmpty()) {
                return false;
            }
            LOG.atInfo()
                    .addKeyValue("event", "valuesObjectPruned")
                    .addKeyValue("object", name.toString())
                    .log("deleted an object that is no longer in the chart values");
        }
        return true;
    }
}
