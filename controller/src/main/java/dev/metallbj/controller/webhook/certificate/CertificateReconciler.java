package dev.metallbj.controller.webhook.certificate;

import dev.metallbj.controller.operator.NamedObjectReconciler;
import dev.metallbj.controller.operator.RetryException;
import dev.metallbj.controller.operator.RetryLog;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.tls.TlsIdentity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues and renews the webhook's certificates, shares them with other replicas through a Secret, and injects the CA
 * into the webhook configuration.
 *
 * <p>Every replica reconciles when the webhook configuration, the Secret or the BGPPeer CRD changes, when a renewal is
 * due, and otherwise twice a day. It reads the objects from the API server, because a cache may lag behind its writes.
 *
 * <p>Rotation causes no failed calls: a certificate is served only after every API server trusts its CA, and a CA stays
 * in the bundles until it expires. If replicas race, the Secret's resourceVersion lets one write win, and the other
 * replicas adopt its keys.
 *
 * <p>The readiness condition is met when the port serves a certificate whose CA is in the configuration. A later API
 * server outage does not affect readiness.
 */
public final class CertificateReconciler extends NamedObjectReconciler<WebhookConfiguration> {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateReconciler.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

    /** Limits the write rate if another client keeps overwriting the Secret or the bundles. */
    private static final Duration MIN_RECONCILE_INTERVAL = Duration.ofMillis(100);

    /**
     * How long a deleted Secret stays deleted. {@code kubectl replace --force} creates no object until it has seen that
     * all are gone. The keys in memory remain valid meanwhile.
     */
    private static final Duration RESTORE_DELAY = Duration.ofSeconds(10);

    private final KeySecret secret;
    private final ValidatingWebhookCaInjector validatingInjector;
    private final ConversionWebhookCaInjector conversionInjector;
    private final CaBundleCheck caBundleCheck;
    private final ServiceHost host;
    private final Lifetimes lifetimes;
    private final Clock clock;
    private final Health.Condition ready;
    private final String secretName;
    private final RetryLog retryLog;

    /** CAs that this process created but that did not reach the Secret. */
    private final Set<X509Certificate> rejected = new HashSet<>();

    private volatile Optional<WebhookKeys> inUse = Optional.empty();
    private volatile int port;
    private boolean isReady;

    /** When to restore the Secret, by {@link System#nanoTime}; empty while it exists. */
    private OptionalLong restoreAt = OptionalLong.empty();

    /**
     * Creates an instance that does nothing until {@link #start(int)} is called.
     *
     * @param client remains owned by the caller
     * @param host the Service through which the API server calls the webhook
     * @param secretName the Secret's name in the namespace of {@code host}
     * @param clock the wall clock
     * @param ready the readiness condition, which is met once the webhook can be called
     */
    public CertificateReconciler(
            KubernetesClient client,
            ServiceHost host,
            String secretName,
            Lifetimes lifetimes,
            Clock clock,
            Health.Condition ready) {
        super(
                "webhook-certificates",
                client,
                new WebhookConfiguration(),
                new ResourceID(ValidatingWebhookCaInjector.CONFIGURATION),
                BACKOFF);
        this.secretName = secretName;
        this.secret = new KeySecret(client, host.namespace(), secretName);
        this.validatingInjector = new ValidatingWebhookCaInjector(client, host);
        this.caBundleCheck = new CaBundleCheck(client, host, () -> inUse);
        this.host = host;
        this.lifetimes = lifetimes;
        this.clock = clock;
        this.ready = ready;
        this.conversionInjector = new ConversionWebhookCaInjector(client, host, this::trigger);
        this.retryLog = new RetryLog(
                LOG, "secret", secret.toString(), "cannot create or renew the webhook certificate, trying again");
    }

    /**
     * Starts the rotation and returns immediately.
     *
     * @param openPort the TCP port that serves {@link #identity}
     */
    public void start(int openPort) {
        port = openPort;
        start();
    }

    /** Returns the certificate and key to serve, or empty until they exist. Thread-safe. */
    public Optional<TlsIdentity> identity() {
        return inUse.map(WebhookKeys::serving);
    }

    /** Returns a check of whether the API server trusts {@link #identity}. Thread-safe. */
    public CaBundleCheck caBundleCheck() {
        return caBundleCheck;
    }

    /** Stops without waiting. {@link #identity} remains available. */
    @Override
    public void close() {
        super.close();
        conversionInjector.close();
    }

    @Override
    public List<EventSource<?, WebhookConfiguration>> prepareEventSources(
            EventSourceContext<WebhookConfiguration> context) {
        List<EventSource<?, WebhookConfiguration>> sources = new ArrayList<>(super.prepareEventSources(context));
        sources.add(watch(Secret.class, host.namespace(), secretName, context));
        return sources;
    }

    @Override
    public UpdateControl<WebhookConfiguration> reconcile(
            WebhookConfiguration cached, Context<WebhookConfiguration> context)
            throws GeneralSecurityException, IOException, RetryException, InterruptedException {
        try {
            use(rotate(secret.read()));
            isReady = true;
            retryLog.reset();
            ready.holds();
        } finally {
            // JOSDK's rate limiter reads the wall clock, so it would stall if the clock were set back.
            Thread.sleep(MIN_RECONCILE_INTERVAL);
        }
        return UpdateControl.<WebhookConfiguration>noUpdate().rescheduleAfter(untilNextCheck());
    }

