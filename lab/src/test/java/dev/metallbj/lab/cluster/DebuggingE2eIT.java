package dev.metallbj.lab.cluster;

import static dev.metallbj.lab.cluster.product.Installation.NAMESPACE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/troubleshooting/debugging.md on both components, with the recommended memory limit. */
@NeedsCluster
class DebuggingE2eIT {
    private static final String CONTROLLER = "deployment/metallb-controller";

    /** The start of every service account token. */
    private static final String TOKEN_PREFIX = "eyJhbGci";

    private static final String LIMITS = """
            controller: {resources: {limits: {memory: 100Mi}}}
            speaker: {resources: {limits: {memory: 100Mi}}}
            """;

    private static final String PEER = """
            apiVersion: v1
            kind: Secret
            metadata: {name: bgp}
            type: kubernetes.io/basic-auth
            stringData: {password: only-for-this-test}
            ---
            apiVersion: metallb.io/v1beta2
            kind: BGPPeer
            metadata: {name: router}
            spec: {myASN: 64512, peerASN: 64513, peerAddress: 192.0.2.253, passwordSecret: {name: bgp}}
            """;

    @TempDir
    Path directory = Path.of("");

    @Test
    void runningPodsProvideDumpsAndADebugLogWithoutCredentials() throws IOException {
        try (UserCluster user = new UserCluster(1)) {
            DocumentedCommands commands = user.commands(directory);
            commands.run("namespace", 3);
            commands.run("values", 3);
            Files.writeString(directory.resolve("values.yaml"), LIMITS, StandardOpenOption.APPEND);
            commands.run("install", 3);
            Path peer = Files.writeString(directory.resolve("peer.yaml"), PEER);
            user.installation().kubectl("apply", "-n", NAMESPACE, "-f", peer.toString());
            user.installation().applyPool();

            commands.run("debug log", 3);
            // Helm does not wait for the only Pod of a DaemonSet.
            user.installation().kubectl("rollout", "status", "-n", NAMESPACE, "daemonset/metallb-speaker");
            assertTrue(Await.until(Duration.ofMinutes(1), () -> user.pods().size() == 2));
            user.installation().kubectl("annotate", "secrets", "--all", "-n", NAMESPACE, "example.com/watched=yes");
            String speaker = user.installation()
                    .pod("speaker", user.cluster().nodes().getFirst())
                    .getMetadata()
                    .getName();
            for (String pod : List.of(CONTROLLER, speaker)) {
                assertDumps(commands, pod);
                assertDebugLog(user, pod);
            }

            user.awaitService();
            for (Pod pod : user.pods()) {
                assertEquals(
                        0, pod.getStatus().getContainerStatuses().getFirst().getRestartCount());
            }
        }
    }

    private void assertDumps(DocumentedCommands commands, String pod) throws IOException {
        String threads = commands.runReplacing("thread dump", 3, CONTROLLER, pod);
        assertTrue(threads.contains("\"main\"") && threads.contains("dev.metallbj."), threads);
        if (!ProjectFiles.isNative()) {
            commands.runReplacing("heap dump", 3, CONTROLLER, pod);
            String heap = Files.readString(directory.resolve("heap.hprof"), ISO_8859_1);
            assertTrue(heap.startsWith("JAVA PROFILE") && heap.contains(TOKEN_PREFIX), pod);
        }
    }

    private static void assertDebugLog(UserCluster user, String pod) {
        String log = user.installation().kubectl("logs", "-n", NAMESPACE, pod);
        assertTrue(
                log.lines().anyMatch(line -> line.matches(".*/secrets.*\"logger\":\"AbstractWatchManager\".*")), log);
        assertFalse(log.contains(TOKEN_PREFIX), log);
        for (Secret secret : user.cluster()
                .kubernetes()
                .secrets()
                .inNamespace(NAMESPACE)
                .list()
                .getItems()) {
            secret.getData().forEach((key, encoded) -> {
                String decoded = new String(Base64.getDecoder().decode(encoded), ISO_8859_1);
                // The last line of a PEM block can be short enough to occur by chance.
                boolean isLogged = log.contains(encoded)
                        || decoded.lines().anyMatch(line -> line.length() > 12 && log.contains(line));
                assertFalse(
                        isLogged,
                        pod + " logs " + key + " of " + secret.getMetadata().getName());
            });
        }
    }
}
