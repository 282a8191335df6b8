package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import dev.metallbj.lab.project.BuildScript;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Debian packages that {@code lab/devices/build.sh} has unpacked below {@code root}, without installing them. */
record UnpackedPackages(Path root) {
    /** Downloads a set of packages unless it is cached. Skips the test if the machine cannot use them. */
    static UnpackedPackages of(String set) {
        assumeTrue(Commands.find("apt-get").isPresent(), "apt-get is missing, so Debian's packages cannot be unpacked");
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the network device tests need amd64");
        KernelFeature.findMissing(KernelFeature.TUN).ifPresent(reason -> abort(reason));
        return new UnpackedPackages(BuildScript.run("lab/devices/build.sh", set));
    }

    /** Returns a command line that finds the packages' executables and libraries. It may begin with variables. */
    List<String> command(List<String> words) {
        String path = Stream.of("usr/bin", "usr/sbin", "sbin", "usr/lib/openvswitch-switch")
                .map(directory -> root.resolve(directory) + ":")
                .collect(Collectors.joining());
        List<String> command = new ArrayList<>(List.of(
                "env",
                "PATH=" + path + "/usr/sbin:/usr/bin:/sbin:/bin",
                "LD_LIBRARY_PATH=" + root.resolve("usr/lib/x86_64-linux-gnu")));
        command.addAll(words);
        return command;
    }
}
