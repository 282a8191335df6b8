package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hands the same Services back and forth between this controller and the real controller of 0.1.0 with BGP (format 5). */
@Tag("release")
class StoredFormatRollbackIT {
    private static final String SHOP = "shop";
    private static final String HOME = "metallb.io/home";

    @TempDir
    Path directory = Path.of("");

    @Test
    void upgradeRollbackAndSecondUpgradeKeepEveryIpAndTheNewestHomeNode() throws Exception {
        String classPath = extractRelease();
        try (ControllerCluster cluster = ControllerCluster.start()) {
            cluster.createNamespace(SHOP);
            for (String node : List.of("a", "b")) {
                SpeakerNodes.createNode(cluster, node);
                SpeakerNodes.createSpeakerPod(cluster, node, "0.2.0");
            }
            SpeakerNodes.advertiseAll(cluster);
            cluster.applyPool("green", "192.0.2.10-192.0.2.20");

            ControllerProcess release = startRelease(cluster, classPath);
            try {
                create(cluster, "moved", "192.0.2.10");
                create(cluster, "readdressed", "192.0.2.11");
                create(cluster, "retired", "192.0.2.12");
            } finally {
                stop(release);
            }
            String original = cluster.annotations(SHOP, "moved").getOrDefault(HOME, "");
            assertTrue(original.contains("@"), original);

            cluster.runController();
            create(cluster, "reset", "192.0.2.13");
            await(
                    "the migration",
                    () -> home(cluster, "moved").equals(original)
                            && !home(cluster, "retired").isEmpty());
            cluster.setAnnotations(SHOP, "reset", Map.of("metallb.io/ip-allocated-from-pool", "green"));
            String resetHome = home(cluster, "reset");
            cluster.stopController();

            String other = original.startsWith("a@") ? "b" : "a";
            Map<String, String> versions = cluster.resourceVersions();
            release = startRelease(cluster, classPath);
            try {
                create(cluster, "late", "192.0.2.14");
                assertTrue(
                        cluster.resourceVersions().entrySet().containsAll(versions.entrySet()),
                        "the rollback writes nothing");
                annotate(cluster, "moved", HOME, other);
                await(
                        "the move",
                        () -> cluster.annotations(SHOP, "moved")
                                .getOrDefault(HOME, "")
                                .startsWith(other + "@"));
                annotate(cluster, "readdressed", "metallb.io/loadBalancerIPs", "192.0.2.19");
                cluster.awaitIps(SHOP, "readdressed", "192.0.2.19");
                cluster.changeToClusterIp(SHOP, "retired");
                cluster.awaitIps(SHOP, "retired");
            } finally {
                stop(release);
            }
            assertEquals(original, home(cluster, "moved"), "the release leaves the condition as it is");
            String newer = cluster.annotations(SHOP, "moved").getOrDefault(HOME, "");

            cluster.runController();
            await("the newer revision wins", () -> home(cluster, "moved").equals(newer));
            await(
                    "the history is updated",
                    () -> cluster.conditionMessage(SHOP, "readdressed", "metallb.io/AddressHistory")
                            .equals("192.0.2.19,192.0.2.11"));
            await(
                    "the leftover conditions are removed",
                    () -> cluster.get(SHOP, "retired")
                            .getStatus()
                            .getConditions()
                            .isEmpty());
            assertEquals(resetHome, home(cluster, "reset"));
            assertFalse(cluster.annotations(SHOP, "reset").containsKey(HOME));
            Map.of("moved", "192.0.2.10", "readdressed", "192.0.2.19", "reset", "192.0.2.13", "late", "192.0.2.14")
                    .forEach((name, ip) -> assertEquals(List.of(ip), cluster.ips(SHOP, name), name));
        }
    }

    /** Unpacks the jars from the layers of the release's image, and returns their class path. */
    private String extractRelease() throws IOException {
        Path image = Release.named("0.1.0-bgp").build().resolve("image.tar");
        Commands.run("tar", "-xf", image.toString(), "-C", directory.toString());
        ObjectMapper json = new ObjectMapper();
        JsonNode index = json.readTree(directory.resolve("index.json").toFile());
        for (JsonNode layer :
                json.readTree(blob(index.at("/manifests/0")).toFile()).path("layers")) {
            String file = blob(layer).toString();
            if (Commands.run("tar", "-tf", file).contains("opt/metallb/lib/")) {
                Commands.run("tar", "-xf", file, "-C", directory.toString(), "opt/metallb/lib");
            }
        }
        return directory.resolve("opt/metallb/lib/metallb-controller.jar").toString();
    }

    private Path blob(JsonNode descriptor) {
        return directory
                .resolve("blobs")
                .resolve(descriptor.path("digest").asText().replace(':', '/'));
    }

    private ControllerProcess startRelease(ControllerCluster cluster, String classPath) throws IOException {
        ControllerProcess process = ControllerProcess.start(
                classPath,
                cluster.server().kubeconfig(),
                directory.resolve("release.log"),
                "--namespace=" + SYSTEM,
                "--port=0",
                "--health-probe-port=0",
                "--pod-name=release",
                "--webhook-mode=disabled");
        process.awaitStart();
        return process;
    }

    /** Sends SIGTERM first, so that the controller releases its Lease. */
    private static void stop(ControllerProcess controller) throws InterruptedException {
        try (controller) {
            controller.process().destroy();
            assertTrue(controller.process().waitFor(10, TimeUnit.SECONDS), controller::log);
        }
    }

    private static void create(ControllerCluster cluster, String name, String ip) {
        cluster.create(SHOP, name);
        cluster.awaitIps(SHOP, name, ip);
    }

    private static void annotate(ControllerCluster cluster, String name, String key, String value) {
        Map<String, String> annotations = new HashMap<>(cluster.annotations(SHOP, name));
        annotations.put(key, value);
        cluster.setAnnotations(SHOP, name, annotations);
    }

    private static String home(ControllerCluster cluster, String name) {
        return cluster.conditionMessage(SHOP, name, "metallb.io/Home");
    }
}
