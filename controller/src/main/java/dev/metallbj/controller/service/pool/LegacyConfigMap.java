package dev.metallbj.controller.service.pool;

import dev.metallbj.controller.service.watch.LegacyConfigLookup;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the ConfigMap {@code config}, which MetalLB used before version 0.13, so that users who have it and no pool
 * get a hint. It is read only while there are no pools, with one request in the background. If RBAC forbids that,
 * only the hint is lost.
 *
 * <p>All methods are called on the reconciler thread.
 */
public final class LegacyConfigMap implements LegacyConfigLookup.Source {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyConfigMap.class);

    private static final String NAME = "config";

    /** The section that pools have replaced. A ConfigMap without it belongs to another application. */
    private static final String POOLS = "address-pools";

    /** A generic resource avoids loading the typed ConfigMap classes, which have no other use here. */
    private static final ResourceDefinitionContext CONFIG_MAPS = new ResourceDefinitionContext.Builder()
            .withVersion("v1")
            .withKind("ConfigMap")
            .withPlural("configmaps")
            .withNamespaced(true)
            .build();

    private enum CheckResult {
        FOUND,
        ABSENT,
        /** The request failed, or RBAC forbids it. */
        FAILED
    }

    private final KubernetesClient client;
    private final String namespace;
    private final Executor reconciler;
    private final Executor background;
    private CheckResult last = CheckResult.FAILED;

    /**
     * Makes no request yet.
     *
     * @param namespace the controller's namespace
     * @param reconciler the reconciler thread
     * @param background runs the request
     */
    public LegacyConfigMap(KubernetesClient client, String namespace, Executor reconciler, Executor background) {
        this.background = background;
        this.client = client;
        this.namespace = namespace;
        this.reconciler = reconciler;
    }

    /** After a failed request, {@code then} receives the previous result. */
    @Override
    public void check(Consumer<Optional<String>> then) {
        background.execute(() -> {
            CheckResult result = fetch();
            reconciler.execute(() -> {
                recordResult(result);
                then.accept(last == CheckResult.FOUND ? Optional.of(namespace + "/" + NAME) : Optional.empty());
            });
        });
    }

    private void recordResult(CheckResult result) {
        if (result == CheckResult.FOUND && last != CheckResult.FOUND) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.CONFIG_WARNING)
                    .log("there is no IPAddressPool, and the ConfigMap "
                            + namespace
                            + "/"
                            + NAME
                            + " uses the configuration format of MetalLB before 0.13, which is not"
                            + " supported: create an IPAddressPool for each of its address-pools, and an"
                            + " L2Advertisement or BGPAdvertisement to announce them");
        }
        if (result != CheckResult.FAILED) {
            last = result;
        }
    }

    private CheckResult fetch() {
        try {
            GenericKubernetesResource map = client.genericKubernetesResources(CONFIG_MAPS)
                    .inNamespace(namespace)
                    .withName(NAME)
                    .get();
            boolean isLegacy = map != null && map.get("data", NAME) instanceof String text && text.contains(POOLS);
            return isLegacy ? CheckResult.FOUND : CheckResult.ABSENT;
        } catch (KubernetesClientException | IllegalStateException e) { // The latter if the client has been closed.
            return CheckResult.FAILED;
        }
    }
}
