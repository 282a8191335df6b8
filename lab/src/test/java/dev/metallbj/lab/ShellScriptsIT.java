package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the repository's shell scripts with ShellCheck, including those that are not committed yet. */
class ShellScriptsIT {
    /** These scripts predate the check and have findings. Do not add to the list. */
    private static final Set<String> UNCHECKED = Set.of(
            "controller/src/main/dist/bin/metallb-controller",
            "image/base.sh",
            "image/build.sh",
            "image/emulation.sh",
            "lab/apiserver/build.sh",
            "lab/helm/repository.sh",
            "runtime/src/main/dist/bin/start-jvm",
            "runtime/src/main/dist/bin/thread-stack",
            "speaker/src/main/dist/bin/metallb-speaker");

    @Test
    void scriptsPassShellCheck() {
        assumeTrue(Commands.find("shellcheck").isPresent(), "ShellCheck is not installed");
        assumeTrue(Files.exists(ProjectFiles.root().resolve(".git")), "the sources are not a git checkout");
        String root = ProjectFiles.root().toString();
        List<String> scripts = Commands.run(
                        "git", "-C", root, "grep", "--untracked", "-InE", "^#(!.*[/ ](ba)?sh$| shellcheck shell=)")
                .lines()
                .map(match -> match.split(":", 3))
                .filter(match -> match[1].equals("1") && !UNCHECKED.contains(match[0]))
                .map(match -> match[0])
                .toList();
        assertTrue(scripts.contains(".ci/run"), scripts::toString);
        for (String script : scripts) {
            // A failed command is reported with its standard error.
            Commands.run("sh", "-c", "cd \"$0\" && shellcheck --external-sources \"$1\" >&2", root, script);
        }
    }
}
