package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.controller.bootstrap.values.ObjectsPlan.Candidate;
import dev.metallbj.controller.operator.RetryException;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.report.WritePermission;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out one {@link ObjectsPlan}, on the thread of {@link ValuesReconciler}. The methods return the rejected
 * writes. They throw {@link KubernetesClientException} after a transient failure, and {@link RetryException} if this
 * replica may no longer write.
 */
final class ValuesApplier {

    private static final Logger LOG = LoggerFactory.getLogger(ValuesApplier.class);

    private final ObjectsApi api;
    private final WritePermission permit;

    ValuesApplier(ObjectsApi api, WritePermission permit) {
        this.api = api;
        this.permit = permit;
    }

    /** Applies objects that do not depend on each other. It continues after a rejection. */
    List<Rejection> add(List<DesiredObject> additions) throws RetryException {
        List<Rejection> rejections = new ArrayList<>();
        for (DesiredObject object : additions) {
            apply(object).ifPresent(rejections::add);
        }
        return rejections;
    }

    /**
     * Deletes the displaced pools and applies the changes. If a write is rejected, the earlier ones are undone. The dry
     * run cannot rule that out, because the denial of an overlap hides the verdicts of other admission plugins.
     *
     * @param stored the objects from which the plan was computed
     */
    List<Rejection> change(ObjectsPlan plan, List<StoredObject> stored) throws RetryException {
        Deque<Consumer<KubernetesClient>> undo = new ArrayDeque<>();
        for (StoredObject pool : plan.displaced()) {
            Optional<Rejection> rejection = delete(pool, "deleted a pool whose addresses move to other pools");
            if (rejection.isPresent()) {
                return undo(undo, rejection.get());
            }
            undo.push(client -> api.recreate(client, pool));
        }
        for (Candidate change : plan.changes()) {
            Optional<Rejection> rejection = apply(change.object());
            if (rejection.isPresent()) {
                return undo(undo, rejection.get());
            }
            Optional<StoredObject> previous = stored.stream()
                    .filter(object -> object.name().equals(change.name()))
                    .filter(object -> !plan.displaced().contains(object))
                    .findFirst();
            undo.push(client -> previous.ifPresentOrElse(
                    object -> api.revert(client, object), () -> api.delete(client, change.name())));
        }
        return List.of();
    }

    /** Deletes or releases the objects that are no longer in the values. */
    List<Rejection> prune(ObjectsPlan plan) throws RetryException {
        List<Rejection> rejections = new ArrayList<>();
        for (StoredObject object : plan.obsolete()) {
            delete(object, "deleted an object that is no longer in the chart values")
                    .ifPresent(rejections::add);
        }
        for (StoredObject object : plan.released()) {
            write(object.name(), client -> api.release(client, object))
                    .ifPresentOrElse(
                            rejections::add,
                            () -> LOG.atInfo()
                                    .addKeyValue("object", object.name().toString())
                                    .log(
                                            "kept an object that is no longer in the chart values, because a manifest defines it"));
        }
        return rejections;
    }

    private Optional<Rejection> apply(DesiredObject object) throws RetryException {
        try {
            ObjectContent result =
                    permit.write(client -> api.apply(client, object)).orElseThrow(ValuesApplier::notPermitted);
            if (!result.spec().equals(ObjectsApi.contentOf(object).spec())) {
                send(client -> api.replaceSpec(client, object));
            }
        } catch (KubernetesClientException e) {
            return Optional.of(Rejection.of(object.name(), e));
        }
        LOG.atInfo().addKeyValue("object", object.name().toString()).log("applied an object from the chart values");
        return Optional.empty();
    }

    private Optional<Rejection> delete(StoredObject object, String message) throws RetryException {
        Optional<Rejection> rejection = write(object.name(), client -> api.deleteIfUnchanged(client, object));
        if (rejection.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.VALUES_OBJECT_PRUNED)
                    .addKeyValue("object", object.name().toString())
                    .log(message);
        }
        return rejection;
    }

    private List<Rejection> undo(Deque<Consumer<KubernetesClient>> requests, Rejection cause) throws RetryException {
        for (Consumer<KubernetesClient> request : requests) {
            try {
                send(request);
            } catch (KubernetesClientException e) {
                LOG.atError()
                        .addKeyValue("object", cause.name().toString())
                        .addKeyValue("cause", Causes.line(e))
                        .log("cannot restore what a rejected object of the chart values was to replace");
            }
        }
        return List.of(cause);
    }

    private Optional<Rejection> write(ValuesObjectName name, Consumer<KubernetesClient> request) throws RetryException {
        try {
            send(request);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(Rejection.of(name, e));
        }
    }

    private void send(Consumer<KubernetesClient> request) throws RetryException {
        Optional<Boolean> sent = permit.write(client -> {
            request.accept(client);
            return true;
        });
        if (sent.isEmpty()) {
            throw notPermitted();
        }
    }

    private static RetryException notPermitted() {
        return new RetryException("this replica no longer holds the Lease");
    }
}
