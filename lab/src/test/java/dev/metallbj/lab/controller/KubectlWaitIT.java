package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's command that waits for the IP of a Service. */
@Tag("api")
class KubectlWaitIT {

    private static final Pattern COMMAND = Pattern.compile("kubectl wait (--for=\\S+) service/");

    @Test
    void theCommandWaitsForAnIpFromAnyController() throws IOException {
        Matcher command = COMMAND.matcher(Files.readString(ProjectFiles.get("docs/troubleshooting/README.md")));
        assertTrue(command.find());
        String condition = command.group(1).replace("'", "");
        try (ControllerCluster cluster = ControllerCluster.start()) {
            Kubectl kubectl =
                    new Kubectl(Binaries.find().kubectl(), cluster.server().kubeconfig());
            cluster.createNamespace("shop");
            cluster.create("shop", "web");
            String pending = assertThrows(
                            IllegalStateException.class,
                            () -> kubectl.run("wait", condition, "service/web", "-n", "shop", "--timeout=1s"))
                    .toString();
            assertTrue(pending.contains("timed out") || pending.contains("deadline"), pending);

            // MetalLB writes the IP without a condition.
            cluster.setIps("shop", "web", "192.0.2.7");
            String assigned = kubectl.run("wait", condition, "service/web", "-n", "shop", "--timeout=30s");
            assertTrue(assigned.contains("condition met"), assigned);
        }
    }
}
