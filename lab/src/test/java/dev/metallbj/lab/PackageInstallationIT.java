package dev.metallbj.lab;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs lab/setup/packages.sh with the real apt and dpkg, in a temporary root that has a repository of one package. */
@NeedsLab
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PackageInstallationIT {
    private static final String CREATE_ROOT = """
            cd "$0"
            mkdir -p etc/apt/apt.conf.d etc/apt/preferences.d var/lib/apt/lists/partial var/lib/dpkg var/log/apt \
              var/cache/apt/archives/partial repository package/DEBIAN package/sbin sbin
            cp /usr/sbin/nft /usr/sbin/ldconfig* package/sbin
            touch var/lib/dpkg/status package/installed
            chmod 755 package/DEBIAN
            printf '%s\\n' 'Package: nftables' 'Provides: iproute2, libpcap0.8' 'Version: 1' 'Architecture: all' \
              'Maintainer: test' 'Description: test' >package/DEBIAN/control
            dpkg-deb --build package repository/test.deb
            { cat package/DEBIAN/control
              echo 'Filename: ./test.deb'
              echo "Size: $(stat -c %s repository/test.deb)"
              echo "SHA256: $(sha256sum repository/test.deb | cut -c 1-64)"
            } >repository/Packages
            echo "deb [trusted=yes] file:$0/repository ./" >etc/apt/sources.list
            cat >apt.conf <<END
            Dir "$0/";
            Dir::State::status "$0/var/lib/dpkg/status";
            APT::Sandbox::User "root";
            DPkg::Options { "--root=$0"; "--log=$0/var/log/dpkg.log"; "--force-bad-path"; };
            END
            """;

    @TempDir
    Path root = Path.of("");

    @BeforeEach
    void createRoot() {
        assumeTrue(Commands.find("apt-get").isPresent(), "apt-get is missing");
        Commands.run("sh", "-ec", CREATE_ROOT, root.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"var/lib/dpkg/lock-frontend", "var/lib/apt/lists/lock"})
    void waitsForAnotherPackageManager(String lock) throws Exception {
        Process script;
        try (FileChannel otherManager = FileChannel.open(root.resolve(lock), CREATE, WRITE)) {
            otherManager.lock();
            script = start("network");
            String waiting = script.inputReader()
                    .lines()
                    .filter(line -> line.startsWith("Waiting"))
                    .findFirst()
                    .orElse("the script did not wait");
            assertTrue(waiting.contains(lock), waiting);
            assertFalse(Files.exists(policy()), "the other package manager could not start its services");
        }

        assertEquals(List.of(), remainingOutput(script));
        assertEquals(0, script.waitFor());
        assertTrue(Files.exists(root.resolve("installed")));
        assertFalse(Files.exists(policy()));
    }

    @Test
    void reportsOtherErrorsWithoutWaiting() throws Exception {
        Files.writeString(root.resolve("etc/apt/sources.list"), "");

        Process script = start("network");

        List<String> output = remainingOutput(script);
        assertEquals(2, script.waitFor());
        assertTrue(output.contains("E: Unable to locate package nftables"), output::toString);
        assertFalse(Files.exists(policy()));
    }

    @Test
    void listsAllMissingSoftwareAtOnce() throws Exception {
        Files.writeString(root.resolve("etc/apt/sources.list"), "");

        Process script = start("network --optional routers");

        String output = String.join("\n", remainingOutput(script));
        assertEquals(2, script.waitFor());
        assertTrue(output.contains("  nftables (nft)\n") && output.contains("  BIRD 2 (birdc, optional)\n"), output);
        assertTrue(output.lines().anyMatch(line -> line.matches("  apt-get install .* nftables .*bird2.*")), output);
    }

    /** Hides the machine's /usr/sbin, so that the script misses nft and writes its policy to the temporary root. */
    private Process start(String arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        "mount --bind \"$0/sbin\" /usr/sbin && exec \"$1\" " + arguments,
                        root.toString(),
                        ProjectFiles.get("lab/setup/packages.sh").toString())
                .redirectErrorStream(true);
        builder.environment().put("APT_CONFIG", root.resolve("apt.conf").toString());
        builder.environment().put("DPKG_ADMINDIR", root.resolve("var/lib/dpkg").toString());
        builder.environment().remove("SUDO_USER");
        return builder.start();
    }

    private Path policy() {
        return root.resolve("sbin/policy-rc.d");
    }

    private static List<String> remainingOutput(Process script) throws IOException {
        try (BufferedReader output = script.inputReader()) {
            return output.lines().toList();
        }
    }
}
