package dev.metallbj.controller.webhook;

import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The webhooks: one handler for each path that a ValidatingWebhookConfiguration names, ours or one that MetalLB left. Any thread, any replica. */
public final class Admission {

    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    private static final String PREFIX = "/validate-metallb-io-";

    private final Map<String, HttpHandler> handlers = new HashMap<>();

    /**
     * Wires the parts; no request is made before the first review.
     *
     * @param operatorNamespace whose pools and advertisements count
     * @param lbClass the value of {@code --lb-class}
     * @param services all Services as last seen, for warnings: none before they are read. Called on the port's threads, for changes and deletions of
     *     pools, and read at once.
     * @param nodes the addresses of nodes, each with the name of one, for warnings. Called on the port's threads
     */
    public Admission(
            KubernetesClient client,
            String operatorNamespace,
            String lbClass,
            Supplier<? extends Collection<Service>> services,
            Supplier<Map<IpAddress, String>> nodes) {
        this(new ApiStoredObjects(client, operatorNamespace), operatorNamespace, lbClass, services, nodes);
    }

    Admission(
            StoredObjects stored,
            String operatorNamespace,
            String lbClass,
            Supplier<? extends Collection<Service>> services,
            Supplier<Map<IpAddress, String>> nodes) {
        put(
                "v1beta1-ipaddresspool",
                ReviewedKind.POOL,
                new PoolValidator(operatorNamespace, lbClass, stored, services, nodes));
        put(
                "v1beta1-l2advertisement",
                ReviewedKind.ADVERTISEMENT,
                new AdvertisementValidator(operatorNamespace, stored));
        putBgp("BGPAdvertisement", stored, operatorNamespace, "v1beta1");
        putBgp("Community", stored, operatorNamespace, "v1beta1");
        putBgp("BFDProfile", stored, operatorNamespace, "v1beta1");
        putBgp("BGPPeer", stored, operatorNamespace, "v1beta1", "v1beta2");
    }

    /** By path. */
    public Map<String, HttpHandler> handlers() {
        return Map.copyOf(handlers);
    }

    /** The decider is made for each request, so that no class of BGP is loaded where nobody uses it. */
    private void putBgp(String kind, StoredObjects stored, String namespace, String... versions) {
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

    private static <S> byte[] review(ReviewedKind<S> kind, Validator<S> validator, InputStream body)
            throws IOException, BadRequestException, UnavailableException {
        AdmissionRequest<S> request = kind.check(ReviewBody.read(body, kind.type(), "an AdmissionReview"));
        Decision decision = validator.validate(request);
        if (decision instanceof Decision.Denied(String message)) {
            LOG.atInfo().addKeyValue("event", "admissionRefused").log(message);
        }
        return ReviewResponse.of(request.uid(), decision);
    }
}
