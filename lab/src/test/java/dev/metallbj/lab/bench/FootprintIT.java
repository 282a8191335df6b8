package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.RequestKinds;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.image.NeedsImage;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that limits of 100m CPU and 100 MiB are enough for both components with 1,300 Services. Startup gets more CPU,
 * because at 100m it would be the longest wait of all tests; {@code make bench ONLY=startup} measures it.
 *
 * <p>The components come from the image. Without its AOT caches, their classes take memory that the kernel cannot
 * reclaim, and the controller's peak is within 5 MiB of the limit.
 */
@NeedsImage
class FootprintIT {
    private static final int SERVICES = 1_300;
    private static final int EXTRA_SERVICES = 50;
    private static final int STARTING_MILLI_CPU = 400;
    private static final int MILLI_CPU = 100;
    private static final long MEMORY = 100L << 20;
    /** The allowance for requests that are not per Service, such as list pages of 250 and minutes of Lease renewals. */
    private static final int FIXED_REQUESTS = 150;

    /** The class limits. They are about 3% above the measured counts. The speaker's includes the YAML parser. */
    private static final int CONTROLLER_CLASSES = 7_900;

    private static final int SPEAKER_CLASSES = 8_200;
    private static final int MIN_CLASSES = 3_000; // a lower count means that class logging failed
    private static final int MAX_THREADS = 34; // when idle
    private static final Duration TIMEOUT = Duration.ofSeconds(150);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Progress progress = new Progress(System.out);
    private Lab lab;

    @BeforeEach
    void build(@TempDir Path directory) {
        Optional<String> reason = Cgroup.unavailable();
        assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
        Build image = Build.unpack("image", ProjectFiles.image(), directory);
        lab = BenchLab.startAudited(Lab.builder().nodes(3).dist(image.dist()), progress);
    }

