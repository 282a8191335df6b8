package dev.metallbj.lab.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the kernel parameters of a namespace. */
@NeedsLab
class NamespaceIT {
    @Test
    void theSettingsOfAnUbuntuHostWithDockerAreReset() throws IOException {
        try (Run run = Run.begin()) {
            Namespace namespace = Namespace.create(run, "settings");
            namespace.sysctl("ipv4/ip_forward", "1");
            namespace.sysctl("ipv4/conf/all/rp_filter", "2");
            namespace.sysctl("ipv4/conf/default/rp_filter", "2");

            namespace.resetInheritedSettings();

            namespace.ip("link", "add", "eth0", "type", "bridge");
            for (String key :
                    List.of("ip_forward", "conf/eth0/forwarding", "conf/all/rp_filter", "conf/eth0/rp_filter")) {
                assertEquals(
                        "0",
                        namespace
                                .call(() -> Files.readAllLines(Path.of("/proc/sys/net/ipv4", key)))
                                .getFirst(),
                        key);
            }
        }
    }

    @Test
    void aParameterIsLookedUpInTheNamespace() {
        try (Run run = Run.begin()) {
            Namespace namespace = Namespace.create(run, "lookup");
            assertFalse(namespace.hasSysctl("ipv4/conf/lookup0/forwarding"));

            namespace.ip("link", "add", "lookup0", "type", "bridge");

            assertTrue(namespace.hasSysctl("ipv4/conf/lookup0/forwarding"));
        }
    }
}
