package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's first command in a Debian 13 root that has only git and make, and empty caches. */
@NeedsLab
@Alone
@Tag("release")
class MinimalMachineIT {
    /** The demo checks each of its steps. */
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theDemoInstallsItsToolsAndPasses(@TempDir Path directory) throws Exception {
        assumeTrue(Files.exists(ProjectFiles.root().resolve(".git")), "the sources are not a git checkout");
        Path log = directory.resolve("log");

        Process demo = new ProcessBuilder(
                        ProjectFiles.get("lab/minimal/run.sh").toString(),
                        directory.resolve("root").toString(),
                        "make",
                        "demo")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();

        int exitCode = demo.waitFor();
        assertEquals(0, exitCode, Files.readString(log));
    }
}
