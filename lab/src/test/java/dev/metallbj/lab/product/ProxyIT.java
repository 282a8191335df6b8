package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the components with proxy variables, beside a real proxy that requires a password. */
@NeedsLab
class ProxyIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Path TINYPROXY = Path.of("/usr/bin/tinyproxy");
    private static final String OTHER_HOSTS = "*.example.com, my_host,[::1]";

    @Test
    void theApiServerIsReachedThroughTheProxyUnlessItIsExempt(@TempDir Path directory) throws IOException {
        assumeTrue(Files.isExecutable(TINYPROXY), "Tinyproxy is not installed; run lab/setup/packages.sh proxy");
        try (Lab lab = Lab.withSharedApiServer().nodes(1).withoutGossip().start()) {
            LabNode node = lab.nodes().getFirst();
            Child proxy = startProxy(lab, node, directory);
            Map<String, String> pod = lab.apiServer().podEnvironment(lab.user(ComponentProcess.Kind.CONTROLLER));
            String server = pod.get("KUBERNETES_SERVICE_HOST") + ":" + pod.get("KUBERNETES_SERVICE_PORT");
            String address = node.addresses().v4() + ":3128";

            lab.startController(
                            List.of(),
                            Map.of("HTTPS_PROXY", address, "NO_PROXY", OTHER_HOSTS + ", " + server),
                            Optional.empty())
                    .awaitReady(TIMEOUT);
            assertFalse(proxy.logTail(1000).contains("CONNECT " + server), () -> proxy.logTail(20));

            ComponentProcess speaker = lab.startSpeaker(
                    node,
                    List.of(),
                    Map.of(
                            "https_proxy",
                            "http://metallb:s3cret%2E@" + address,
                            "HTTPS_PROXY",
                            "",
                            "NO_PROXY",
                            OTHER_HOSTS,
                            "ALL_PROXY",
                            "socks5://" + address),
                    Optional.empty());
            speaker.awaitReady(TIMEOUT);
            assertTrue(proxy.logTail(1000).contains("CONNECT " + server), () -> proxy.logTail(20));
            assertFalse(speaker.process().logTail(1000).contains("s3cret"));
            assertEquals(0, speaker.stop());
        }
    }

    private static Child startProxy(Lab lab, LabNode node, Path directory) throws IOException {
        Path config = Files.writeString(directory.resolve("tinyproxy.conf"), """
                Port 3128
                Timeout 600
                LogLevel Info
                BasicAuth metallb s3cret.
                """);
        Child proxy = lab.processes()
                .start(Command.of("proxy", List.of(TINYPROXY.toString(), "-d", "-c", config.toString()))
                        .in(node.host().namespace()));
        assertTrue(Await.until(TIMEOUT, () -> proxy.logTail(100).contains("Accepting")), () -> proxy.logTail(20));
        return proxy;
    }
}
