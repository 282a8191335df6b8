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

/** Runs the manual's build commands with Docker's legacy builder, and installs each image with the chart in the checkout. */
@NeedsCluster
@Tag("slow")
class DockerfileE2eIT {
    private static final String REPOSITORY = "registry.example/you/metallb-java";

    @Test
    @Tag("jvm")
    void theImageServesAServiceAndUsesItsAotCaches() throws IOException {
        buildAndInstall(buildCommands("README.md", "-t"), REPOSITORY, "\"aotCache\":true");
    }

    /** The official builder image needs a registry, so the builder is the substitute for GraalVM. */
    @Test
    @Tag("native")
    void theNativeImageServesAService() throws IOException {
        String builder = "docker build --network=host -t substitute -f lab/dockerfile/substitute.Dockerfile '%s'\n"
                .formatted(BuildScript.run("lab/setup/graalvm/install.sh"));
        String commands = buildCommands("docs/installation/install.md", "--target native");

        buildAndInstall(
                builder + commands + " --build-arg NATIVE_BUILDER=substitute",
                REPOSITORY + "-native",
                "\"heapMaxMiB\":72");
    }

    /** Returns a code block from its start to the end of the build command that begins with an option. */
    private static String buildCommands(String page, String option) throws IOException {
        Matcher commands = Pattern.compile("```sh\n([^`]*?docker build " + option + " .*)")
                .matcher(Files.readString(ProjectFiles.get(page)));
        assertTrue(commands.find(), page + " has no such docker build command");
        return commands.group(1);
    }

    private static void buildAndInstall(String commands, String repository, String expectedInLog) throws IOException {
        // Otherwise runc would switch a container's root cgroup to threaded mode, which rules out memory limits.
        CgroupHierarchy.prepareRoot();
        Path archive = BuildScript.run("lab/dockerfile/build.sh", repository, commands);
        ImageNoticesIT.assertLabels("docker-archive:" + archive);
        try (LocalCluster cluster = LocalCluster.start(2, List.of(archive), step -> {})) {
            Installation installation = new Installation(cluster);
            installation.applyService();
            installation.install("--set", "image.repository=" + repository);
            installation.applyPool();
            String ip = installation.awaitAddress();
            installation.awaitAnnouncer(ip);
            installation.get(ip);
            for (String workload : List.of("deployment/metallb-controller", "daemonset/metallb-speaker")) {
                String log = installation.kubectl("logs", "-n", Installation.NAMESPACE, workload);
                assertTrue(log.contains(expectedInLog), log);
            }
        }
    }
}
