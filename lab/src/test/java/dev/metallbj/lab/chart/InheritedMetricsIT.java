package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private static void upgradeAndTurnOff(int helm) throws IOException {
        String metalLb = MetalLbFixture.chart(directory, "0.16.2", List.of());
        requireToken(Path.of(metalLb, "templates/release.yaml"));
        cluster.helm(helm).run("install", "metallb", metalLb, "-n", SYSTEM);

        assertMetrics(SECURE, upgrade(helm, "{}"));
        String later = upgrade(helm, "{}");
        assertMetrics(SECURE, later);
        assertTrue(later.contains("until you set prometheus.secureMetrics=false"), later);
        assertFalse(later.contains(NEXT_STEP), later);
        assertTrue(
                cluster.kubectl("get", "clusterrole/metallb:speaker", "-o=yaml").contains("tokenreviews"));
        assertMetrics(
                "metricshttps:9200 with a token", upgrade(helm, "prometheus: {metricsPort: 9200}", "--dry-run=server"));

        assertMetrics(PLAIN, upgrade(helm, "prometheus: {secureMetrics: false}"));
        assertMetrics(PLAIN, upgrade(helm, "{}", "--dry-run=server"));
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

    /** Gives MetalLB's objects the metrics port of version 0.16. */
    private static void requireToken(Path file) throws IOException {
        Files.writeString(
                file, Files.readString(file).replace("7472", "9120").replace("name: monitoring", "name: metricshttps"));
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
            JsonNode container = rendered.container(workload);
            boolean token = container.path("args").toString().contains("--metrics-secure");
            assertEquals(
                    expected,
                    container.at("/ports/0/name").asText() + ":" + container.at("/ports/0/containerPort")
                            + (token ? " with a token" : ""));
        }
    }
}
