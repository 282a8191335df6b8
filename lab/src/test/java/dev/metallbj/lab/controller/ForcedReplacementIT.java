package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code kubectl replace --force} on the manifest without its CRDs. kubectl deletes all objects, and creates none
 * until it has seen that each is gone. The controller keeps running and keeps its permissions, which is the worst case.
 */
@Tag("api")
class ForcedReplacementIT {
    @Test
    void allObjectsAreRecreatedAndTheKeysAreKept(@TempDir Path directory) throws IOException {
        String objects = Stream.of(Files.readString(ProjectFiles.get("deploy/metallb.yaml"))
                        .split("(?m)^---$"))
                .filter(document -> !document.contains("\nkind: CustomResourceDefinition\n"))
                .collect(Collectors.joining("---"));
        String manifest =
                Files.writeString(directory.resolve("metallb.yaml"), objects).toString();
        try (ControllerCluster cluster = ControllerCluster.start()) {
            Kubectl kubectl =
                    new Kubectl(Binaries.find().kubectl(), cluster.server().kubeconfig());
            WebhookRegistration registration = new WebhookRegistration(cluster.server());
            kubectl.run("apply", "-f", manifest);
            cluster.runController("--webhook-mode=enabled", "--webhook-port=0");
            Map<String, String> keys = registration.secret();
            String names = kubectl.run("get", "-f", manifest, "-o", "name");

            kubectl.run("replace", "--force", "--timeout=20s", "-f", manifest);

            assertEquals(names, kubectl.run("get", "-f", manifest, "-o", "name"));
            await("the same keys", () -> registration.secret().equals(keys));
            await("the CA bundle", () -> registration.bundle().equals(keys.get("ca.crt")));
        }
    }
}
