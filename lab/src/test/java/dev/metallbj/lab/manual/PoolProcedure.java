package dev.metallbj.lab.manual;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A procedure of the manual that changes pools or Services.
 *
 * @param steps the shell commands of its code blocks. An {@code sh} block is one step, a manifest becomes a command that
 *     saves it as {@code pools.yaml}, and any other block has one step per line.
 */
public record PoolProcedure(List<String> steps) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(sh)?\\n(.*?)\\n *```$");

    /** Reads the section with this heading from a page, whose path is relative to the project's root. */
    public static PoolProcedure read(String page, String heading) throws IOException {
        String markdown = Files.readString(ProjectFiles.get(page));
        String section = markdown.split("(?m)^#+ " + heading + "$", 2)[1].split("(?m)^#+ ", 2)[0];
        return new PoolProcedure(
                BLOCK.matcher(section).results().flatMap(PoolProcedure::toSteps).toList());
    }

    private static Stream<String> toSteps(MatchResult block) {
        String text = block.group(2).stripIndent();
        if (block.group(1) != null) {
            return Stream.of(text);
        }
        return text.startsWith("apiVersion") ? Stream.of("cat > pools.yaml <<EOT\n" + text + "\nEOT") : text.lines();
    }
}
