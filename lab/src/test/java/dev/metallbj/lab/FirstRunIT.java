package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the advice of {@code make demo} on a machine without its tools, and where it finds micromamba. */
@NeedsLab
class FirstRunIT {
    /** The environment of sudo, with only basic commands, an empty /usr/local/bin and a user of its own. */
    private static final String BARE_MACHINE = """
            mkdir -p bin root/.local/bin user/.local/bin
            mount -t tmpfs tmpfs bin
            for name in bash cut dirname getent grep id install make paste sed sort uname; do
              ln -s "$(type -P $name)" bin
            done
            echo "user:x:1000:1000::$PWD/user:/bin/sh" >passwd
            mount --bind passwd /etc/passwd
            mount -t tmpfs tmpfs /usr/local/bin
            export PATH=$PWD/bin HOME=$PWD/root SUDO_USER=user
            exec 2>&1
            """;

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"/usr/local/bin", "root/.local/bin", "user/.local/bin"})
    void findsMicromambaOutsideThePath(String location) {
        String output = run("install /dev/null " + location + "/micromamba; $0/lab/setup/packages.sh apiserver");

        assertEquals("exit code 0", output);
    }

    @Test
    void advisesInstallingMicromambaWhereRootFindsIt() {
        String output = run("$0/lab/setup/packages.sh apiserver");

        assertTrue(output.contains("\n  sudo curl -fsSL -o /usr/local/bin/micromamba https://"), output);
        assertTrue(output.endsWith("\n  sudo chmod 755 /usr/local/bin/micromamba\nexit code 2"), output);
    }

    @Test
    void asksForLinuxBeforeAnyTool() {
        String output = run("uname() { echo Darwin; }; export -f uname; make -sC $0 demo");

        assertTrue(output.startsWith("The demo needs Linux, but this system is Darwin."), output);
        assertTrue(output.endsWith("exit code 2"), output);
    }

    private String run(String commands) {
        String script = BARE_MACHINE + "set +e; IFS=; " + commands + "; echo exit code $?";
        return Commands.run(
                        "env",
                        "-i",
                        "--chdir=" + directory,
                        "PATH=" + System.getenv("PATH"),
                        "unshare",
                        "--mount",
                        "bash",
                        "-ec",
                        script,
                        ProjectFiles.root().toString())
                .strip();
    }
}
