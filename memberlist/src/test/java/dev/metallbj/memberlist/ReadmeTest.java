package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.memberlist.state.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the README's example. Only its addresses are replaced, because they may be in use. */
class ReadmeTest {
    private static final String BEGIN = "```java\n";

    @TempDir
    private Path directory;

    @Test
    void theExampleRuns() throws IOException, InterruptedException {
        String page = Files.readString(Path.of("README.md"));
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        String example = page.substring(begin, page.indexOf("```", begin))
                .replace("127.0.0.1", Endpoint.text(Loopback.next()))
                .replace("127.0.0.2", Endpoint.text(Loopback.next()));
        Path source = Files.writeString(directory.resolve("Example.java"), example);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        source.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertEquals("b is ALIVE", process.inputReader().readLine());
        assertEquals(0, process.waitFor());
    }
}
