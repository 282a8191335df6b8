package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.ControllerCluster.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.controller.RawApiClient.Response;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests manifests with typical copying and typing mistakes, and the messages that users get for them. */
@Tag("api")
class PastedManifestsIT {

    private static ControllerCluster cluster;
    private static WebhookRegistration registration;
    private static RawApiClient requests;
    private static int number;
    private String shop = "";

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = ControllerCluster.start();
        registration = new WebhookRegistration(cluster.server());
        requests = new RawApiClient(cluster.server());
    }

    @AfterAll
    static void stopCluster() {
        requests.close();
        cluster.close();
    }

    @BeforeEach
    void createNamespace() {
        shop = cluster.createNamespace("pasted-" + ++number);
    }

    @AfterEach
    void removeAll() {
        cluster.stopController();
        registration.remove();
        cluster.client().services().inNamespace(shop).delete();
        cluster.client()
                .genericKubernetesResources("metallb.io/v1beta1", "IPAddressPool")
                .inNamespace(SYSTEM)
                .delete();
    }

    private static void start() {
        Controller controller = cluster.startController("--webhook-mode=enabled", "--webhook-port=0");
        registration.create(controller.webhookPort());
        ControllerCluster.awaitLeading(controller);
        registration.awaitValidation();
    }

    @Test
    void copiedWhitespaceIsIgnored() throws Exception {
        start();
        Response pasted = pool("pasted", "\"192.0.2.8\\u00a0-\\u00a0192.0.2.15\", \"192.0.2.64/30 \"");
        assertTrue(pasted.accepted(), pasted::toString);
        assertEquals(List.of(), pasted.warnings());

        cluster.create(shop, "annotation", annotated("loadBalancerIPs", "\u202f192.0.2.65\u00a0"));
        cluster.create(shop, "field", spec(s -> s.withLoadBalancerIP("192.0.2.12\u00a0")));
        cluster.create(shop, "pool", annotated("address-pool", "pasted\n"));

        cluster.awaitIps(shop, "annotation", "192.0.2.65");
        cluster.awaitIps(shop, "field", "192.0.2.12");
        cluster.awaitIps(shop, "pool", "192.0.2.8");
    }

    @Test
    void lookalikeMistakesAreReported() throws Exception {
        start();
        Response dash = pool("dash", "\"192.0.2.40\u2013192.0.2.49\"");
        assertFalse(dash.accepted(), dash::toString);
        assertTrue(
                dash.body()
                        .contains(
                                "has U+2013 (EN DASH) after \\\"192.0.2.40\\\", instead of \\\"-\\\"; use 192.0.2.40-192.0.2.49"),
                dash::toString);
        Response two = pool("two", "\"192.0.2.80/29, 192.0.2.96/29\"");
        assertFalse(two.accepted(), two::toString);
        assertTrue(
                two.body().contains("contains 2 entries; make each a separate list item: 192.0.2.80/29, 192.0.2.96/29"),
                two::toString);

        Response host = pool("host", "192.0.2.21/28");
        assertTrue(host.accepted(), host::toString);
        assertEquals(1, host.warnings().size(), host::toString);
        assertTrue(
                host.warnings()
                        .getFirst()
                        .contains(
                                "covers all addresses from 192.0.2.16 to 192.0.2.31; for only 192.0.2.21 use 192.0.2.21/32"),
                host::toString);

        cluster.create(shop, "misspelt", annotated("load-balancer-ips", "192.0.2.25"));
        cluster.awaitIps(shop, "misspelt", "192.0.2.16");
        cluster.awaitEvent(
                shop,
                "misspelt",
                "Warning UnknownAnnotation: The annotation metallb.io/load-balancer-ips is unknown and has no effect; did"
                        + " you mean metallb.io/loadBalancerIPs? x1");
    }

    @Test
    void theLegacyConfigMapIsReportedWhileThereIsNoPool() {
        cluster.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(SYSTEM)
                        .withName("config")
                        .endMetadata()
                        .withData(Map.of(
                                "config",
                                "address-pools:\n- name: home\n  protocol: layer2\n  addresses: [192.0.2.128/28]\n"))
                        .build())
                .create();
        cluster.create(shop, "early");
        start();
        String named = "The ConfigMap " + SYSTEM + "/config uses the configuration format of MetalLB before 0.13";
        cluster.awaitEvent(shop, "early", "Warning AllocationFailed", "there is no IPAddressPool", named);
        cluster.create(shop, "late");
        cluster.awaitEvent(shop, "late", "Warning AllocationFailed", named);
        await("the condition mentions the ConfigMap", () -> condition("late").contains(named));
        assertEquals(
                1,
                cluster.events(shop, "early").size(),
                () -> cluster.events(shop, "early").toString());

        cluster.client().configMaps().inNamespace(SYSTEM).withName("config").delete();
        await(
                "the condition no longer mentions the ConfigMap",
                () -> !condition("late").contains(named));
        cluster.applyPool("home", "192.0.2.128/28");
        cluster.awaitIps(shop, "early", "192.0.2.128");
    }

    @Test
    void preferDualStackChoosesThePoolWithBothFamilies() throws Exception {
        start();
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: legacy}
                spec: {addresses: [192.0.2.200/30], serviceAllocation: {priority: 1}}
                ---
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: modern}
                spec: {addresses: [192.0.2.204/30, "2001:db8::cc/126"], serviceAllocation: {priority: 2}}
                """, SYSTEM, Map.of());

        cluster.awaitPool("modern", 8);
        cluster.create(shop, "two", spec(s -> s.withIpFamilyPolicy("PreferDualStack")));
        cluster.create(shop, "one");

        cluster.awaitIps(shop, "two", "192.0.2.204", "2001:db8::cc");
        cluster.awaitIps(shop, "one", "192.0.2.200");
    }

    private String condition(String name) {
        return cluster.get(shop, name).getStatus().getConditions().toString();
    }

    private static Response pool(String name, String addresses) throws Exception {
        return requests.create(
                SYSTEM, "IPAddressPool", "metadata: {name: %s}\nspec: {addresses: [%s]}\n".formatted(name, addresses));
    }
}
