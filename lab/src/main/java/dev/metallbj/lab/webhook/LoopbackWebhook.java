package dev.metallbj.lab.webhook;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Registers the controller's webhook in a lab. The API server calls it on their shared loopback interface, through an
 * ExternalName Service.
 */
public final class LoopbackWebhook {
    private static final int PORT = 9443;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The API server reads its webhook configurations through a watch. */
    private static final Duration UNREGISTER_DELAY = Duration.ofSeconds(2);

    private static final String MANIFEST = """
            apiVersion: v1
            kind: Service
            metadata: {name: metallb-webhook-service}
            spec: {type: ExternalName, externalName: 127.0.0.1}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: metallb-webhook-configuration}
            webhooks:
            - name: ipaddresspoolvalidationwebhook.metallb.io
              admissionReviewVersions: [v1]
              clientConfig:
                service: {name: metallb-webhook-service, namespace: OPERATOR, path: /validate-metallb-io-v1beta1-ipaddresspool, port: PORT}
              failurePolicy: Fail
              rules:
              - {apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [CREATE, UPDATE], resources: [ipaddresspools], scope: Namespaced}
              sideEffects: None
            - name: l2advertisementvalidationwebhook.metallb.io
              admissionReviewVersions: [v1]
              clientConfig:
                service: {name: metallb-webhook-service, namespace: OPERATOR, path: /validate-metallb-io-v1beta1-l2advertisement, port: PORT}
              failurePolicy: Fail
              rules:
              - {apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [CREATE, UPDATE], resources: [l2advertisements], scope: Namespaced}
              sideEffects: None
            """;

    /** The flags that make the controller serve the webhook, for {@link Lab#startController(String...)}. */
    public static final List<String> FLAGS = List.of("--webhook-mode=enabled", "--webhook-port=" + PORT);

    private LoopbackWebhook() {}

    /**
     * Registers the webhook and runs a controller once to create its certificate, as the first start in a cluster does.
     * Afterwards, pools and advertisements can be written only while a controller runs with {@link #FLAGS}.
     */
    public static void withCertificate(Lab lab) {
        lab.apiServer()
                .manifests()
                .applyText(
                        MANIFEST, lab.namespace(), Map.of("OPERATOR", lab.namespace(), "PORT", Integer.toString(PORT)));
        ComponentProcess controller = lab.startController(FLAGS, Map.of(), Optional.empty());
        controller.awaitReady(TIMEOUT);
        controller.stop();
    }

    /** Runs the writes while no webhook is registered, and then registers it as {@link #withCertificate(Lab)} does. */
    public static void afterUnvalidated(Lab lab, Runnable writes) {
        lab.kubernetes()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .delete();
        Await.pause(UNREGISTER_DELAY);
        writes.run();
        withCertificate(lab);
    }
}
