package dev.metallbj.runtime.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins watches that a program can do without, and only when its role allows them: a role from before an upgrade may not, and a watch that is refused
 * would be tried again and complained about for ever. The log names each missing right once. Asks the API server what this program may do, which every user is
 * allowed to. Any thread.
 */
public final class WatchRights implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchRights.class);

    private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";

    private static final Duration LIMIT = Duration.ofSeconds(3);

    /** A role is seldom corrected, and then nobody minds to wait. */
    private static final Duration AGAIN = Duration.ofMinutes(10);

    private static final Backoff AWAY = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(8));

    private final ObjectMapper json = new ObjectMapper();
    private final BoundedRequests requests;
    private final ScheduledThreadPoolExecutor thread = WorkThreads.scheduledOnDemand("watch-rights");

    /** @param client made by {@link Clients}; it is not closed here */
    public WatchRights(KubernetesClient client) {
        requests = new BoundedRequests(client, LIMIT);
    }

    /**
     * Runs {@code watch} once, as soon as the program may watch these objects. Returns at once.
     *
     * @param without what is so as long as it may not; the end of a sentence
     */
    public void whenGranted(Selection<?> selection, String without, Runnable watch) {
        after(Duration.ZERO, () -> ask(selection, without, watch, 0));
    }

    /** @param failures without an answer, in a row; -1 = the right is missing, and that has been said */
    private void ask(Selection<?> selection, String without, Runnable watch, int failures) {
        boolean granted;
        try {
            granted = isAllowed("watch", selection);
        } catch (IOException | RuntimeException away) { // whoever needs the API server says that it is not there
            int count = Math.max(failures, 0) + 1;
            after(AWAY.delay(count, 0.5), () -> ask(selection, without, watch, failures < 0 ? failures : count));
            return;
        }
        if (granted) {
            watch.run();
            return;
        }
        if (failures >= 0) {
            LOG.atWarn()
                    .addKeyValue("event", "notAllowed")
                    .addKeyValue("missing", "watch " + words(selection))
                    .log("RBAC: this component's service account is not allowed to watch "
                            + words(selection)
                            + ", so "
                            + without
                            + ". Bind it to a role that allows this (the chart creates all roles with"
                            + " rbac.create=true)");
        }
        after(AGAIN, () -> ask(selection, without, watch, -1));
    }

    /**
     * Asks the API server now, on the calling thread.
     *
     * @param verb for example {@code watch}
     * @throws IOException when its answer cannot be read
     * @throws io.fabric8.kubernetes.client.KubernetesClientException when it does not answer in time
     */
    public boolean isAllowed(String verb, Selection<?> selection) throws IOException {
        ObjectNode question = json.createObjectNode()
                .put("apiVersion", "authorization.k8s.io/v1")
                .put("kind", "SelfSubjectAccessReview");
        question.putObject("spec")
                .putObject("resourceAttributes")
                .put("verb", verb)
                .put("group", HasMetadata.getGroup(selection.type()))
                .put("resource", HasMetadata.getPlural(selection.type()))
                .put("namespace", selection.namespace());
        String answer = requests.make(client -> client.raw(REVIEWS, "POST", question.toString()));
        JsonNode status = json.readTree(answer).path("status");
        return status.path("allowed").asBoolean();
    }

    /** What a role has to allow, and where: {@code nodes at the cluster scope}. */
    public static String words(Selection<?> selection) {
        String group = HasMetadata.getGroup(selection.type());
        return HasMetadata.getPlural(selection.type())
                + (group.isEmpty() ? "" : "." + group)
                + (selection.namespace().isEmpty()
                        ? " at the cluster scope"
                        : " in the namespace \"" + selection.namespace() + "\"");
    }

    private void after(Duration delay, Runnable task) {
        try {
            var _ = thread.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.atDebug().log("a right is of no interest any more");
        }
    }

    /** What has been begun goes on; nothing else begins. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
