package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests upgrades from MetalLB's chart and from this project's previous release, and the rollbacks. Helm deletes
 * whatever a chart no longer renders, so a missing CRD would delete all of its custom resources.
 */
@Tag("chart")
class UpgradeFromMetalLbIT {

    @TempDir
    static Path directory = Path.of("");

    @AutoClose
    private static ChartCluster cluster;

    private static DocumentedCommands commands;

    @BeforeAll
    static void start() {
        cluster = new ChartCluster(directory);
        commands = new DocumentedCommands(cluster, directory);
    }

    @AfterEach
    void remove() {
        cluster.reset();
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "0.13.12, 3 3, bgpsessionstates configurationstates servicebgpstatuses servicel2statuses",
        "0.14.5, 3 4, bgpsessionstates configurationstates servicebgpstatuses",
    })
    void upgradeFromOlderMetalLbAndRollBack(String version, String with, String unknown) {
        upgradeAndRollbackPreserveObjectsAndIps(version, with, unknown);
    }

    /** {@code with} holds two major versions of Helm: the one that installs MetalLB, and the one that upgrades. */
    @ParameterizedTest
    @CsvSource({"0.15.2, 4 4, configurationstates", "0.16.1, 3 3, ''"})
    void upgradeAndRollbackPreserveObjectsAndIps(String version, String with, String unknown) {
        int upgrading = with.charAt(2) - '0';
        String metalLb =
                MetalLbFixture.chart(directory, version, unknown.isEmpty() ? List.of() : List.of(unknown.split(" ")));
        cluster.helm(with.charAt(0) - '0').run("install", "metallb", metalLb, "-n", SYSTEM);
        UserObjects objects = UserObjects.create(cluster);
        MetalLbFixture.runControllerOnce(cluster);

        commands.run("chart", upgrading);
        cluster.assertMigrated();
        assertEquals(
                10,
                cluster.client()
                        .apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .list()
                        .getItems()
                        .size());
        objects.assertPreserved();
        if (upgrading == 4) {
            // The controller's writes can conflict only with server-side apply.
            cluster.runControllerOnce();
        }

        commands.run("back to the chart", upgrading);
        assertEquals(
                "quay.io/metallb/controller:v" + version,
                cluster.controllerContainer().getImage());

        commands.run("chart", upgrading);
        cluster.helm(upgrading).run("uninstall", "metallb", "-n", SYSTEM);
        objects.assertPreserved();
    }

    @Test
    void migratesAndRollsBackWithServerSideApply() {
        migrateAndRollBack("--server-side --force-conflicts");
    }

    @Test
    @Tag("slow")
    void migratesAndRollsBackWithClientSideApply() {
        migrateAndRollBack("--server-side=false");
    }

    /** Like Argo CD, applies the chart's whole output with {@code kubectl apply} under its own field manager. */
    private static void migrateAndRollBack(String how) {
        String metalLb = rendered(MetalLbFixture.chart(directory, "0.15.3", List.of("configurationstates")));
        apply(metalLb, how);
        UserObjects objects = UserObjects.create(cluster);
        MetalLbFixture.runControllerOnce(cluster);

        apply(rendered(Charts.CHART), how);
        cluster.assertMigrated(ChartCluster.DEFAULT_REGISTRY);
        apply(metalLb, how);
        assertEquals("Webhook [v1beta1, v1beta2]", cluster.conversion());
        objects.assertPreserved();
    }

    /** Fields that the controller writes after the upgrade must not make the rollback conflict. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void upgradeFromThePreviousReleaseAndRollBack(int version) {
        Helm helm = cluster.helm(version);
        helm.run("install", "metallb", released(Release.previous().commit()), "-n", SYSTEM);
        UserObjects objects = UserObjects.create(cluster);
        assertEquals("Webhook [v1]", cluster.conversion());

        helm.run("upgrade", "metallb", Charts.CHART, "-n", SYSTEM, "--reuse-values=" + (version == 3));
        cluster.assertMigrated(ChartCluster.DEFAULT_REGISTRY);
        assertTrue(cluster.kubectl("get", "role", "metallb-speaker", "-n", SYSTEM, "-o", "yaml")
                .contains("bgppeers"));
        cluster.runControllerOnce();
        helm.run("rollback", "metallb", "-n", SYSTEM);
        assertEquals("Webhook [v1]", cluster.conversion());
        objects.assertPreserved();
    }

    @Test
    @Tag("slow")
    void asPathPrependSurvivesTheUpgradeFromACrdThatHasIt() {
        cluster.helm().run("install", "metallb", MetalLbFixture.chart(directory, "0.16.2", List.of()), "-n", SYSTEM);
        UserObjects.create(cluster);
        setPrepend("primary");

        cluster.helm().run("upgrade", "metallb", Charts.CHART, "-n", SYSTEM);
        cluster.assertMigrated(ChartCluster.DEFAULT_REGISTRY);
        awaitPrepend("primary", "3");
        setPrepend("primary");
    }

    /** Server-side apply fails if the CRD lacks the field. */
    private static void setPrepend(String name) {
        UserObjects.awaitKinds(cluster);
        apply(Charts.file(directory, """
                {apiVersion: metallb.io/v1beta1, kind: BGPAdvertisement, metadata: {name: %s}, spec: {asPathPrepend: 3}}
                """.formatted(name)), "--server-side");
    }

    private static void awaitPrepend(String name, String expected) {
        UserObjects.awaitKinds(cluster);
        ChartCluster.await(
                () -> "asPathPrepend of " + name + " is '" + expected + "'",
                () -> cluster.kubectl(
                                "get", "bgpadvertisement", name, "-n", SYSTEM, "-o=jsonpath={.spec.asPathPrepend}")
                        .strip()
                        .equals(expected));
    }

    @Test
    @Tag("slow")
    void webhooksCanBeSwitchedOffAfterwards() {
        Helm helm = cluster.helm(4);
        helm.run("install", "metallb", Charts.CHART, "-n", SYSTEM);
        UserObjects.awaitKinds(cluster);
        cluster.runControllerOnce();
        helm.run("upgrade", "metallb", Charts.CHART, "-n", SYSTEM, "--set", "controller.webhookMode=disabled");
        assertEquals("None", cluster.conversion());
    }

    @Test
    @Tag("slow")
    void leavesFrrObjectsAlone() {
        String crd = "bgpsessionstates.frrk8s.metallb.io";
        cluster.kubectl(
                "create",
                "-f",
                ProjectFiles.get("crds/manifests/" + crd + ".yaml").toString());
        cluster.kubectl("annotate", "crd", crd, "meta.helm.sh/release-name=frr-k8s");
        cluster.kubectl("create", "configmap", "bgpextras", "-n", SYSTEM);

        assertTrue(cluster.upgrade(Charts.CHART, "").contains("NOTES:\nmetallb-java "));
        String notes = cluster.upgrade(Charts.CHART, "bgpPeers: [{name: router}]");

        assertFalse(
                cluster.helm().run("get", "manifest", "metallb", "-n", SYSTEM).contains(crd));
        for (String words : List.of("NOTES:\nmetallb-java ", "bgpextras is ignored", "the value bgpPeers is ignored")) {
            assertTrue(notes.contains(words), notes);
        }
    }

    private static String rendered(String chart) {
        return Charts.file(directory, cluster.helm().run("template", "metallb", chart, "-n", SYSTEM, "--no-hooks"));
    }

    private static void apply(String file, String how) {
        List<String> command =
                new ArrayList<>(List.of("apply", "--field-manager=argocd-controller", "-n", SYSTEM, "-f", file));
        command.addAll(List.of(how.split(" ")));
        cluster.kubectl(command.toArray(String[]::new));
    }

    /** Extracts the chart from Git history. Skips the test if the clone lacks the commit. */
    private static String released(String commit) {
        Path archive = directory.resolve(commit + ".tar");
        try {
            String root = ProjectFiles.root().toString();
            Commands.run("git", "-C", root, "archive", "-o", archive.toString(), commit, "helm/metallb");
        } catch (CommandException | UncheckedIOException e) {
            Assumptions.abort("this clone has no commit " + commit + "; run git fetch --unshallow");
        }
        try {
            Path target = Files.createDirectories(directory.resolve(commit));
            Commands.run("tar", "-xf", archive.toString(), "-C", target.toString());
            return target.resolve("helm/metallb").toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
