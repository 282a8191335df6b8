package dev.metallbj.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.UnpackedImage;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that both components of the image work with only the privileges that the chart grants. */
@NeedsImage
class ImageE2eIT {
    private static final int NOBODY_UID = 65534;
    private static final String ONLY_NET_RAW = "0000000000002000";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SECRET_KEY_PATH = "METALLB_ML_SECRET_KEY_PATH";

    private static final String OBJECTS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: green}
            spec: {addresses: [192.0.2.0/24]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: all}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            """;

    @TempDir
    Path folder = Path.of("");

    @Test
    void assignsAndAnnouncesAnIpWithMinimalPrivileges() throws IOException {
        UnpackedImage image = UnpackedImage.unpack(ProjectFiles.image(), folder);

        try (Lab lab =
                Lab.builder().nodes(1).crds(ProjectFiles.get("crds/manifests")).start()) {
            LabNode node = lab.nodes().getFirst();
            node.addSpeakerPod(lab.namespace());
            lab.apiServer().manifests().applyText(OBJECTS, lab.namespace(), Map.of());
            lab.endpoints().setReady(lab.namespace(), "web", List.of(node));
            try (Container controller = Container.start(
                            lab.run(), lab.processes(), image, lab.segment().namespace(), controller(lab));
                    Container speaker = Container.start(
                            lab.run(), lab.processes(), image, node.host().namespace(), speaker(lab, node))) {
                controller.awaitReady();
                speaker.awaitReady();

                assertTrue(Await.until(TIMEOUT, () -> !addresses(lab).isEmpty()), "no address");
                String ip = addresses(lab).getFirst();
                assertTrue(Await.until(TIMEOUT, () -> !lab.client().arp(ip).isEmpty()), "no ARP reply for " + ip);

                assertEquals("0000000000000000", controller.status("CapEff"));
                assertEquals(
                        Integer.toString(NOBODY_UID), controller.status("Uid").split("\t")[0]);
                assertEquals(ONLY_NET_RAW, speaker.status("CapEff"));
                assertStartupLog(controller);
                assertStartupLog(speaker);
                assertEquals(0, controller.stop());
                assertEquals(0, speaker.stop());
            }
        }
    }

    private static void assertStartupLog(Container container) {
        List<LogLine> log = container.log();
        LogLine jvm = log.stream()
                .filter(line -> line.event().equals("jvm"))
                .findFirst()
                .orElseThrow();
        assertEquals(!ProjectFiles.isNative(), jvm.json().get("aotCache").asBoolean(), jvm::text);
        assertTrue(
                log.stream().allMatch(line -> line.json().isObject()),
                () -> "the log has lines that are not JSON: " + log);
    }

    private Container.Spec controller(Lab lab) throws IOException {
        Path files = files(lab, "controller");
        return new Container.Spec(
                "controller",
                NOBODY_UID,
                List.of(),
                List.of("/controller", "--webhook-mode=disabled"),
                Map.of(
                        "KUBECONFIG", files.resolve("kubeconfig").toString(),
                        "METALLB_NAMESPACE", lab.namespace(),
                        "METALLB_POD_NAME", "controller"),
                files);
    }

    private Container.Spec speaker(Lab lab, LabNode node) throws IOException {
        Path files = files(lab, "speaker");
        Map<String, String> environment = new HashMap<>(lab.gossip().environment(node));
        environment.put(SECRET_KEY_PATH, files.resolve("memberlist").toString());
        environment.put("KUBECONFIG", files.resolve("kubeconfig").toString());
        environment.put("METALLB_NAMESPACE", lab.namespace());
        environment.put("METALLB_POD_NAME", node.speakerPod());
        environment.put("METALLB_NODE_NAME", node.name());
        return new Container.Spec("speaker", 0, List.of("CAP_NET_RAW"), List.of("/speaker"), environment, files);
    }

    /** Creates the world-readable files that a Pod would mount. */
    private Path files(Lab lab, String user) throws IOException {
        Path files = folder(folder.resolve(user));
        copy(lab.apiServer().kubeconfig(user), files.resolve("kubeconfig"));
        Path secret = Path.of(lab.gossip().environment(lab.nodes().getFirst()).getOrDefault(SECRET_KEY_PATH, ""));
        copy(secret.resolve("secretkey"), folder(files.resolve("memberlist")).resolve("secretkey"));
        return files;
    }

    private static Path folder(Path path) throws IOException {
        Files.createDirectory(path);
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to);
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private static List<String> addresses(Lab lab) {
        return ServiceAddresses.of(lab.kubernetes(), lab.namespace(), "web");
    }
}
