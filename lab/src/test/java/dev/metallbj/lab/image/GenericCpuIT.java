package dev.metallbj.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.UnpackedImage;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts both components of the image on an emulated CPU without AVX or SSE4, like that of a VM with a generic CPU
 * model. Machine code for the build machine's CPU, in an AOT cache or the native binary, crashes there with SIGILL.
 */
@NeedsImage
class GenericCpuIT {
    private static final String QEMU = "qemu-x86_64-static";

    @TempDir
    Path directory = Path.of("");

    @Test
    void bothComponentsStart() throws IOException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the image is not for amd64");
        Optional<Path> qemu = Commands.find(QEMU);
        assumeTrue(qemu.isPresent(), QEMU + " is not installed (Debian package qemu-user-static)");
        UnpackedImage image = UnpackedImage.unpack(ProjectFiles.image(), directory);
        emulate(image.root(), qemu.orElseThrow());
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("token"), "none");

        try (Run run = Run.begin()) {
            Processes processes = new Processes(run);
            Namespace namespace = NetworkSegment.create(run).namespace();
            try (Container controller = Container.start(
                            run, processes, image, namespace, spec("controller", files, "--webhook-mode=disabled"));
                    Container speaker = Container.start(
                            run, processes, image, namespace, spec("speaker", files, "--node-name=none"))) {
                for (Container container : List.of(controller, speaker)) {
                    LogLine jvm = container.awaitLog(line -> line.event().equals("jvm"));
                    assertEquals(
                            !ProjectFiles.isNative(),
                            jvm.json().path("aotCache").asBoolean(),
                            jvm::text);
                    // There is no API server, so startup ends with the warning about a failed list or watch.
                    container.awaitLog(line ->
                            line.event().equals("waiting") || line.json().has("synced"));
                    assertEquals(0, container.stop());
                }
            }
        }
    }

    /** Replaces the java command or the binary with a wrapper, so that the image's start scripts run unchanged. */
    private static void emulate(Path root, Path qemu) throws IOException {
        Files.copy(qemu, root.resolve(QEMU));
        String path = ProjectFiles.isNative() ? "opt/metallb/native/metallb" : "opt/metallb/java/bin/java";
        Path program = root.resolve(path);
        Files.move(program, root.resolve(path + ".real"));
        Files.writeString(program, """
                #!/bin/sh
                exec /%s -cpu qemu64 /%s.real "$@"
                """.formatted(QEMU, path));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static Container.Spec spec(String component, Path files, String flag) {
        return new Container.Spec(
                component,
                0,
                List.of("CAP_NET_RAW"),
                List.of("/" + component, "--namespace=none", "--port=0", "--health-probe-port=0", flag),
                Map.of(
                        "KUBERNETES_SERVICE_HOST", "127.0.0.1",
                        "KUBERNETES_SERVICE_PORT", "1",
                        "KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN",
                                files.resolve("token").toString()),
                files);
    }
}
