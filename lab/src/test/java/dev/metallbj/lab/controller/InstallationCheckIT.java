package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.ThrottledLists;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the program of {@code helm test} while the API server rejects its lists. */
@Tag("api")
@Tag("slow")
class InstallationCheckIT {
    private static final String USER = "check";

    @Test
    void aThrottledListIsRepeated() throws IOException, InterruptedException {
        try (LocalApiServer server =
                LocalApiServer.builder().user(USER, "checks").startOnLoopback()) {
            createReadyPod(server);
            Path script = ProjectFiles.dist().resolve("controller/bin/metallb-check");
            ProcessBuilder command =
                    new ProcessBuilder(script.toString(), "default", "app=web", "0").redirectErrorStream(true);
            command.environment().put("JAVA_HOME", System.getProperty("java.home"));
            command.environment().put("KUBECONFIG", server.kubeconfig(USER).toString());

            ThrottledLists throttled = new ThrottledLists(server, USER, "/api/v1/namespaces/default/pods");
            Process check = command.start();
            try {
                try (throttled) {
                    if (check.waitFor(Duration.ofSeconds(15))) {
                        fail("the check has exited with " + check.exitValue() + ": "
                                + check.inputReader().readAllAsString());
                    }
                }
                assertTrue(check.waitFor(Duration.ofSeconds(60)));
                assertEquals(0, check.exitValue(), check.inputReader().readAllAsString());
            } finally {
                check.destroyForcibly();
            }
        }
    }

    private static void createReadyPod(LocalApiServer server) {
        server.manifests().applyText("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: check}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: User, name: check, apiGroup: rbac.authorization.k8s.io}]
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: web, labels: {app: web}}
                spec: {containers: [{name: web, image: web}]}
                """, "default", Map.of());
        server.client()
                .pods()
                .inNamespace("default")
                .withName("web")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"conditions": [{"type": "Ready", "status": "True"}]}}""");
    }
}
