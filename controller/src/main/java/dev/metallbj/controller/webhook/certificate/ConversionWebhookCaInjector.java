package dev.metallbj.controller.webhook.certificate;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.metallbj.controller.webhook.certificate.WebhookConfiguration.ClientConfig;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the {@code caBundle} of the BGPPeer CRD's conversion webhook, if that webhook points to the controller's
 * Service. Runs on the thread of {@link CertificateReconciler}.
 */
final class ConversionWebhookCaInjector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ConversionWebhookCaInjector.class);

    static final String CRD_NAME = "bgppeers.metallb.io";

    private final KubernetesClient client;
    private final ServiceHost host;
    private final Informers watch;
    private boolean watched;
    private boolean denied;

    /** Calls {@code changed} whenever the CRD changes. */
    ConversionWebhookCaInjector(KubernetesClient client, ServiceHost host, Runnable changed) {
        this.client = client;
        this.host = host;
        this.watch = new Informers(client);
        watch.add(Selection.one("", CRD_NAME, CrdConversion.class), change -> changed.run());
    }

    /**
     * Updates the bundle if it differs from the desired one. If RBAC denies this, as a user's own role may, one
     * warning is logged and only the conversion is affected.
     *
     * @return whether anything was written
     * @throws KubernetesClientException with code 409 after a concurrent change
     */
    boolean ensure(CaBundle wanted, Instant now) {
        try {
            boolean written = write(wanted, now);
            denied = false;
            if (!watched) {
                // The watch starts only now, because it would log errors forever without the permission.
                watched = true;
                watch.start();
            }
            return written;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            if (!denied) {
                denied = true;
                LOG.atWarn()
                        .addKeyValue("event", LogEvent.WAITING)
                        .addKeyValue("cause", String.valueOf(e.getMessage()))
                        .log("BGPPeers cannot be read or written as v1beta1 (nothing else is"
                                + " affected): allow get, list, watch and patch on the"
                                + " CustomResourceDefinition "
                                + CRD_NAME
                                + " in the controller's ClusterRole");
            }
            return false;
        }
    }

    /** Returns whether RBAC denied the last attempt. No watch reports when the permission is granted. */
    boolean isDenied() {
        return denied;
    }

    private boolean write(CaBundle wanted, Instant now) {
        CrdConversion definition = definition().get();
        Optional<ClientConfig> converter = Optional.ofNullable(definition)
                .flatMap(CrdConversion::converter)
                .filter(called -> called.isOf(host));
        if (definition == null || converter.isEmpty()) {
            return false;
        }
        Optional<String> bundle = wanted.replacement(converter.get().bundle(), now);
        if (bundle.isPresent()) {
            Map<String, Object> conversion =
                    Map.of("webhook", Map.of("clientConfig", Map.of("caBundle", bundle.get())));
            patch(Map.of(
                    "metadata",
                    Map.of("resourceVersion", definition.getMetadata().getResourceVersion()),
                    "spec",
                    Map.of("conversion", conversion)));
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.CA_BUNDLE_WRITTEN)
                    .addKeyValue("definition", CRD_NAME)
                    .addKeyValue("authorities", wanted.required().size())
                    .log("updated the CA bundle of the BGPPeer conversion webhook");
        }
        releaseFieldOwnership();
        return bundle.isPresent();
    }

    /** Reads the raw CRD, because the model classes omit {@code managedFields}. */
    private void releaseFieldOwnership() {
        String definition = client.raw("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + CRD_NAME);
        if (definition == null) {
            return;
        }
        Owned owned = client.getKubernetesSerialization().unmarshal(definition, Owned.class);
        List<Map<String, Object>> managers = owned.metadata().managedFields();
        List<Map<String, Object>> appliers = ConversionOwners.onlyAppliers(managers);
        if (!appliers.equals(managers)) {
            patch(Map.of("metadata", new Owners(owned.metadata().resourceVersion(), appliers)));
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Owned(Owners metadata) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Owners(String resourceVersion, List<Map<String, Object>> managedFields) {}

    private void patch(Map<String, Object> change) {
        definition()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(change));
    }

    private Resource<CrdConversion> definition() {
        return client.resources(CrdConversion.class).withName(CRD_NAME);
    }

    @Override
    public void close() {
        watch.close();
    }
}
