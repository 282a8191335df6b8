package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the lab names a missing kernel module, device or privilege. */
@NeedsLab
class RequirementsIT {
    @Test
    void aMissingModuleIsNamed() {
        KernelFeature absent = KernelFeature.module("absent", "ip link add one type absent");

        String message = assertThrows(
                        IllegalStateException.class, () -> KernelFeature.require(KernelFeature.VETH, absent))
                .toString();

        assertTrue(message.contains("the kernel module absent is missing; run modprobe absent on the host"), message);
    }

    @Test
    void aMissingDeviceIsNamed() {
        String message = checkUnder("unshare", "--mount", "sh", "-c", "mount -t tmpfs dev /dev && exec \"$@\"", "sh");

        assertTrue(message.startsWith("the device /dev/net/tun is missing; run modprobe tun"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -net_admin,-sys_admin | CAP_NET_ADMIN, CAP_SYS_ADMIN
            -net_raw              | CAP_NET_RAW
            """)
    void missingCapabilitiesAreNamed(String dropped, String names) {
        assertEquals(
                "root lacks " + names + "; start the container with --privileged",
                checkUnder("setpriv", "--bounding-set=" + dropped, "--inh-caps=-all"));
    }

    /** Runs {@link Check} in another JVM, with a command that restricts it. */
    private static String checkUnder(String... wrapper) {
        List<String> command = new ArrayList<>(List.of(wrapper));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Check.class.getName()));
        return Commands.run(command.toArray(String[]::new));
    }

    static final class Check {
        private Check() {}

        public static void main(String[] args) {
            Requirements.check()
                    .or(() -> KernelFeature.findMissing(KernelFeature.TUN))
                    .ifPresent(System.out::print);
        }
    }
}
