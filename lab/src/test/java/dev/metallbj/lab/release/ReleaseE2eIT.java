package dev.metallbj.lab.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.Registry;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Publishes a version to a real registry, and installs it from there on a real cluster. */
@NeedsCluster
@Tag("release")
class ReleaseE2eIT {
    private static final String REGISTRY = Registry.ADDRESS + "/you";
    private static final String IMAGE = "you/metallb-java";
    private static final String CHART = "you/metallb";
    private static final String USER = "publisher";
    private static final String PASSWORD = "only-for-this-test";
    private static final String HASH = "$2y$05$fiGmqz3/A/POremFGNaKDOdMmkGSCEsaT40IJuEUwuAIaKwV.kKvO";

    /** Generous, because the image for the other CPU architecture is built under emulation. */
    private static final Duration PUBLISH_TIMEOUT = Duration.ofMinutes(15);

    private static final String NEXT_VERSION = "99.0.0";

    @TempDir
    Path directory = Path.of("");

    @Test
    void aClusterInstallsUpgradesAndRollsBackPublishedVersions() {
        try (LocalCluster cluster = LocalCluster.start(2, List.of(), step -> {})) {
            Processes processes = new Processes(cluster.run());
            Registry registry = Registry.start(cluster.segment(), processes, List.of());
            publish(processes, cluster.segment(), Map.of());
            String chart = "oci://" + registry.hostAddress() + "/you/metallb";

            Installation installation = new Installation(cluster);
            installation.applyService();
            installation.installFrom(chart, "--plain-http");
            installation.applyPool();
            String ip = installation.awaitAddress();
            installation.awaitAnnouncer(ip);
            installation.get(ip);
            Set<String> images = images(cluster);
            assertEquals(Set.of(REGISTRY + "/metallb-java:" + ProjectFiles.version()), images);

            publishNext(registry);
            installation.upgradeFrom(chart, "--plain-http", "--version", NEXT_VERSION);
            assertEquals(Set.of(REGISTRY + "/metallb-java:" + NEXT_VERSION), images(cluster));
            installation.rollBack();
            assertEquals(images, images(cluster));
            assertEquals(ip, installation.awaitAddress());
            installation.awaitAnnouncer(ip);
            installation.get(ip);
        }
    }

    /** Returns the images of the components' Pods. */
    private static Set<String> images(LocalCluster cluster) {
        return cluster.kubernetes().pods().inNamespace(Installation.NAMESPACE).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .map(Pod::getSpec)
                .flatMap(spec -> spec.getContainers().stream())
                .map(container -> container.getImage())
                .collect(Collectors.toSet());
    }

    /** Publishes the same image and chart under another version. */
    private void publishNext(Registry registry) {
        String image = "docker://" + registry.hostAddress() + "/you/metallb-java:";
        Commands.run(
                "skopeo",
                "copy",
                "--all",
                "--src-tls-verify=false",
                "--dest-tls-verify=false",
                image + ProjectFiles.version(),
                image + NEXT_VERSION);
        Commands.run(
                ProjectFiles.get("lab/helm/repository.sh").toString(),
                directory.toString(),
                REGISTRY + "/metallb-java:" + NEXT_VERSION,
                NEXT_VERSION);
        String helm =
                Commands.run(ProjectFiles.get("lab/helm/build.sh").toString()).trim();
        Commands.run(
                helm + "/helm",
                "push",
                directory.resolve("metallb-" + NEXT_VERSION + ".tgz").toString(),
                "oci://" + registry.hostAddress() + "/you",
                "--plain-http");
    }

    @Test
    void publishingAuthenticatesAndIsIdempotent() throws IOException {
        try (Run run = Run.begin()) {
            NetworkSegment segment = NetworkSegment.create(run);
            Processes processes = new Processes(run);
            Registry.start(segment, processes, List.of(USER + ":" + HASH));

            Child rejected = run(processes, segment, Map.of("REGISTRY_USER", USER, "REGISTRY_PASSWORD", "wrong"));
            assertNotEquals(OptionalInt.of(0), rejected.exitCode());
            assertTrue(rejected.logTail(5).contains("invalid username/password"), () -> rejected.logTail(5));

            Map<String, String> login = Map.of("REGISTRY_USER", USER, "REGISTRY_PASSWORD", PASSWORD);
            publish(processes, segment, login);
            Path pushed = ProjectFiles.get("target/release/pushed");
            List<String> first = Files.readAllLines(pushed);
            // NativeReleaseE2eIT covers the native image, which only some releases have.
            assertEquals(
                    2,
                    first.stream()
                            .filter(line -> !line.contains(IMAGE + "-native "))
                            .count(),
                    first::toString);
            publish(processes, segment, login);
            assertEquals(first, Files.readAllLines(pushed));
            assertManifestsAreWritten();
        }
    }

