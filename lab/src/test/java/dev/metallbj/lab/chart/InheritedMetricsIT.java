package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static dev.metallbj.lab.chart.MetalLbFixture.requireToken;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that metrics keep requiring a token after a migration from a MetalLB that required one. */
@Tag("chart")
class InheritedMetricsIT {
    private static final String SECURE = "metricshttps:9120 with a token";
    private static final String PLAIN = "monitoring:7472";
    private static final String NEXT_STEP = "Next, create an IP address pool";

    @TempDir
    static Path directory = Path.of("");

    @AutoClose
    private static ChartCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new ChartCluster(directory);
    }

    @AfterEach
    void remove() {
        cluster.reset();
    }

    @Test
    void upgradesRequireATokenUntilItIsTurnedOff() throws IOException {
        upgradeAndTurnOff(3);
    }

    @Test
    @Tag("slow")
    void upgradesWithHelm4RequireATokenUntilItIsTurnedOff() throws IOException {
        upgradeAndTurnOff(4);
    }

    private static void installMetalLb(int helm) throws IOException {
        String metalLb = MetalLbFixture.chart(directory, "0.16.2", List.of());
        requireToken(Path.of(metalLb, "templates/release.yaml"));
        cluster.helm(helm).run("install", "metallb", metalLb, "-n", SYSTEM);
    }

    private static void upgradeAndTurnOff(int helm) throws IOException {
        installMetalLb(helm);

        assertMetrics(SECURE, upgrade(helm, "{}"));
        String later = upgrade(helm, "{}");
        assertMetrics(SECURE, later);
        assertTrue(later.contains("until you set prometheus.secureMetrics=false"), later);
        assertFalse(later.contains(NEXT_STEP), later);
        assertTrue(
                cluster.kubectl("get", "clusterrole/metallb:speaker", "-o=yaml").contains("tokenreviews"));
        assertEquals(DocumentedCommands.block("keep token"), suggestedValues(later));
        String ownPort = upgrade(helm, "prometheus: {metricsPort: 9200}", "--dry-run=server");
        assertMetrics("metricshttps:9200 with a token", ownPort);
        assertEquals("prometheus: {secureMetrics: true, metricsPort: 9200}", suggestedValues(ownPort));

        assertMetrics(PLAIN, upgrade(helm, "prometheus: {secureMetrics: false}"));
        assertMetrics(PLAIN, upgrade(helm, "{}", "--dry-run=server"));
    }

    @Test
    void theGuidesValuesKeepTheTokenInAReinstallation(@TempDir Path clone) throws IOException {
        installMetalLb(3);
        DocumentedCommands commands = new DocumentedCommands(cluster, clone);
        commands.run("save values", 3);
        commands.run("add image", 3);
        commands.save("keep token", "values.yaml");
        assertEquals("", suggestedValues(commands.run("chart", 3)));

        assertEquals("", suggestedValues(commands.run("export values", 3)));
        assertReinstallationRequiresAToken(commands);
    }

    @Test
    @Tag("slow")
    void theNotesCompleteExportedValuesThatLackTheToken(@TempDir Path clone) throws IOException {
        installMetalLb(3);
        DocumentedCommands commands = new DocumentedCommands(cluster, clone);
        commands.run("chart", 3);

        String missing = suggestedValues(commands.run("export values", 3));
        Files.writeString(clone.resolve("values.yaml"), missing, StandardOpenOption.APPEND);
        assertReinstallationRequiresAToken(commands);
    }

    private static void assertReinstallationRequiresAToken(DocumentedCommands commands) {
        commands.run("uninstall", 3);
        commands.run("install", 3);
        assertMetrics(SECURE, RenderedObjects.of(cluster.helm().run("get", "manifest", "metallb", "-n", SYSTEM)));
    }

    /** Returns the values that the notes ask the user to add, or an empty string. */
    private static String suggestedValues(String notes) {
        Matcher values = Pattern.compile("Add them to your values:\n +(.*)").matcher(notes);
        return values.find() ? values.group(1) : "";
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReleaseThatReplacesManifestsServesMetricsAsTheyDid(boolean token) throws IOException {
        String manifests = MetalLbFixture.manifests(directory);
        if (token) {
            requireToken(Path.of(manifests));
        }
        cluster.kubectl("apply", "-f", manifests);
        cluster.kubectl("delete", "validatingwebhookconfigurations", "--all");
        UserObjects.create(cluster);

        String output = upgrade(3, "{}", "--install", "--take-ownership", "--dry-run=server");
        assertMetrics(token ? SECURE : PLAIN, output);
        assertFalse(output.contains(NEXT_STEP), output);
    }

    @Test
    void theGuidesOverlayKeepsTheTokenAndCanBeReverted(@TempDir Path clone) throws IOException {
        String manifests = MetalLbFixture.manifests(directory);
        requireToken(Path.of(manifests));
        cluster.kubectl("apply", "-f", manifests);
        MetalLbFixture.runControllerOnce(cluster);
        DocumentedCommands commands = new DocumentedCommands(cluster, clone);
        Files.createDirectory(clone.resolve("overlay"));
        commands.save("replace base", "overlay/kustomization.yaml");
        commands.run("apply new base", 3);
        commands.run("remove roles", 3);

        for (String workload : List.of("deployment/controller", "daemonset/speaker")) {
            assertEquals(SECURE, metrics(liveContainer(workload)));
            String account = "--as=system:serviceaccount:" + SYSTEM + ":" + workload.split("/")[1];
            for (String review : List.of("tokenreviews", "subjectaccessreviews")) {
                assertEquals(
                        "yes",
                        cluster.kubectl("auth", "can-i", "create", review, "-A", account)
                                .strip());
            }
        }

        cluster.kubectl("apply", "-f", manifests);
        commands.run("remove our roles", 3);
        assertEquals("metricshttps:9120", metrics(liveContainer("daemonset/speaker")));
    }

    private static JsonNode liveContainer(String workload) {
        return Serialization.unmarshal(cluster.kubectl("get", workload, "-n", SYSTEM, "-o=json"), JsonNode.class)
                .at("/spec/template/spec/containers/0");
    }

    @Test
    void theValuesOfTheGuideForArgoCdRequireAToken() {
        assertMetrics(
                SECURE,
                Charts.render(Helm.withoutCluster(directory), directory, DocumentedCommands.block("keep token")));
    }

    @Test
    void aNewInstallationInheritsNothing() {
        String output = upgrade(3, "{}", "--install", "--dry-run=server");
        assertMetrics(PLAIN, output);
        assertTrue(output.contains(NEXT_STEP), output);
    }

    /** Returns Helm's output, which includes the manifest and the notes. */
    private static String upgrade(int helm, String values, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "upgrade",
                "metallb",
                Charts.CHART,
                "-n",
                SYSTEM,
                "--reset-values",
                "-f",
                Charts.file(directory, values)));
        command.addAll(List.of(arguments));
        String output = cluster.helm(helm).run(command.toArray(String[]::new));
        return output.contains("\nMANIFEST:\n")
                ? output
                : "\nMANIFEST:\n" + cluster.helm(helm).run("get", "manifest", "metallb", "-n", SYSTEM)
                        + output.substring(output.indexOf("\nNOTES:\n"));
    }

    private static void assertMetrics(String expected, String output) {
        assertMetrics(expected, RenderedObjects.of(output.split("\n(MANIFEST|NOTES):\n")[1]));
    }

    private static void assertMetrics(String expected, RenderedObjects rendered) {
        for (String workload : List.of("Deployment/metallb-controller", "DaemonSet/metallb-speaker")) {
            assertEquals(expected, metrics(rendered.container(workload)));
        }
    }

    private static String metrics(JsonNode container) {
        boolean token = container.path("args").toString().contains("--metrics-secure");
        return container.at("/ports/0/name").asText() + ":" + container.at("/ports/0/containerPort")
                + (token ? " with a token" : "");
    }
}
