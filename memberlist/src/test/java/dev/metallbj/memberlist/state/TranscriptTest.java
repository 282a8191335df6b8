package dev.metallbj.memberlist.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays the scenario transcripts. {@code -Dtranscripts.write=true} regenerates them; review the changes before you
 * commit them.
 */
final class TranscriptTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/transcripts");

    @TestFactory
    List<DynamicTest> scenariosMatchTheirTranscripts() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)))
                    .toList();
        }
    }

    private static void check(Path file) throws IOException {
        String expected = Files.readString(file);
        String actual = Transcript.replay(expected);
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(file, actual);
        } else {
            assertEquals(expected, actual);
        }
    }
}
