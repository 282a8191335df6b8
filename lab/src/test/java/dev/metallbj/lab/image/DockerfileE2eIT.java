package dev.metallbj.lab.image;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.process.CgroupHierarchy;
import dev.metallbj.lab.project.BuildScript;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the README's build command with Docker's legacy builder, and installs that image with the chart in the checkout. */
@NeedsCluster
@Tag("slow")
class DockerfileE2eIT {
    private static final String REPOSITORY = "registry.example/you/metallb-java";

    /** Matches a code block from its start to the end of its build command. */
    private static final Pattern BUILD_COMMANDS = Pattern.compile("```sh\n([^`]*?docker build .*)");

    @Test
    void theImageServesAServiceAndUsesItsAotCaches() throws IOException {
        Matcher commands = BUILD_COMMANDS.matcher(Files.readString(ProjectFiles.get("README.md")));
        assertTrue(commands.find(), "README.md has no docker build command");
        // Otherwise runc would switch a container's root cgroup to threaded mode, which rules out memory limits.
        CgroupHierarchy.prepareRoot();
        Path archive = BuildScript.run("lab/dockerfile/build.sh", REPOSITORY, commands.group(1));
        try (LocalCluster cluster = LocalCluster.start(2, List.of(archive), step -> {})) {
            Installation installation = new Installation(cluster);
            installation.applyService();
            installation.install("--set", "image.repository=" + REPOSITORY);
            installation.applyPool();
            String ip = installation.awaitAddress();
            installation.awaitAnnouncer(ip);
            installation.get(ip);
            for (String workload : List.of("deployment/metallb-controller", "daemonset/metallb-speaker")) {
                String log = installation.kubectl("logs", "-n", Installation.NAMESPACE, workload);
                assertTrue(log.contains("\"aotCache\":true"), log);
            }
        }
    }
}
