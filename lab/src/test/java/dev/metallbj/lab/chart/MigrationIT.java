package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the migration from MetalLB's manifests and back, with the commands of the guide. Each test
 * begins with MetalLB installed. All tests share the same user objects, which must survive.
 */
@Tag("chart")
class MigrationIT {
    @TempDir
    static Path directory = Path.of("");

    @AutoClose
    private static ChartCluster cluster;

    private static DocumentedCommands commands;
    private static UserObjects objects;

    @BeforeAll
    static void installMetalLb() {
        cluster = new ChartCluster(directory);
        commands = new DocumentedCommands(cluster, directory);
        String manifests = MetalLbFixture.manifests(directory);
        cluster.kubectl("apply", "-f", manifests);
        // MetalLB's controller would validate the pools, but it does not run here.
        cluster.kubectl("delete", "validatingwebhookconfigurations", "--all");
        objects = UserObjects.create(cluster);
        cluster.kubectl("apply", "-f", manifests);
        MetalLbFixture.runControllerOnce(cluster);
    }

    @BeforeEach
    void prepareValues() throws IOException {
        Files.delete(directory.resolve("values.yaml"));
        commands.run("add image", 3);
    }

    @AfterEach
    void assertMetalLbIsRestored() {
        assertEquals("Webhook [v1beta1, v1beta2]", cluster.conversion());
        cluster.kubectl("get", "deployment/controller", "daemonset/speaker", "-n", SYSTEM);
        objects.assertPreserved();
        MetalLbFixture.runControllerOnce(cluster);
    }

    /** The first attempt fails on a conflicting object. After that is deleted, the same command succeeds. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag("slow")
    void migratesWithHelmAfterAFailedAttempt(int version) {
        cluster.kubectl("create", "deployment", "metallb-controller", "--image=registry.example/other", "-n", SYSTEM);
        AssertionError failed = assertThrows(AssertionError.class, () -> commands.run("manifests", version));
        assertTrue(String.valueOf(failed.getMessage()).contains("field is immutable"), failed::getMessage);
        cluster.kubectl("get", "deployment/controller", "daemonset/speaker", "-n", SYSTEM);

        cluster.kubectl("delete", "deployment/metallb-controller", "-n", SYSTEM);
        commands.run("manifests", version);
        cluster.assertMigrated();
        objects.assertPreserved();
        try (Controller controller = cluster.runController()) {
            assertTrue(controller.leads());
        }
        commands.run("back to manifests", version);
    }

    @Test
    void keepsMetalLbIfTheImageCannotBePulled() throws IOException {
        Files.writeString(directory.resolve("values.yaml"), "");
        AssertionError failed = assertThrows(AssertionError.class, () -> commands.run("manifests", 3));
        assertTrue(String.valueOf(failed.getMessage()).contains("progress deadline"), failed::getMessage);
        cluster.kubectl("get", "deployment/controller", "daemonset/speaker", "-n", SYSTEM);
        commands.run("back to manifests", 3);
    }

    @Test
    void migratesNodeByNode() {
        cluster.server()
                .manifests()
                .applyText("{apiVersion: v1, kind: Node, metadata: {name: node-1}}", "default", Map.of());
        commands.save("shared key", "values.yaml");
        commands.save("migration-values", "migration-values.yaml");
        commands.run("install beside", 4);
        commands.run("patch MetalLB", 4);
        commands.runForNode("label one node", 4, "node-1");
        commands.run("remove MetalLB", 4);
        cluster.assertMigrated();
        commands.run("back to manifests", 4);
    }

    @Test
    void migratesWithKustomize() {
        commands.run("overlay", 3);
        commands.run("apply overlay", 3);
        cluster.assertMigrated();
        cluster.kubectl("delete", "deployment/metallb-controller", "daemonset/metallb-speaker", "-n", SYSTEM);
        cluster.kubectl("apply", "-f", directory.resolve("metallb-native.yaml").toString());
    }
}
