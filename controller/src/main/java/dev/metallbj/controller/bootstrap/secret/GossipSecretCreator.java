package dev.metallbj.controller.bootstrap.secret;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the gossip key Secret if it does not exist. A background task retries until it succeeds; the
 * role does not allow watching the Secret. An existing Secret is never changed, even if it is invalid, because running
 * speakers have already read it.
 */
public final class GossipSecretCreator {

    /**
     * Identifies the Secret and its owner.
     *
     * @param namespace the controller's namespace
     * @param secret the value of {@code --ml-secret-name}
     * @param deployment the value of {@code --deployment}, or empty. It owns the Secret, so that uninstalling deletes
     *     the Secret too.
     */
    public record SecretNames(String namespace, String secret, String deployment) {}

    private static final Logger LOG = LoggerFactory.getLogger(GossipSecretCreator.class);

    private static final String KEY = "secretkey";
    private static final int KEY_BYTES = 16;

    // The first retries come quickly, because the speaker Pods cannot start without the Secret.
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

    /** Only the metadata is needed, and the typed Deployment would load hundreds of classes. */
    private static final ResourceDefinitionContext DEPLOYMENTS = new ResourceDefinitionContext.Builder()
            .withGroup("apps")
            .withVersion("v1")
            .withKind("Deployment")
            .withPlural("deployments")
            .withNamespaced(true)
            .build();

    private final KubernetesClient client;
    private final EventRecorder events;
    private final SecretNames names;
    private final BackgroundScheduler scheduler;
    private final RetryLog retryLog;
    private int failures;

    /** Creates an instance that does nothing until {@link #start} is called. */
    public GossipSecretCreator(
            KubernetesClient client, EventRecorder events, BackgroundScheduler scheduler, SecretNames names) {
        this.client = client;
        this.events = events;
        this.scheduler = scheduler;
        this.names = names;
        this.retryLog = new RetryLog(
                LOG,
                "secret",
                names.namespace() + "/" + names.secret(),
                "cannot create the memberlist Secret yet, trying again");
    }

    /** Starts the background task and returns immediately. */
    public void start() {
        scheduler.repeat(this::attempt);
    }

    /** Returns the delay until the next attempt, or empty once the Secret exists. */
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
        Optional<Secret> existing = Optional.ofNullable(client.secrets()
                .inNamespace(names.namespace())
                .withName(names.secret())
                .get());
        if (existing.isPresent()) {
            check(existing.get());
            return;
        }
        Optional<HasMetadata> owner = owner();
        Secret created;
        try {
            created = client.resource(secret(owner)).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                // Another replica created it first, for example during a rolling update.
                LOG.atDebug().addKeyValue("secret", names.secret()).log("the memberlist Secret exists already");
                return;
            }
            throw e;
        }
        LOG.atInfo()
                .addKeyValue("event", LogEvent.MEMBERLIST_SECRET_CREATED)
                .addKeyValue("secret", names.namespace() + "/" + names.secret())
                .addKeyValue(
                        "owner",
                        owner.map(one -> "deployment/" + names.deployment()).orElse(""))
                .log("created the gossip key Secret");
        events.record(
                ObjectRef.of(owner.orElse(created)),
                EventRecorder.Type.NORMAL,
                EventReason.MEMBERLIST_SECRET_CREATED,
                "Created the Secret " + names.secret() + ", which holds the speakers' gossip key");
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
                .addKeyValue("secret", names.namespace() + "/" + names.secret())
                .addKeyValue("problem", problem)
                .log("the memberlist Secret has no usable key and was left unchanged; " + fix);
        events.record(
                ObjectRef.of(secret),
                EventRecorder.Type.WARNING,
                EventReason.MEMBERLIST_SECRET_INVALID,
                "Secret " + names.secret() + ": " + problem + "; " + fix);
    }

    /**
     * Returns the owning Deployment. If it is missing or RBAC denies reading it, logs a warning and returns empty,
     * because the speakers need the Secret even without an owner.
     */
    private Optional<HasMetadata> owner() {
        if (names.deployment().isEmpty()) {
            return Optional.empty();
        }
        String cause = "it does not exist";
        try {
            HasMetadata found = client.genericKubernetesResources(DEPLOYMENTS)
                    .inNamespace(names.namespace())
                    .withName(names.deployment())
                    .get();
            if (found != null) {
                return Optional.of(found);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            cause = Causes.line(e);
        }
        LOG.atWarn()
                .addKeyValue("event", LogEvent.MEMBERLIST_SECRET_WITHOUT_OWNER)
                .addKeyValue("deployment", names.namespace() + "/" + names.deployment())
                .addKeyValue("cause", cause)
                .log("the memberlist Secret has no owner reference and will remain after"
                        + " uninstallation; set --deployment to the name of this controller's Deployment");
        return Optional.empty();
    }

    private Secret secret(Optional<HasMetadata> owner) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(names.namespace())
                .withName(names.secret())
                .withOwnerReferences(
                        owner.map(GossipSecretCreator::reference).stream().toList())
                .endMetadata()
                .withStringData(Map.of(KEY, newKey()))
                .build();
    }

    private static OwnerReference reference(HasMetadata deployment) {
        return new OwnerReferenceBuilder()
                .withApiVersion(deployment.getApiVersion())
                .withKind(deployment.getKind())
                .withName(deployment.getMetadata().getName())
                .withUid(deployment.getMetadata().getUid())
                .build();
    }

    /** Returns a printable key, because the speakers use the file's bytes without decoding them. */
    private static String newKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().withoutPadding().encodeToString(key);
    }
}
