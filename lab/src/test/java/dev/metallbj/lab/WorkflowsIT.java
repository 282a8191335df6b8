package dev.metallbj.lab;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.BuildScript;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Checks the GitHub Actions workflows with actionlint, as {@code make lint-workflows} does. */
class WorkflowsIT {
    @Test
    void workflowsPassActionlint() throws IOException {
        List<String> command = new ArrayList<>(List.of(actionlint().toString(), "-shellcheck=", "-pyflakes="));
        try (Stream<Path> files = Files.list(ProjectFiles.get(".github/workflows"))) {
            files.map(Path::toString).sorted().forEach(command::add);
        }
        Commands.run(command.toArray(String[]::new));
    }

    private static Path actionlint() {
        try {
            return BuildScript.run("lab/actionlint/build.sh").resolve("actionlint");
        } catch (IllegalStateException e) {
            return Assumptions.abort(e.getMessage());
        }
    }
}
