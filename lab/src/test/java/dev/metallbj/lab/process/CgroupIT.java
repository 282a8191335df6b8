package dev.metallbj.lab.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CgroupIT {
    private Run run;

    @BeforeEach
    void begin() {
        Optional<String> reason = Cgroup.unavailable();
        assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
        run = Run.begin();
    }

    @AfterEach
    void end() {
        if (run != null) {
            run.close();
        }
    }

    @Test
    void aProcessThatTakesTooMuchMemoryIsKilledAndCounted() {
        Cgroup cgroup = Cgroup.create(run, "memory", 1000, 16 << 20);
        Child child = new Processes(run)
                .start(shell("x=aaaaaaaa; while true; do x=$x$x; done").within(cgroup));

        assertEquals(128 + 9, child.awaitExit(Duration.ofSeconds(30)).orElseThrow());
        assertEquals(1, cgroup.oomKills());
    }

    @Test
    void aCpuLimitThrottlesTheProcess() {
        Cgroup cgroup = Cgroup.create(run, "cpu", 100, 64 << 20);
        long begin = System.nanoTime();
        Child child = new Processes(run)
                .start(shell("exec timeout 1 sh -c 'while :; do :; done'").within(cgroup));
        int timedOut = 124;
        assertEquals(timedOut, child.awaitExit(Duration.ofSeconds(60)).orElseThrow());
        Duration took = Duration.ofNanos(System.nanoTime() - begin);

        assertEquals(0, cgroup.oomKills());
        assertTrue(cgroup.memoryPeak() > 0);
        assertTrue(cgroup.workingSet() <= cgroup.memoryPeak());
        assertNotEquals(Duration.ZERO, cgroup.cpuTime());
        // With a tenth of a CPU, the process is throttled most of the time.
        assertTrue(
                took.toMillis() > 4 * cgroup.cpuTime().toMillis(), () -> took + " for " + cgroup.cpuTime() + " of CPU");
        assertNotEquals(Duration.ZERO, cgroup.throttled());
    }

    @Test
    void aProcessInANetworkNamespaceReadsItsLimitAndTheHostKeepsItsMountOptions() throws IOException {
        assumeTrue(Requirements.check().isEmpty(), () -> Requirements.check().orElse(""));
        List<String> mounts = cgroupMounts();
        Cgroup cgroup = Cgroup.create(run, "namespace", 1000, 64 << 20);
        Child child = new Processes(run)
                .start(shell("cat " + cgroup.memoryLimitFile())
                        .in(NetworkSegment.create(run).namespace())
                        .within(cgroup));

        assertEquals(0, child.awaitExit(Duration.ofSeconds(30)).orElseThrow(), () -> child.logTail(10));
        assertEquals(Integer.toString(64 << 20), Files.readAllLines(child.log()).getLast());
        assertEquals(mounts, cgroupMounts());
    }

    private static List<String> cgroupMounts() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(line -> line.contains(" " + CgroupHierarchy.ROOT))
                .toList();
    }

    @Test
    void theCgroupIsRemovedWithItsRun() {
        Cgroup cgroup = Cgroup.create(run, "gone", 100, 64 << 20);
        Path folder = cgroup.processFiles().getFirst().getParent();
        new Processes(run)
                .start(Command.of("sleep", List.of("sleep", "60"))
                        .within(cgroup)); // no shell, because its child would outlive it
        assertTrue(Files.exists(folder));
        run.close();
        assertFalse(Files.exists(folder));
    }

    private static Command shell(String script) {
        return Command.of("shell", List.of("/bin/sh", "-c", script));
    }
}
