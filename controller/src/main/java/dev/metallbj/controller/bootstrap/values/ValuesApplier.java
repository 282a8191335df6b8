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
    private final List<StoredObject> stored;

    /** @param stored the objects from which the plan was computed */
    ValuesApplier(ObjectsApi api, WritePermission permit, List<StoredObject> stored) {
        this.api = api;
        this.permit = permit;
        this.stored = stored;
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
     * Deletes the displaced pools and applies the changes. If a write fails, the earlier ones are undone. The dry run
     * cannot rule out a rejection, because the denial of an overlap hides the verdicts of other admission plugins.
     */
    List<Rejection> change(ObjectsPlan plan) throws RetryException {
        Deque<Consumer<KubernetesClient>> undo = new ArrayDeque<>();
        try {
            for (StoredObject pool : plan.displaced()) {
                Optional<Rejection> rejection = delete(pool, "deleted a pool whose addresses move to other pools");
                if (rejection.isPresent()) {
                    return List.of(rejection.get());
                }
                undo.push(client -> api.restoreManagers(client, pool));
                undo.push(client -> api.recreate(client, pool));
            }
            for (Candidate change : plan.changes()) {
                Optional<Rejection> rejection = apply(change.object());
                if (rejection.isPresent()) {
                    return List.of(rejection.get());
                }
                Optional<StoredObject> previous =
                        find(change.name()).filter(object -> !plan.displaced().contains(object));
                undo.push(client -> previous.ifPresentOrElse(
                        object -> api.revert(client, object), () -> api.delete(client, change.name())));
            }
            undo.clear();
            return List.of();
        } finally {
            undo(undo);
        }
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

    private Optional<StoredObject> find(ValuesObjectName name) {
        return stored.stream().filter(object -> object.name().equals(name)).findFirst();
    }

    private Optional<Rejection> apply(DesiredObject object) throws RetryException {
        // A new object must not overwrite one that a user has created since the list.
        boolean force = find(object.name()).isPresent();
        try {
            ObjectContent result =
                    permit.write(client -> api.apply(client, object, force)).orElseThrow(ValuesApplier::notPermitted);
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

    private void undo(Deque<Consumer<KubernetesClient>> requests) throws RetryException {
        for (Consumer<KubernetesClient> request : requests) {
            try {
                send(request);
            } catch (KubernetesClientException e) {
                LOG.atError()
                        .addKeyValue("cause", Causes.ofWrite(e))
                        .log("cannot undo a failed change of the chart values");
            }
        }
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