    private static void assertManifestsAreWritten() throws IOException {
        Path files = ProjectFiles.get("target/release/files");
        String sums = Files.readString(files.resolve("SHA256SUMS"));
        String image = "image: " + REGISTRY + "/metallb-java:" + ProjectFiles.version();
        Map<String, String> expectedLines = Map.of(
                "install.yaml",
                image,
                "metallb-native.yaml",
                image,
                "metallb-native-https.yaml",
                "--metrics-secure",
                "metallb-migration.yaml",
                "name: metallb:controller-migration");
        for (Map.Entry<String, String> expected : expectedLines.entrySet()) {
            String name = expected.getKey();
            assertTrue(Files.readString(files.resolve(name)).contains(expected.getValue()), name);
            assertTrue(sums.contains("  " + name + "\n"), sums);
        }
    }

    /** Interrupts one run while it uploads the blobs of the first image, and another between the two images. */
    @Test
    void anInterruptedRunPublishesNoTagAndTheNextRunCompletes() throws IOException {
        try (Run run = Run.begin()) {
            NetworkSegment segment = NetworkSegment.create(run);
            Processes processes = new Processes(run);
            Registry registry = Registry.start(segment, processes, List.of());
            for (Registry.Part part : List.of(Registry.Part.BLOBS, Registry.Part.MANIFESTS)) {
                Child child = start(processes, segment, Map.of());
                assertTrue(Await.until(
                        PUBLISH_TIMEOUT, () -> !registry.stored(IMAGE, part).isEmpty() || !child.isAlive()));
                killAll(child);
                assertFalse(registry.stored(IMAGE, part).isEmpty(), () -> child.logTail(20));
                for (String name : List.of(IMAGE, CHART)) {
                    assertEquals(List.of(), registry.stored(name, Registry.Part.TAGS), name + " after some " + part);
                }
            }
            publish(processes, segment, Map.of());
            for (String name : List.of(IMAGE, CHART)) {
                assertEquals(List.of(ProjectFiles.version()), registry.stored(name, Registry.Part.TAGS));
                // The copy reads the blobs of every architecture and verifies their digests.
                Commands.run(
                        "skopeo",
                        "copy",
                        "--all",
                        "--src-tls-verify=false",
                        "docker://" + registry.hostAddress() + "/" + name + ":" + ProjectFiles.version(),
                        "dir:" + directory.resolve(name.replace('/', '-')));
            }
        }
    }

    /** Kills the process and all its descendants, as a power failure would. */
    private static void killAll(Child child) {
        child.pause();
        List<ProcessHandle> started = ProcessHandle.of(child.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
        started.forEach(ProcessHandle::destroyForcibly);
        child.kill();
        started.forEach(one -> one.onExit().join());
    }

    private static void publish(Processes processes, NetworkSegment segment, Map<String, String> environment) {
        Child child = run(processes, segment, environment);
        assertEquals(OptionalInt.of(0), child.exitCode(), () -> child.logTail(20));
    }

    private static Child run(Processes processes, NetworkSegment segment, Map<String, String> environment) {
        Child child = start(processes, segment, environment);
        child.awaitExit(PUBLISH_TIMEOUT);
        return child;
    }

    /** Runs in the segment's namespace, where the registry has the address that is written into the chart. */
    private static Child start(Processes processes, NetworkSegment segment, Map<String, String> environment) {
        return processes.start(Command.of(
                        "publish",
                        List.of(ProjectFiles.get("release/publish.sh").toString()))
                .withEnvironment(Map.of("REGISTRY", REGISTRY, "PLAIN_HTTP", "1"))
                // `make release` runs this test with the real registry's credentials in the environment.
                .withEnvironment(Map.of("REGISTRY_USER", "", "REGISTRY_PASSWORD", ""))
                .withEnvironment(environment)
                .in(segment.namespace()));
    }
}
