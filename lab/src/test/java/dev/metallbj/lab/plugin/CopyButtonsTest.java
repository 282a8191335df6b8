package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@link SuggestedCommandsIT} knows every source of the commands that the status page offers to copy. */
class CopyButtonsTest {
    static final String SCRIPTS = "controller/src/main/resources/dev/metallbj/controller/diagnosis/page/";

    @Test
    void everyCommandInAMessageIsASuggestedCommand() throws IOException {
        assertEquals(
                List.of("SuggestedCommand.java"),
                linesWith("^(?! *//).*`", "controller/src/main/java", "speaker/src/main/java", "crds/src/main/java"),
                "the page makes a Copy button for text between backticks; add a SuggestedCommand instead");
    }

    @Test
    void theScriptsOfferNoOtherCommands() throws IOException {
        assertEquals(
                List.of("format.js", "help.js", "help.js", "page.js"),
                linesWith("(?<!function )\\bcommand\\(", SCRIPTS),
                "run the new command in SuggestedCommandsIT");
    }

    /** Returns the file name of each line that matches, sorted. */
    private static List<String> linesWith(String regex, String... directories) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> names = new ArrayList<>();
        for (String directory : directories) {
            try (Stream<Path> files = Files.walk(ProjectFiles.get(directory))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.readAllLines(file).stream()
                            .filter(pattern.asPredicate())
                            .forEach(_ -> names.add(file.getFileName().toString()));
                }
            }
        }
        return names.stream().sorted().toList();
    }
}
