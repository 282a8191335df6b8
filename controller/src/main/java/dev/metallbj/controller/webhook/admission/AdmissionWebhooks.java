package dev.metallbj.controller.webhook.admission;

import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.webhook.BadRequestException;
import dev.metallbj.controller.webhook.ReviewBody;
import dev.metallbj.controller.webhook.ReviewHandler;
import dev.metallbj.controller.webhook.TruncatedSpec;
import dev.metallbj.controller.webhook.UnavailableException;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the validating webhooks: one handler for each path in this project's or MetalLB's
 * ValidatingWebhookConfiguration. Thread-safe, and active on every replica.
 */
public final class AdmissionWebhooks {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWebhooks.class);

    private static final String PREFIX = "/validate-metallb-io-";

    private final Map<String, HttpHandler> handlers = new HashMap<>();
    private final StoredObjects stored;
    private final String namespace;
    private final Supplier<List<String>> valuesObjects;

    /**
     * Creates the handlers without sending a request. The suppliers are used for warnings and are called on the webhook
     * server's threads.
     *
     * @param operatorNamespace the controller's namespace
     * @param lbClass the value of {@code --lb-class}
     * @param services the cached Services, or none before the cache is synced
     * @param nodes maps each node address to the name of a node that has it
     * @param valuesObjects the objects that are kept in sync with the chart values, such as {@code IPAddressPool lan}
     */
    public AdmissionWebhooks(
            KubernetesClient client,
            String operatorNamespace,
            String lbClass,
            Supplier<? extends Collection<Service>> services,
            Supplier<Map<IpAddress, String>> nodes,
            Supplier<List<String>> valuesObjects) {
        this(
                new ApiStoredObjects(client, operatorNamespace),
                operatorNamespace,
                lbClass,
                services,
                nodes,
                valuesObjects);
    }

    AdmissionWebhooks(
            StoredObjects stored,
            String operatorNamespace,
            String lbClass,
            Supplier<? extends Collection<Service>> services,
            Supplier<Map<IpAddress, String>> nodes,
            Supplier<List<String>> valuesObjects) {
        this.stored = stored;
        this.namespace = operatorNamespace;
        this.valuesObjects = valuesObjects;
        put(
                "v1beta1-ipaddresspool",
                ReviewedKind.POOL,
                new PoolValidator(operatorNamespace, lbClass, stored, services, nodes));
        put(
                "v1beta1-l2advertisement",
                ReviewedKind.ADVERTISEMENT,
                new AdvertisementValidator(operatorNamespace, lbClass, stored, services));
        putBgp("BGPAdvertisement", "v1beta1");
        putBgp("Community", "v1beta1");
        putBgp("BFDProfile", "v1beta1");
        putBgp("BGPPeer", "v1beta1", "v1beta2");
    }

    /** Returns the handlers by URL path. */
    public Map<String, HttpHandler> handlers() {
        return Map.copyOf(handlers);
    }

    /** Creates the validator per request, so that BGP classes are loaded only if BGP is used. */
    private void putBgp(String kind, String... versions) {
        for (String version : versions) {
            put(
                    version + "-" + kind.toLowerCase(Locale.ROOT),
                    ReviewedKind.untyped(kind, versions),
                    request -> new BgpValidator(kind, namespace, stored).validate(request));
        }
    }

    private <S> void put(String path, ReviewedKind<S> kind, Validator<S> validator) {
        handlers.put(
                PREFIX + path,
                new ReviewHandler(PREFIX + path, kind.name() + " is validated", body -> review(kind, validator, body)));
    }

    private <S> byte[] review(ReviewedKind<S> kind, Validator<S> validator, InputStream body)
            throws IOException, BadRequestException, UnavailableException {
        AdmissionRequest<S> request = kind.check(ReviewBody.read(body, kind.type(), "an AdmissionReview"));
        // A cluster has one webhook. Another installation's controller reports errors in its objects itself.
        boolean ofAnotherInstallation =
                !request.namespace().equals(namespace) && stored.hasController(request.namespace());
        Decision decision =
                ofAnotherInstallation ? new Decision.Allowed(List.of()) : validate(kind, validator, request);
        if (decision instanceof Decision.Denied(String message)) {
            LOG.atInfo().addKeyValue("event", LogEvent.ADMISSION_REFUSED).log(message);
        } else if (decision instanceof Decision.Allowed(List<String> warnings)) {
            decision = new Decision.Allowed(Stream.concat(valuesWarning(kind, request).stream(), warnings.stream())
                    .toList());
        }
        return ReviewResponse.of(request.uid(), decision);
    }

    /** Denies a new or changed spec that is too large to read. An object that is stored with one can still be repaired. */
    private static <S> Decision validate(ReviewedKind<S> kind, Validator<S> validator, AdmissionRequest<S> request)
            throws UnavailableException {
        Optional<TruncatedSpec> truncated = request.object().flatMap(AdmissionRequest.Item::truncated);
        if (truncated.isEmpty() || request.isSpecUnchanged()) {
            return validator.validate(request);
        }
        return new Decision.Denied(kind.name() + " " + request.namespace() + "/"
                + request.object().orElseThrow().name()
                + ": spec has more than " + TruncatedSpec.MAX_TOKENS + " values; shorten "
                + truncated.get().field()
                + ". See \"Fixed limits\" in docs/reference/operations.md");
    }

    /** The controller's own writes get this warning too, and ignore it. */
    private Optional<String> valuesWarning(ReviewedKind<?> kind, AdmissionRequest<?> request) {
        return request.before()
                .filter(_ -> request.namespace().equals(namespace) && !request.isSpecUnchanged())
                .map(before -> kind.name() + " " + before.name())
                .filter(valuesObjects.get()::contains)
                .map(object -> object + " comes from the chart values, and the controller restores it from them;"
                        + " change the values instead, and upgrade the release");
    }
}
