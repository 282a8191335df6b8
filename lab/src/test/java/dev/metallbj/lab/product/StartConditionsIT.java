package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what the start scripts and components report in a container where they cannot start, or start slowly. */
@NeedsLab
class StartConditionsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ONE_CPU_MILLIS = 1_000;
    private static final int STARTUP_FAILURE_EXIT_CODE = 2;
    /** The minimum memory limit that both start scripts require. */
    private static final long MIN_MEMORY_BYTES = 64L << 20;

    @TempDir
    Path directory = Path.of("");

    @AutoClose
    private static Lab lab;

    @BeforeAll
    static void build() {
        lab = Lab.withSharedApiServer().nodes(1).start();
    }

    @ParameterizedTest
    @EnumSource
    void anInsufficientMemoryLimitIsReportedBeforeTheJvmStarts(ComponentProcess.Kind kind) {
        needsCgroups();
        Cgroup small = Cgroup.create(lab.run(), "small-" + name(kind), ONE_CPU_MILLIS, MIN_MEMORY_BYTES - (1 << 20));
        Child child = lab.processes()
                .start(Command.of(
                                "small-" + name(kind),
                                List.of(kind.startScript().toString()))
                        .within(small));

        assertEquals(STARTUP_FAILURE_EXIT_CODE, child.awaitExit(TIMEOUT).orElseThrow());
        assertMemoryError(
                child,
                kind,
                small.memoryLimitFile() + " is " + (MIN_MEMORY_BYTES - (1 << 20)) + ", 63Mi; at least 64Mi are needed");
        assertEquals(0, small.oomKills());
    }

    /** Simulates the files of cgroup v2, because a kernel cannot use the memory controller in v1 and v2 at once. */
    @Test
    void cgroupV2LimitsOfTheContainerAndThePodCount() throws IOException {
        Path pod = Files.createDirectories(directory.resolve("hierarchy/kubepods/pod"));
        Files.writeString(Files.createDirectory(pod.resolve("container")).resolve("memory.max"), "max\n");
        Files.writeString(pod.resolve("memory.max"), (32 << 20) + "\n");
        Files.writeString(pod.resolveSibling("memory.max"), "4294967296\n");
        Path own = Files.writeString(directory.resolve("cgroup"), "0::/kubepods/pod/container\n");
        String mounts = "mount --bind \"$1\" /sys/fs/cgroup && mount --bind \"$2\" /proc/$$/cgroup && exec \"$3\"";
        ComponentProcess.Kind kind = ComponentProcess.Kind.CONTROLLER;
        Child child = lab.processes()
                .start(Command.of(
                        "v2",
                        List.of(
                                "unshare",
                                "--mount",
                                "/bin/sh",
                                "-c",
                                mounts,
                                "mounts",
                                directory.resolve("hierarchy").toString(),
                                own.toString(),
                                kind.startScript().toString())));

        assertEquals(STARTUP_FAILURE_EXIT_CODE, child.awaitExit(TIMEOUT).orElseThrow(), () -> child.logTail(5));
        assertMemoryError(
                child, kind, "/sys/fs/cgroup/kubepods/pod/memory.max is 33554432, 32Mi; at least 64Mi are needed");
    }

    @Test
    void theSmallestAcceptedLimitIsSufficientWithCachedFiles() {
        needsCgroups();
        if (!ProjectFiles.isNative()) {
            needsCaches();
        }
        Cgroup ofController = Cgroup.create(lab.run(), "least-controller", ONE_CPU_MILLIS, MIN_MEMORY_BYTES);
        Cgroup ofSpeaker = Cgroup.create(lab.run(), "least-speaker", ONE_CPU_MILLIS, MIN_MEMORY_BYTES);
        ComponentProcess controller = lab.startController(List.of(), Map.of(), Optional.of(ofController));
        ComponentProcess speaker =
                lab.startSpeaker(lab.nodes().getFirst(), List.of(), Map.of(), Optional.of(ofSpeaker));

        controller.awaitReady(TIMEOUT);
        speaker.awaitReady(TIMEOUT);

        assertEquals(!ProjectFiles.isNative(), warnsOfTheMemoryLimit(controller));
        assertEquals(!ProjectFiles.isNative(), warnsOfTheMemoryLimit(speaker));
        assertEquals(0, ofController.oomKills());
        assertEquals(0, ofSpeaker.oomKills());
        assertEquals(0, controller.stop());
        assertEquals(0, speaker.stop());
    }

    @Test
    @Tag("jvm")
    void theMinimumOfTheJvmImageCausesNoWarning() {
        needsCgroups();
        Cgroup limits = Cgroup.create(lab.run(), "least-jvm", ONE_CPU_MILLIS, 100L << 20);
        ComponentProcess controller = lab.startController(List.of("--help"), Map.of(), Optional.of(limits));

        assertEquals(0, controller.process().awaitExit(TIMEOUT).orElseThrow());
        assertFalse(warnsOfTheMemoryLimit(controller));
    }

    private static boolean warnsOfTheMemoryLimit(ComponentProcess component) {
        return component.log().stream()
                .map(LogLine::text)
                .anyMatch(line -> line.contains("warning: the memory limit is too small for the JVM image")
                        && line.contains("resources.limits.memory"));
    }

    @Test
    @Tag("native")
    void theNativeBinaryTakesItsHeapSizeFromJavaOptsAndIgnoresJvmFlags() {
        ComponentProcess controller = lab.startController(
                List.of(), Map.of("JAVA_OPTS", "-XX:+UseG1GC -Xlog:gc* -Xmx80m --enable-preview"), Optional.empty());

        controller.awaitReady(TIMEOUT);

        assertEquals(
                80 << 20,
                controller
                        .metrics()
                        .value("jvm_memory_max_bytes{area=\"heap\"}")
                        .orElseThrow());
        assertEquals(0, controller.stop());
    }

    /** Uses an AOT cache that differs only in the JVM version that it records. */
    @Test
    @Tag("jvm")
    void anAotCacheOfAnotherJvmIsIgnoredWithAWarning() throws IOException, InterruptedException {
        needsCaches();
        ComponentProcess.Kind kind = ComponentProcess.Kind.CONTROLLER;
        String version = System.getProperty("java.vm.version");
        String foreign = "7".repeat(version.length());
        Path home = directory.resolve("controller");
        Files.createDirectories(home.resolve("aot"));
        for (String same : List.of("bin", "lib")) {
            Files.createSymbolicLink(home.resolve(same), kind.home().resolve(same));
        }
        byte[] cache = Files.readAllBytes(kind.home().resolve("aot/controller.aot"));
        replace(cache, "(" + version + ")", "(" + foreign + ")");
        Files.write(home.resolve("aot/controller.aot"), cache);

        BlockingQueue<LogLine> log = new LinkedBlockingQueue<>();
        Child child = lab.processes()
                .start(Command.of(
                                "foreign-cache",
                                List.of(home.resolve("bin/metallb-controller").toString(), "--webhook-mode=disabled"))
                        .in(lab.segment().namespace())
                        .withEnvironment(Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "KUBECONFIG",
                                lab.apiServer().kubeconfig("controller").toString(),
                                "METALLB_NAMESPACE",
                                lab.namespace()))
                        .onLine(line -> log.add(LogLine.parse(line))));
        LogLine warning = await(log, "aotCacheIgnored");
        await(log, "leaderAcquired");
        child.stop(TIMEOUT);

        assertEquals("warn", warning.level().toLowerCase(Locale.ROOT));
        assertTrue(
                warning.message()
                        .contains("it was created by a different JVM, " + System.getProperty("java.vm.name") + " ("
                                + foreign + ")"),
                warning::text);
        assertTrue(warning.field("file").endsWith("aot/controller.aot"), warning::text);
    }

    private static LogLine await(BlockingQueue<LogLine> log, String event) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            LogLine line = log.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            assertTrue(line != null, () -> "no " + event + " within " + TIMEOUT.toSeconds() + " s");
            if (line != null && line.event().equals(event)) {
                return line;
            }
        }
    }

    /** The header contains the version twice, for the VM and for the class library. */
    private static void replace(byte[] bytes, String from, String to) {
        byte[] wanted = from.getBytes(StandardCharsets.ISO_8859_1);
        int found = 0;
        for (int i = 0; i < 4096; i++) {
            if (Arrays.equals(wanted, Arrays.copyOfRange(bytes, i, i + wanted.length))) {
                System.arraycopy(to.getBytes(StandardCharsets.ISO_8859_1), 0, bytes, i, wanted.length);
                found++;
            }
        }
        assertEquals(2, found, "names of the JVM in the cache's header");
    }

    private static void assertMemoryError(Child child, ComponentProcess.Kind kind, String part) {
        String log = child.logTail(20);
        assertEquals(1, log.strip().lines().count(), log);
        assertTrue(log.startsWith("metallb-" + name(kind) + ": the memory limit is too small: /sys/fs/cgroup/"), log);
        assertTrue(log.contains(part), log);
        assertTrue(log.contains("set resources.limits.memory of the container to 128Mi or more"), log);
    }

    private static String name(ComponentProcess.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static void needsCgroups() {
        skipIf(Cgroup.unavailable());
    }

    private static void needsCaches() {
        for (ComponentProcess.Kind kind : ComponentProcess.Kind.values()) {
            Path cache = kind.home().resolve("aot").resolve(name(kind) + ".aot");
            skipIf(
                    Files.exists(cache)
                            ? Optional.empty()
                            : Optional.of("there is no " + cache + "; make dist makes it"));
        }
    }

    private static void skipIf(Optional<String> reason) {
        assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
    }
}
