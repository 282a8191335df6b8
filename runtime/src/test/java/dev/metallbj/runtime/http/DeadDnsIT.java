package dev.metallbj.runtime.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the HTTPS server in a network namespace whose DNS server never responds. The clients' address is not in
 * /etc/hosts.
 */
@Tag("netns")
class DeadDnsIT {

    private static final String NETWORK = """
            set -eu
            mount --bind "$1/resolv.conf" /etc/resolv.conf
            ip link set lo up
            ip link add hole type veth peer name bottom
            ip addr add 198.51.100.1/24 dev hole
            ip link set hole up
            ip link set bottom up
            ip neigh add 198.51.100.53 lladdr 02:00:00:00:00:01 dev hole
            shift
            exec "$@"
            """;

    @TempDir
    Path folder = Path.of("");

    @Test
    void theWebhookPortRespondsWithoutWaitingForDns() throws Exception {
        String skipReason = skipReason();
        assumeTrue(skipReason.isEmpty(), skipReason);
        Files.writeString(folder.resolve("resolv.conf"), "nameserver 198.51.100.53\noptions timeout:2 attempts:1\n");
        Certificates.write(folder, "EC", "pkcs8");

        Map<String, Long> ms = run();
        System.out.println("without DNS, ms: " + ms);
        long lookUp = ms.getOrDefault("lookUp", 0L);
        assertTrue(lookUp >= 1500, "the name server answers, or its network is unreachable: " + ms);
        long median = ms.getOrDefault("median", Long.MAX_VALUE);
        assertTrue(median < 200, ms::toString);
        assertTrue(ms.getOrDefault("longest", Long.MAX_VALUE) < lookUp, ms::toString);
    }

    /** Runs the child, and returns its {@code name milliseconds} lines. */
    private Map<String, Long> run() throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "sh",
                        "-c",
                        NETWORK,
                        "sh",
                        folder.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DeadDnsCalls.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        String text = Files.readString(output);
        assertEquals(0, process.waitFor(), text);
        Map<String, Long> ms = new TreeMap<>();
        for (String line : text.lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            if (words.size() == 2 && words.get(1).matches("\\d+")) {
                ms.put(words.get(0), Long.parseLong(words.get(1)));
            }
        }
        return ms;
    }

    /** Returns why no network namespace can be created, or empty if it can. */
    private static String skipReason() throws Exception {
        Process process = new ProcessBuilder("unshare", "--net", "--mount", "ip", "link", "add", "x", "type", "veth")
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? "" : "this user may not make networks: " + said.strip();
    }
}
