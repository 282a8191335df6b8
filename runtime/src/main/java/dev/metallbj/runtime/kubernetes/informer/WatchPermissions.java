package dev.metallbj.runtime.kubernetes.informer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts optional watches only if RBAC allows them. A user's own role may lack the permission, and a
 * denied watch would be retried and logged forever. Each missing permission is logged once.
 *
 * <p>Permissions are checked with a SelfSubjectAccessReview, which every user may create. Thread-safe.
 */
public final class WatchPermissions implements AutoCloseable {
    /** The longest time between two attempts to use a permission that RBAC denies, because it can still be granted. */
    public static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(WatchPermissions.class);

    private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";

    /** A review passes through admission webhooks, which may be as slow as for the controller's Lease. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** A binding often arrives just after the Pod has started. */
    private static final Backoff RECHECK_BACKOFF = new Backoff(Duration.ofSeconds(1), RECHECK_INTERVAL);

    private static final Backoff RETRY_BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(8));

    private final ObjectMapper json = new ObjectMapper();
    private final BoundedRequests requests;
    private final ScheduledThreadPoolExecutor thread = WorkThreads.scheduledOnDemand("watch-rights");

    /** The permissions that have been denied, until their watches start. */
    private final Set<String> denied = ConcurrentHashMap.newKeySet();

    /** @param client created by {@link Clients}; this class does not close it */
    public WatchPermissions(KubernetesClient client) {
        requests = new BoundedRequests(client, REQUEST_TIMEOUT);
    }

    /**
     * Runs {@code watch} once, as soon as the component may watch the objects. Does not block.
     *
     * @param consequence the effect of the missing permission, which follows "so" in the warning
     */
    public void whenGranted(Selection<?> selection, String consequence, Runnable watch) {
        schedule(Duration.ZERO, () -> check(selection, consequence, watch, 1));
    }

    /** Returns whether {@link #whenGranted} has found this permission denied, and has not started its watch since. */
    public boolean isAwaited(String verb, Selection<?> selection) {
        return denied.contains(describe(verb, selection));
    }

    private void check(Selection<?> selection, String consequence, Runnable watch, int attempt) {
        Runnable again = () -> check(selection, consequence, watch, attempt + 1);
        String permission = describe("watch", selection);
        boolean granted;
        try {
            granted = isAllowed("watch", selection);
        } catch (IOException | RuntimeException e) { // Other code already logs that the API server is unreachable.
            schedule(RETRY_BACKOFF.delay(attempt, 0.5), again);
            return;
        }
        if (granted) {
            watch.run();
            denied.remove(permission);
            return;
        }
        if (denied.add(permission)) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.NOT_ALLOWED)
                    .addKeyValue("missing", permission)
                    .log("RBAC: this component's service account is not allowed to "
                            + permission
                            + ", so "
                            + consequence
                            + ". Bind it to a role that allows this (the chart creates all roles with"
                            + " rbac.create=true)");
        }
        schedule(RECHECK_BACKOFF.delay(attempt, 0.5), again);
    }

    /**
     * Checks a permission, and waits for the result.
     *
     * @param verb an RBAC verb such as {@code watch}
     * @throws IOException if the response cannot be parsed
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if the request fails or times out
     */
    public boolean isAllowed(String verb, Selection<?> selection) throws IOException {
        ObjectNode review = json.createObjectNode()
                .put("apiVersion", "authorization.k8s.io/v1")
                .put("kind", "SelfSubjectAccessReview");
        review.putObject("spec")
                .putObject("resourceAttributes")
                .put("verb", verb)
                .put("group", HasMetadata.getGroup(selection.type()))
                .put("resource", HasMetadata.getPlural(selection.type()))
                .put("namespace", selection.namespace());
        String response = requests.send(client -> client.raw(REVIEWS, "POST", review.toString()));
        JsonNode status = json.readTree(response).path("status");
        return status.path("allowed").asBoolean();
    }

    /** Describes a permission, for example {@code watch nodes at the cluster scope}. */
    public static String describe(String verb, Selection<?> selection) {
        String group = HasMetadata.getGroup(selection.type());
        return verb + " " + HasMetadata.getPlural(selection.type())
                + (group.isEmpty() ? "" : "." + group)
                + (selection.namespace().isEmpty()
                        ? " at the cluster scope"
                        : " in the namespace \"" + selection.namespace() + "\"");
    }

    private void schedule(Duration delay, Runnable task) {
        try {
            var _ = thread.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.atDebug().log("skipped a permission check during shutdown");
        }
    }

    /** Stops checking. Watches that have already started keep running. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