    @Override
    protected void reportFailure(Exception e) {
        String cause = e.toString();
        if (e instanceof RetryException) {
            // The webhook is not registered, so the API server cannot call it.
            isReady = false;
            cause = String.valueOf(e.getMessage());
        } else if (e instanceof KubernetesClientException failed) {
            if (failed.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                LOG.atDebug().log("another replica or client changed the object first");
                return;
            }
            cause = Causes.line(e);
        }
        if (!isReady) {
            ready.fails(cause);
        }
        retryLog.warn(cause);
    }

    /** Updates the Secret if necessary and returns the keys to use. */
    private WebhookKeys rotate(KeySecret.Stored stored)
            throws GeneralSecurityException, RetryException, InterruptedException {
        Instant now = clock.instant();
        if (stored.resourceVersion().isPresent()) {
            restoreAt = OptionalLong.empty();
        }
        return switch (RotationStep.decide(stored.data(), stored.created(), inUse, host, lifetimes, now)) {
            case RotationStep.Keep keep -> keep.keys();
            case RotationStep.Restore restore -> restore(stored, restore);
            // No valid certificate is in use, so the Secret can be written first. If two replicas start together, only
            // the winner's CA then reaches the bundles.
            case RotationStep.IssueAll begin -> write(stored, issuer().issueAll(now), begin.problem());
            case RotationStep.RenewServing renew ->
                write(stored, issuer().issueServing(renew.old().ca(), now), renew.reason());
            case RotationStep.RenewAll renew -> renewAll(stored, renew, now);
        };
    }

    private WebhookKeys restore(KeySecret.Stored stored, RotationStep.Restore step) {
        if (stored.resourceVersion().isEmpty() && restoreAt.isEmpty()) {
            restoreAt = OptionalLong.of(System.nanoTime() + RESTORE_DELAY.toNanos());
        }
        return untilRestore().filter(Duration::isPositive).isPresent()
                ? step.keys()
                : write(stored, step.keys(), step.problem());
    }

    private Optional<Duration> untilRestore() {
        return restoreAt.isEmpty()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(restoreAt.getAsLong() - System.nanoTime()));
    }

    /** Adds the new CA to the bundles before any replica can find it in the Secret. */
    private WebhookKeys renewAll(KeySecret.Stored stored, RotationStep.RenewAll step, Instant now)
            throws GeneralSecurityException, RetryException, InterruptedException {
        WebhookKeys next = issuer().issueAll(now);
        // The CA counts as rejected only until it is in the Secret, where other replicas may adopt it.
        rejected.add(next.ca().certificate());
        trust(List.of(next, step.old()));
        write(stored, next, step.reason());
        return next;
    }

    private WebhookKeys write(KeySecret.Stored stored, WebhookKeys keys, String why) {
        secret.write(stored, keys);
        restoreAt = OptionalLong.empty();
        LOG.atInfo()
                .addKeyValue("event", LogEvent.WEBHOOK_SECRET_WRITTEN)
                .addKeyValue("secret", secret.toString())
                .addKeyValue("why", why)
                .addKeyValue(
                        "expires",
                        WebhookKeys.expiry(keys.serving().certificate()).toString())
                .addKeyValue(
                        "authorityExpires",
                        WebhookKeys.expiry(keys.ca().certificate()).toString())
                .log("wrote the webhook certificate Secret");
        return keys;
    }

    private CertificateIssuer issuer() {
        return new CertificateIssuer(host, lifetimes);
    }

    /** Switches to these keys as soon as the API server trusts them. */
    private void use(WebhookKeys keys)
            throws GeneralSecurityException, RetryException, IOException, InterruptedException {
        rejected.remove(keys.ca().certificate());
        Optional<WebhookKeys> before = inUse;
        if (before.isEmpty()) {
            inUse = Optional.of(keys);
        }
        trust(before.isPresent() ? List.of(keys, before.get()) : List.of(keys));
        boolean changed = before.filter(keys::sameAs).isEmpty();
        if (changed) {
            inUse = Optional.of(keys);
        }
        if (changed || !isReady) {
            PortProbe.check(port, keys.ca(), host.name());
        }
    }

    /** Adds these CAs to the bundles. During a CA change, waits until every API server has seen the update. */
    private void trust(List<WebhookKeys> keys) throws RetryException, InterruptedException {
        List<X509Certificate> cas =
                keys.stream().map(one -> one.ca().certificate()).distinct().toList();
        CaBundle wanted = new CaBundle(cas, rejected);
        while (injectBundle(wanted) && cas.size() > 1) {
            Thread.sleep(lifetimes.propagation());
        }
    }

    /** Returns whether anything was written. */
    private boolean injectBundle(CaBundle wanted) throws RetryException {
        boolean written = validatingInjector.ensure(wanted, clock.instant());
        return conversionInjector.ensure(wanted, clock.instant()) || written;
    }

    private Duration untilNextCheck() {
        Duration untilDue = untilRestore()
                .or(() -> inUse.map(keys -> Duration.between(clock.instant(), RotationStep.due(keys, lifetimes))))
                .orElse(Duration.ZERO);
        if (untilDue.isNegative()) {
            return Duration.ZERO;
        }
        Duration interval = conversionInjector.isDenied() ? WatchPermissions.RECHECK_INTERVAL : lifetimes.recheck();
        return untilDue.compareTo(interval) < 0 ? untilDue : interval;
    }
}
