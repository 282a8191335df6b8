package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.manual.ExampleRunner;
import dev.metallbj.lab.manual.PoolProcedure;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows "Move Services to a new range" with kubectl and the webhook, for each kind of Service. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RangeMoveIT {
    private static final String NAMESPACE = "default";
    private static final String OLD_RANGE = "198.51.100.16/28";
    private static final String NEW_RANGE = "198.51.100.32/28";
    private static final String IPV6_RANGE = "2001:db8::10/124";
    private static final String OLD_IP = "198.51.100.16";
    private static final String NEW_IP = "198.51.100.32";
    private static final String ASSIGNED = "metallb.io/Assigned";

    /** The commands of the procedure. */
    private record Steps(
            String addRange, String createCopy, String requestIps, String deleteCopy, String removeRange) {}

    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.startDedicated();

    private final ExampleRunner runner = new ExampleRunner(cluster.server());
    private Steps steps;

    @BeforeAll
    void start() throws IOException {
        List<String> all = PoolProcedure.read("docs/guides/requesting-ips.md", "Move Services to a new range")
                .steps();
        assertEquals(5, all.size());
        steps = new Steps(all.get(0), all.get(1), all.get(2), all.get(3), all.get(4));
        for (String node : List.of("a", "b", "c")) {
            SpeakerNodes.createNode(cluster, node);
            SpeakerNodes.createSpeakerPod(cluster, node, "0.2.0");
        }
        cluster.runControllerWithWebhookAndValues();
    }

    @BeforeEach
    void createPool() {
        cluster.applyPool("first", OLD_RANGE, IPV6_RANGE);
        SpeakerNodes.advertiseAll(cluster);
        cluster.awaitPool("first", 32);
    }

    @AfterEach
    void clear() {
        cluster.applyValues(Map.of());
        runner.clear();
        cluster.awaitNoPool("first");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                 | ''
            metallb.io/address-pool: first                     | ''
            metallb.universe.tf/address-pool: first            | ''
            metallb.io/loadBalancerIPs: 198.51.100.16          | ''
            metallb.universe.tf/loadBalancerIPs: 198.51.100.16 | ''
            ''                                                 | loadBalancerIP: 198.51.100.16
            ''                                                 | loadBalancerSourceRanges: [192.0.2.0/24], sessionAffinity: ClientIP
            ''                                                 | allocateLoadBalancerNodePorts: false
            ''                                                 | externalTrafficPolicy: Local, healthCheckNodePort: 30999
            """)
    void aServiceGetsTheCopysIpAndHomeNode(String annotations, String spec) {
        create("web", 80, annotations, spec);
        ServiceSpec before = spec("web");
        addRange();
        createCopy("web");
        assertEquals(withoutAllocations("web"), withoutAllocations("web-new"));
        moveHome("web-new", "c");

        switchOver("web");
        assertEquals("c", home("web"));
        assertFalse(cluster.annotations(NAMESPACE, "web").containsKey("metallb.universe.tf/loadBalancerIPs"));
        assertEquals(before.edit().withLoadBalancerIP(null).build(), spec("web"));
        removeRange();
    }

    @Test
    void aServiceMovesWithoutAHomeNodeAsInBgpMode() {
        runner.run("kubectl -n metallb-system delete l2advertisement all");
        cluster.applyPool("first", OLD_RANGE);
        cluster.awaitPool("first", 16);
        create("web", 80, "", "");
        runner.run(steps.addRange());
        createCopy("web");
        assertEquals("", home("web-new"));
        switchOver("web");
    }

    @ParameterizedTest
    @CsvSource({"RequireDualStack", "PreferDualStack"})
    void aDualStackServiceGetsBothIps(String policy) {
        createDualStackCopy(policy);
        runner.run(steps.requestIps());
        deleteCopy("web");
        cluster.awaitIps(NAMESPACE, "web", NEW_IP, "2001:db8::1f");
        removeRange();
    }

    @Test
    void aDualStackServiceKeepsItsIpv6AddressOnItsNode() {
        createDualStackCopy("RequireDualStack");
        runner.run(requestIps(NEW_IP + ",2001:db8::10"));
        cluster.awaitIps(NAMESPACE, "web", OLD_IP, "2001:db8::10");
        deleteCopy("web");
        cluster.awaitIps(NAMESPACE, "web", NEW_IP, "2001:db8::10");
        assertEquals("c", home("web"));
        removeRange();
    }

    @Test
    void aServiceThatOnlyPrefersASecondIpIsUnharmedUntilItIsSingleStack() {
        cluster.applyPool("first", OLD_RANGE);
        cluster.awaitPool("first", 16);
        create("web", 80, "", "ipFamilyPolicy: PreferDualStack");
        runner.run(steps.addRange());
        runner.run(steps.createCopy());
        awaitMessage("web-new", "needs one address of each");
        assertFails(steps.requestIps(), "the copy has no IP");
        assertEquals(List.of(OLD_IP), cluster.ips(NAMESPACE, "web"));

        cluster.delete(NAMESPACE, "web-new");
        runner.run("kubectl patch service web -p '{\"spec\": {\"ipFamilyPolicy\": \"SingleStack\"}}'");
        createCopy("web");
        switchOver("web");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            metallb.io/allow-shared-ip: key                                          | ''
            metallb.universe.tf/allow-shared-ip: key                                 | ''
            metallb.io/allow-shared-ip: key, metallb.io/allow-mixed-backends: "true" | externalTrafficPolicy: Local
            """)
    void servicesThatShareAnIpShareTheNewOne(String annotations, String spec) {
        create("web", 80, annotations, spec);
        create("mail", 25, annotations, "loadBalancerIP: " + OLD_IP + ", " + spec);
        addRange();
        createCopy("web");
        createCopy("mail");
        String home = home("web-new");

        switchOver("web");
        assertEquals(List.of(OLD_IP), cluster.ips(NAMESPACE, "mail"));
        assertFails(steps.removeRange(), "default/mail");
        switchOver("mail");
        assertEquals(List.of(home, home), List.of(home("web"), home("mail")));
        removeRange();
    }

    @Test
    void theCopyGetsItsIpFromARestrictedPoolOnceItHasTheLabel() {
        runner.run("""
                kubectl -n metallb-system patch ipaddresspool first --type=merge -p \
                '{"spec": {"serviceAllocation": {"serviceSelectors": [{"matchLabels": {"tier": "public"}}]}}}'""");
        apply("web", 80, "", "");
        runner.run("kubectl label service web tier=public");
        cluster.awaitIps(NAMESPACE, "web", OLD_IP);
        addRange();
        runner.run(steps.createCopy());
        runner.run("kubectl label service web-new tier=public");
        cluster.awaitIps(NAMESPACE, "web-new", NEW_IP);
        switchOver("web");
    }

    @Test
    void aPoolFromChartValuesMovesThroughTheValues() {
        create("web", 80, "", "");
        cluster.applyValues(Map.of("first", OLD_RANGE + "," + IPV6_RANGE));
        await(
                "the values manage the pool",
                () -> runner.run("kubectl -n metallb-system get ipaddresspools -l metallb.io/from-values -o name")
                        .contains("first"));
        cluster.applyValues(Map.of("first", NEW_RANGE + "," + OLD_RANGE));
        createCopy("web");
        switchOver("web");
        cluster.applyValues(Map.of("first", NEW_RANGE));
        cluster.awaitPool("first", 16);
        assertEquals(List.of(NEW_IP), cluster.ips(NAMESPACE, "web"));
    }

    @Test
    void bothServicesKeepTheirIpsIfTheOriginalCannotGetItsIps() {
        createDualStackCopy("RequireDualStack");
        assertFails(steps.deleteCopy(), "exited with 1");

        runner.run(requestIps(NEW_IP));
        awaitMessage("web", "does not match the ipFamily");
        assertEquals(List.of(OLD_IP, "2001:db8::10"), cluster.ips(NAMESPACE, "web"));
        assertFails(steps.deleteCopy(), "exited with 1");

        runner.run("kubectl annotate service web metallb.universe.tf/address-pool=other");
        runner.run(steps.requestIps());
        awaitMessage("web", "not compatible with requested address pool");
        assertFails(steps.deleteCopy(), "exited with 1");
        assertEquals(List.of(NEW_IP, "2001:db8::1f"), cluster.ips(NAMESPACE, "web-new"));

        runner.run("kubectl annotate service web metallb.universe.tf/address-pool-");
        deleteCopy("web");
        cluster.awaitIps(NAMESPACE, "web", NEW_IP, "2001:db8::1f");
    }

    private void create(String name, int port, String annotations, String spec) {
        apply(name, port, annotations, spec);
        cluster.awaitIps(NAMESPACE, name, OLD_IP);
    }

    private void apply(String name, int port, String annotations, String spec) {
        runner.run("""
                kubectl apply -f - <<EOT
                apiVersion: v1
                kind: Service
                metadata: {name: %1$s, annotations: {%3$s}}
                spec: {type: LoadBalancer, selector: {app: %1$s}, ports: [{port: %2$d, targetPort: main}], %4$s}
                EOT""".formatted(name, port, annotations, spec));
    }

    private void addRange() {
        runner.run(steps.addRange());
        cluster.awaitPool("first", 48);
    }

    private void createCopy(String name) {
        runner.run(steps.createCopy().replace("web", name));
        cluster.awaitIps(NAMESPACE, name + "-new", NEW_IP);
        assertEquals(List.of(OLD_IP), cluster.ips(NAMESPACE, name));
    }

    private void createDualStackCopy(String policy) {
        apply("web", 80, "", "ipFamilyPolicy: " + policy);
        cluster.awaitIps(NAMESPACE, "web", OLD_IP, "2001:db8::10");
        moveHome("web", "c");
        addRange();
        runner.run(steps.createCopy().replace(NEW_IP, NEW_IP + ",2001:db8::1f"));
        cluster.awaitIps(NAMESPACE, "web-new", NEW_IP, "2001:db8::1f");
    }

    /** Returns the step with another first line, as the manual describes for dual-stack Services. */
    private String requestIps(String ips) {
        return steps.requestIps().replaceFirst(".*", "ips=" + ips);
    }

    private void switchOver(String name) {
        runner.run(steps.requestIps().replace("web", name));
        deleteCopy(name);
        cluster.awaitIps(NAMESPACE, name, NEW_IP);
    }

    private void deleteCopy(String name) {
        awaitMessage(name, name + "-new");
        assertTrue(cluster.ips(NAMESPACE, name + "-new").contains(NEW_IP));
        runner.run(steps.deleteCopy().replace("web", name));
    }

    private void removeRange() {
        List<String> ips = cluster.ips(NAMESPACE, "web");
        runner.run(steps.removeRange());
        cluster.awaitPool("first", 32);
        assertEquals(
                NEW_RANGE + " " + IPV6_RANGE,
                runner.run("kubectl -n " + SYSTEM + " get ipaddresspool first -o jsonpath='{.spec.addresses[*]}'"));
        assertEquals(ips, cluster.ips(NAMESPACE, "web"));
    }

    private void moveHome(String name, String node) {
        runner.run("kubectl annotate service " + name + " --overwrite metallb.io/home=" + node);
        await(name + " is at home on " + node, () -> home(name).equals(node));
    }

    private String home(String name) {
        return cluster.conditionMessage(NAMESPACE, name, "metallb.io/Home").replaceFirst("@.*", "");
    }

    private ServiceSpec spec(String name) {
        return cluster.get(NAMESPACE, name).getSpec();
    }

    /** Returns the Service's spec without the values that only one Service can have. */
    private ServiceSpec withoutAllocations(String name) {
        ServiceSpec spec = spec(name)
                .edit()
                .withClusterIP(null)
                .withClusterIPs(List.of())
                .withLoadBalancerIP(null)
                .withHealthCheckNodePort(null)
                .build();
        spec.getPorts().forEach(port -> port.setNodePort(null));
        return spec;
    }

    private void awaitMessage(String name, String part) {
        await(
                name + " reports \"" + part + "\"",
                () -> cluster.conditionMessage(NAMESPACE, name, ASSIGNED).contains(part));
    }

    /** The failure's message starts with the command, which must not count as its output. */
    private void assertFails(String command, String expected) {
        String message = String.valueOf(assertThrows(IllegalStateException.class, () -> runner.run(command))
                .getMessage());
        assertTrue(message.replace(command, "").contains(expected), message);
    }
}
