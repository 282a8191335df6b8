package dev.metallbj.lab.component;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Run;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the start scripts derive {@code -Xmx} from the container's memory limit, so that raising it is enough. */
class HeapSizeIT {
    @ParameterizedTest
    @CsvSource({"80, 40", "100, 40", "200, 115", "8000, 1024"})
    void theHeapFollowsTheMemoryLimit(long limitMiB, int heapMiB) {
        assumeTrue(Cgroup.unavailable().isEmpty(), () -> Cgroup.unavailable().orElse(""));
        String script =
                ProjectFiles.get("runtime/src/main/dist/bin/memory-limit").toString();
        try (Run run = Run.begin()) {
            Cgroup limits = Cgroup.create(run, "heap", 1000, limitMiB << 20);
            Child child = new Processes(run)
                    .start(Command.of(
                                    "heap",
                                    List.of(
                                            "/bin/sh",
                                            "-eu",
                                            "-c",
                                            ". " + script + "; [ $(heap_size 40) = " + heapMiB + " ]"))
                            .within(limits));
            assertEquals(0, child.awaitExit(Duration.ofSeconds(30)).orElseThrow());
        }
    }
}
