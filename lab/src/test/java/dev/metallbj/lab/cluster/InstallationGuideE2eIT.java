package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the README, docs/installation/install.md and docs/installation/upgrade.md. */
@NeedsCluster
@Tag("slow")
class InstallationGuideE2eIT {
    /** The previous release can have the checkout's version number, so it gets another tag. */
    private static final String PREVIOUS_TAG = "previous";

    @AutoClose
    private static UserCluster user;

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void start() {
        user = new UserCluster(2);
    }

    @AfterEach
    void reset() {
        user.reset();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void theQuickStartServesAServiceAndLaterSettingsKeepTheImage(int helm) {
        DocumentedCommands commands = user.commands(directory);
        commands.run("quick start", helm);
        String ip = user.awaitService();

        commands.save("two replicas", "values.yaml");
        commands.run("change settings", helm);
        assertServes(commands, helm, UserCluster.IMAGE, ip);
        assertEquals("2", replicas());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void installsThePreviousReleaseUpgradesRollsBackAndUninstalls(int helm) throws IOException {
        DocumentedCommands commands = user.commands(directory);
        commands.useChart(pushPreviousRelease());
        commands.run("namespace", helm);
        commands.run("values", helm);
        commands.run("install", helm);
        commands.run("pool", helm);
        String ip = user.awaitService();

        Files.delete(directory.resolve("values.yaml"));
        commands.run("export values", helm);
        commands.useChart(ProjectFiles.get("helm/metallb"));
        commands.run("upgrade", helm);
        assertServes(commands, helm, UserCluster.IMAGE, ip);

        commands.run("roll back", helm);
        assertServes(commands, helm, UserCluster.REGISTRY + "/metallb-java:" + PREVIOUS_TAG, ip);

        commands.run("uninstall", helm);
        commands.run("remove everything", helm);
        assertEquals("", user.installation().kubectl("get", "crds", "-o=name"));
    }

    @Test
    void installsWithManifests() {
        DocumentedCommands commands = user.commands(directory);
        commands.run("overlay", 3);
        commands.run("apply overlay", 3);
        commands.run("pool", 3);
        user.awaitService();
        assertEquals(Set.of(UserCluster.IMAGE), user.images());
    }

    private static void assertServes(DocumentedCommands commands, int helm, String image, String ip) {
        commands.run("verify upgrade", helm);
        assertEquals(ip, user.awaitService());
        assertEquals(Set.of(image), user.images());
    }

    private static String replicas() {
        return user.installation()
                .kubectl("get", "deployment/metallb-controller", "-n=metallb-system", "-o=jsonpath={.spec.replicas}");
    }

    /** Pushes the previous release's image, and returns its chart. */
    private Path pushPreviousRelease() throws IOException {
        Path release = Release.previous().build();
        user.registry().push(release.resolve("image.tar"), "you/metallb-java:" + PREVIOUS_TAG);
        Path chart = directory.resolve("previous");
        Commands.run("cp", "-r", release.resolve("chart").toString(), chart.toString());
        Path metadata = chart.resolve("Chart.yaml");
        Files.writeString(
                metadata, Files.readString(metadata).replaceAll("(?m)^appVersion: .*", "appVersion: " + PREVIOUS_TAG));
        return chart;
    }
}