    @AfterEach
    void remove() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void bothComponentsWorkWithinTheirLimits() {
        progress.step("creating " + SERVICES + " Services");
        ManyServices services = ManyServices.create(lab, SERVICES);
        Cgroup controllerLimits = Cgroup.create(lab.run(), "controller", STARTING_MILLI_CPU, MEMORY);
        Cgroup speakerLimits = Cgroup.create(lab.run(), "speaker", STARTING_MILLI_CPU, MEMORY);
        LabNode node = lab.nodes().getFirst();

        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE)) {
            progress.step("starting both components");
            ComponentProcess controller =
                    lab.startController(List.of(), logClasses("controller"), Optional.of(controllerLimits));
            ComponentProcess speaker =
                    lab.startSpeaker(node, List.of(), logClasses("speaker"), Optional.of(speakerLimits));

            await(controller, controllerLimits, () -> watch.count() == SERVICES);
            assertEquals(SERVICES, watch.count(), () -> "Services with an address; " + state(controller));
            progress.step("all addresses are assigned");

            int share = AnnouncementCounter.share(
                    node, lab.nodes(), watch.addresses().values());
            await(speaker, speakerLimits, () -> AnnouncementCounter.count(speaker) == share);
            assertEquals(share, AnnouncementCounter.count(speaker), () -> "Services announced; " + state(speaker));
            progress.step("the speaker announces its share, " + share);

            controllerLimits.limitCpu(MILLI_CPU);
            speakerLimits.limitCpu(MILLI_CPU);
            assertHandlesExtraServices(services, watch, controller, speaker);
            assertHealthy(controller, controllerLimits);
            assertHealthy(speaker, speakerLimits);
            assertRequestCounts(AnnouncementCounter.share(
                    node, lab.nodes(), watch.addresses().values()));
            assertThreadCount(controller, "controller");
            assertThreadCount(speaker, "speaker");
            if (!ProjectFiles.isNative()) {
                assertClassCount("controller", CONTROLLER_CLASSES);
                assertClassCount("speaker", SPEAKER_CLASSES);
            }
        }
    }

    /** Each class costs about 7 KiB of memory. */
    private void assertClassCount(String name, int classes) {
        int loaded = loadedClasses(name);
        progress.step("%s: %d classes".formatted(name, loaded));
        assertTrue(
                loaded > MIN_CLASSES && loaded <= classes,
                () -> name + " has loaded " + loaded + " classes, want " + classes);
    }

    /** Each thread costs about 100 KiB of memory. */
    private void assertThreadCount(ComponentProcess component, String name) {
        // The threads that write statuses and Events exit after ten idle seconds.
        Await.every(POLL_INTERVAL, TIMEOUT, () -> threads(component) <= MAX_THREADS);
        int threads = threads(component);
        progress.step("%s: %d threads when idle".formatted(name, threads));
        assertTrue(threads <= MAX_THREADS, () -> name + " has " + threads + " threads, want at most " + MAX_THREADS);
    }

    private static int threads(ComponentProcess component) {
        return ProcessUsage.of(component.process().pid()).threads();
    }

    private Map<String, String> logClasses(String name) {
        return Map.of("JAVA_OPTS", "-Xlog:class+load:file=" + classLog(name) + "::filecount=0");
    }

    private Path classLog(String name) {
        return lab.run().directory().resolve(name + ".loaded");
    }

    private int loadedClasses(String name) {
        try (Stream<String> lines = Files.lines(classLog(name), StandardCharsets.ISO_8859_1)) {
            return (int) lines.filter(line -> line.contains(" source: ")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Checks the requests per Service. The controller writes a status and an Event. The announcing speaker writes a
     * ServiceL2Status, its status and an Event.
     */
    private void assertRequestCounts(int share) {
        assertTrue(
                Await.every(
                        POLL_INTERVAL,
                        TIMEOUT,
                        () -> requests(ComponentProcess.Kind.SPEAKER).count("create", "events") >= share),
                () -> "an Event for each of " + share + ": " + requests(ComponentProcess.Kind.SPEAKER));
        RequestKinds controller = requests(ComponentProcess.Kind.CONTROLLER);
        RequestKinds speaker = requests(ComponentProcess.Kind.SPEAKER);
        progress.step("requests of the controller " + controller.counts() + ", of the speaker " + speaker.counts());
        assertEquals(SERVICES + EXTRA_SERVICES, controller.count("patch", "services/status"), "statuses");
        assertTrue(controller.total() <= 2 * (SERVICES + EXTRA_SERVICES) + FIXED_REQUESTS, controller::toString);
        assertTrue(speaker.total() <= 3 * share + FIXED_REQUESTS, speaker::toString);
    }

    private RequestKinds requests(ComponentProcess.Kind kind) {
        return lab.apiServer().requestsOf(lab.user(kind));
    }

    /** Checks that 50 more Services are assigned and announced under the current limits. */
    private void assertHandlesExtraServices(
            ManyServices services, AddressWatch watch, ComponentProcess controller, ComponentProcess speaker) {
        services.grow(SERVICES + EXTRA_SERVICES);
        assertTrue(
                watch.awaitCount(SERVICES + EXTRA_SERVICES, TIMEOUT), () -> "further Services; " + state(controller));
        int share = AnnouncementCounter.share(
                lab.nodes().getFirst(), lab.nodes(), watch.addresses().values());
        assertTrue(
                Await.every(POLL_INTERVAL, TIMEOUT, () -> AnnouncementCounter.count(speaker) == share),
                () -> "further Services announced; " + state(speaker));
    }

    /** Waits until the condition is true, or the process has exited or been OOM-killed. */
    private static void await(ComponentProcess component, Cgroup limits, BooleanSupplier condition) {
        Await.every(
                POLL_INTERVAL,
                TIMEOUT,
                () -> condition.getAsBoolean() || !component.process().isAlive() || limits.oomKills() > 0);
    }

    private void assertHealthy(ComponentProcess component, Cgroup limits) {
        assertEquals(0, limits.oomKills(), () -> "OOM kills; " + state(component));
        assertTrue(component.process().isAlive(), () -> state(component));
        assertTrue(Await.every(POLL_INTERVAL, TIMEOUT, component::isReady), () -> "not ready; " + state(component));
        assertTrue(component.isHealthy(), () -> "not healthy; " + state(component));
        ProcessUsage usage = ProcessUsage.of(component.process().pid());
        progress.step("%s: RSS %d MiB, anonymous %d MiB, %d threads, CPU %.1f s, cgroup's peak %d MiB"
                .formatted(
                        component.process().name(),
                        usage.residentBytes() >> 20,
                        usage.anonymousBytes() >> 20,
                        usage.threads(),
                        usage.cpu().toMillis() / 1e3,
                        limits.memoryPeak() >> 20));
    }

    private static String state(ComponentProcess component) {
        return component + ", exit code " + component.process().exitCode() + "; its log ends with:\n"
                + component.process().logTail(20);
    }
}
