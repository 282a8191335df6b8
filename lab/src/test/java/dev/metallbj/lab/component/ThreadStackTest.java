package dev.metallbj.lab.component;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the start scripts' JVM flags by page size and architecture. With 64 KiB pages, the JVM needs 448k stacks. */
class ThreadStackTest {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"4, 256k", "16, 256k", "64, 512k"})
    void largePagesNeedLargerStacks(int kibibytes, String stack) throws IOException {
        Path mappings = Files.writeString(directory.resolve("smaps"), """
                        aaaad0000000-aaaad0010000 r-xp 00000000 fe:00 4242      /opt/program
                        Size:                 64 kB
                        KernelPageSize:       %2d kB
                        MMUPageSize:          %2d kB
                        """.formatted(kibibytes, kibibytes));
        assertEquals(stack, stackBy(mappings));
    }

    @ParameterizedTest
    @CsvSource({"/proc/self/smaps", "/nowhere"})
    void thisMachineAndAnUnknownPageSizeUseTheDefaultStack(String mappings) {
        assertEquals("256k", stackBy(Path.of(mappings)));
    }

    @ParameterizedTest
    @CsvSource({
        "ld-linux-x86-64.so.2, -XX:StackShadowPages=10 -XX:+UnlockExperimentalVMOptions -XX:CodeCacheSegmentSize=32",
        "ld-linux-aarch64.so.1, ''"
    })
    void onlyX86GetsArchitectureFlags(String loader, String flag) throws IOException {
        Path mappings = Files.writeString(directory.resolve("maps"), """
                        aaaad0000000-aaaad0010000 r-xp 00000000 fe:00 4242      /usr/bin/dash
                        ffff80000000-ffff80020000 r-xp 00000000 fe:00 4243      /usr/lib/%s
                        """.formatted(loader));
        assertEquals(flag, call("processor_flags", mappings));
    }

    private static String stackBy(Path mappings) {
        return call("thread_stack", mappings);
    }

    private static String call(String function, Path mappings) {
        String script = ProjectFiles.get("runtime/src/main/dist/bin/" + function.replace('_', '-'))
                .toString();
        return Commands.run("sh", "-eu", "-c", ". \"$1\"; $3 \"$2\"", "sh", script, mappings.toString(), function)
                .strip();
    }
}
