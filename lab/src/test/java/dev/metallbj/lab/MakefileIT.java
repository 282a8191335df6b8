package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In which order {@code make} does things, by what it would run: nothing is built here. */
class MakefileIT {

    /** Packaging makes the class caches by a training run, which needs the API server. */
    @ParameterizedTest
    @ValueSource(strings = {"dist", "demo"})
    void theApiServerIsThereBeforeThePackagingTrains(String target) {
        // With a JDK given, make does not run the script that looks for one.
        String steps = Commands.run(
                "make",
                "--dry-run",
                "--directory=" + ProjectFiles.root(),
                target,
                "JDK=" + System.getProperty("java.home"));
        int apiServer = steps.indexOf("lab/apiserver/build.sh");
        int packaging = steps.indexOf(" package ");
        assertTrue(steps.indexOf("-Dtraining.skip=false", packaging) > 0, steps);
        assertTrue(apiServer >= 0 && apiServer < packaging, steps);
    }
}
