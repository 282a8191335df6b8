package dev.metallbj.controller.bootstrap.secret;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the gossip key Secret if it does not exist. A background task retries until it succeeds; the
 * role does not allow watching the Secret. An existing key is never changed, even if it is invalid, because running
 * speakers have already read it. For the same reason, the Secret must outlive the controller's Deployment.
 */
public final class GossipSecretCreator {

    private static final Logger LOG = LoggerFactory.getLogger(GossipSecretCreator.class);

    private static final String KEY = "secretkey";
    private static final int KEY_BYTES = 16;

    // The first retries come quickly, because the speaker Pods cannot start without the Secret.
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

    private final KubernetesClient client;
    private final EventRecorder events;
    private final String namespace;
    private final String name;
    private final BackgroundScheduler scheduler;
    private final RetryLog retryLog;
    private int failures;

    /** Creates an instance that does nothing until {@link #start} is called. */
    public GossipSecretCreator(
            KubernetesClient client,
            EventRecorder events,
            BackgroundScheduler scheduler,
            String namespace,
            String name) {
        this.client = client;
        this.events = events;
        this.scheduler = scheduler;
        this.namespace = namespace;
        this.name = name;
        this.retryLog = new RetryLog(
                LOG,
                "secret",
                namespace + "/" + name,
                "cannot create or update the memberlist Secret yet, trying again");
    }

    /** Starts the background task and returns immediately. */
    public void start() {
        scheduler.repeat(this::attempt);
    }

    /** Returns the delay until the next attempt, or empty once there is nothing left to do. */
    private Optional<Duration> attempt() {
        try {
            ensure();
            return Optional.empty();
        } catch (KubernetesClientException | IllegalArgumentException e) {
            // The client throws IllegalArgumentException for a name that is invalid in a URL.
            if (!scheduler.isClosed()) {
                retryLog.warn(Causes.line(e));
            }
            return Optional.of(
                    BACKOFF.delay(++failures, ThreadLocalRandom.current().nextDouble()));
        }
    }

    /** Throws {@link KubernetesClientException} if the attempt must be retried. */
    private void ensure() {
        Optional<Secret> existing = read();
        if (existing.isPresent()) {
            try {
                removeDeploymentOwner(existing.get());
            } catch (KubernetesClientException e) {
                ownerRemovalFailed(e);
            }
            check(existing.get());
            return;
        }
        Secret created;
        try {
            created = client.resource(secret()).create();
        } catch (KubernetesClientException e) {
            if (Failure.of(e) == Failure.CONFLICT) {
                // Another replica created it first, for example during a rolling update.
                LOG.atDebug().addKeyValue("secret", name).log("the memberlist Secret exists already");
                return;
            }
            throw e;
        }
        LOG.atInfo()
                .addKeyValue("event", LogEvent.MEMBERLIST_SECRET_CREATED)
                .addKeyValue("secret", namespace + "/" + name)
                .log("created the gossip key Secret");
        events.record(
                ObjectRef.of(created),
                EventRecorder.Type.NORMAL,
                EventReason.MEMBERLIST_SECRET_CREATED,
                "Created the Secret " + name + ", which holds the speakers' gossip key");
    }

    private Optional<Secret> read() {
        return Optional.ofNullable(
                client.secrets().inNamespace(namespace).withName(name).get());
    }

    /** Users' own roles may lack the permission, and must keep working. */
    private void ownerRemovalFailed(KubernetesClientException e) {
        if (Failure.of(e) != Failure.FORBIDDEN) {
            throw e;
        }
        LOG.atWarn()
                .addKeyValue("secret", namespace + "/" + name)
                .log("the gossip key Secret will be deleted with the controller's Deployment; remove its"
                        + " ownerReferences");
        // Retry only if RBAC is the cause. OpenShift also requires delete, which the chart's roles never grant.
        if (Failure.isDeniedByRbac(e)) {
            scheduler.repeatAfter(WatchPermissions.RECHECK_INTERVAL, this::retryOwnerRemoval);
        }
    }

    private Optional<Duration> retryOwnerRemoval() {
        try {
            read().ifPresent(this::removeDeploymentOwner);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("cannot remove the owner of the gossip key Secret");
            return Optional.of(WatchPermissions.RECHECK_INTERVAL);
        }
    }

    private void check(Secret secret) {
        Map<String, String> data = requireNonNullElse(secret.getData(), Map.of());
        if (data.containsKey(KEY) && !data.get(KEY).isEmpty()) {
            return;
        }
        String problem = data.containsKey(KEY)
                ? "its key " + KEY + " is empty, so the speakers do not encrypt their gossip"
                : "it has no key " + KEY + ", so the speakers cannot start";
        String fix = "set "
                + KEY
                + " to 16 random bytes in base64, or delete the Secret and restart the controller to create"
                + " a new one";
        LOG.atWarn()
                .addKeyValue("event", LogEvent.MEMBERLIST_SECRET_INVALID)
                .addKeyValue("secret", namespace + "/" + name)
                .addKeyValue("problem", problem)
                .log("the memberlist Secret has no usable key and was left unchanged; " + fix);
        events.record(
                ObjectRef.of(secret),
                EventRecorder.Type.WARNING,
                EventReason.MEMBERLIST_SECRET_INVALID,
                "Secret " + name + ": " + problem + "; " + fix);
    }

    /** Removes a stored Secret's Deployment owner, as MetalLB sets it. Other owners, such as a SealedSecret, stay. */
    private void removeDeploymentOwner(Secret secret) {
        List<OwnerReference> owners = new ArrayList<>(secret.getMetadata().getOwnerReferences());
        if (!owners.removeIf(owner -> "Deployment".equals(owner.getKind()))) {
            return;
        }
        Map<String, Object> metadata =
                Map.of("resourceVersion", secret.getMetadata().getResourceVersion(), "ownerReferences", owners);
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata));
        client.resource(secret).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private Secret secret() {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withStringData(Map.of(KEY, newKey()))
                .build();
    }

    /** Returns a printable key, because the speakers use the file's bytes without decoding them. */
    private static String newKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().withoutPadding().encodeToString(key);
    }
}
