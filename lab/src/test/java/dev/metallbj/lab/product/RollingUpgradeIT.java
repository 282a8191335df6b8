package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.product.ServiceMonitor.History;
import dev.metallbj.lab.product.ServiceMonitor.Sample;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.Release;
import dev.metallbj.lab.run.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Repeats a rolling upgrade from the previous release and its rollback, with the components as processes. No IP may
 * move or become unreachable for a client whose neighbor cache entries expire after a second.
 *
 * <p>{@code -Dupgrade.rounds=N} sets the number of round trips. {@code -Dupgrade.from=DIRECTORY} uses another build
 * with the layout of {@code target/dist} instead of the release.
 */
@NeedsLab
@Alone
@Tag("release")
class RollingUpgradeIT {

    private static final int ROUNDS = Integer.getInteger("upgrade.rounds", 10);
    private static final int SERVICES = 6;

    /** The time between the old and the new Pod in a rolling update. */
    private static final Duration POD_RESTART_DELAY = Duration.ofSeconds(2);

    /** A rolling update replaces the next Pod only after the kubelet's next readiness probe. */
    private static final Duration READINESS_PROBE_PERIOD = Duration.ofSeconds(1);

    /** The speakers change their rule set ten seconds after the last one was replaced. */
    private static final Duration SETTLING_PERIOD = Duration.ofSeconds(12);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: [192.0.2.0/24, 198.51.100.200/29, "2001:db8:100::/64"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            """;

    private final List<IpAddress> ips = new ArrayList<>();

    /** The spare ports keep {@code rp_filter=0}, because 0.8.6 replies on them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noIpMoves(boolean hasSparePorts, @TempDir Path directory) {
        String other = System.getProperty("upgrade.from", "");
        Path release = other.isEmpty() ? unpackRelease(directory) : Path.of(other);
        try (ProductFixture product = ProductFixture.startIn(startLab(release, hasSparePorts))) {
            Lab lab = product.lab();
            lab.client().shortenNeighborTimeouts();
            product.awaitMembers(lab.nodes().size());
            lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of());
            for (int i = 1; i <= SERVICES; i++) {
                // Every second IP is in the nodes' subnet.
                String v4 = i % 2 == 0 ? "198.51.100." + (200 + i) : "192.0.2." + i;
                var service = new DualStackService(
                        "default", "web-" + i, IpAddress.parse(v4), IpAddress.parse("2001:db8:100::" + i));
                service.create(lab, "Cluster");
                product.serveEverywhere(service.namespace(), service.name());
                ips.addAll(service.ips());
            }
            for (int round = 1; round <= ROUNDS; round++) {
                roll("upgrade " + round, product, ProjectFiles.dist());
                roll("rollback " + round, product, release);
            }
        }
    }

    private static Lab startLab(Path release, boolean hasSparePorts) {
        Lab.Builder builder = Lab.withSharedApiServer().dist(release);
        if (!hasSparePorts) {
            return builder.start();
        }
        Lab lab = builder.interfaces("eth0", SparePort.NAME).start();
        lab.nodes().forEach(SparePort::unconfigure);
        return lab;
    }

    private static Path unpackRelease(Path directory) {
        Path archive = Release.previous().build().resolve("image.tar");
        return Build.unpack("previous", archive, directory).dist();
    }

    private void roll(String step, ProductFixture product, Path build) {
        Lab lab = product.lab();
        List<ComponentProcess> speakers = new ArrayList<>(product.speakers());
        try (ServiceMonitor monitor = ServiceMonitor.start(lab, lab.client(), DualStackService.PORT)) {
            ips.forEach(monitor::watch);
            assertTrue(
                    Await.until(
                            TIMEOUT, () -> histories(monitor).stream().allMatch(ip -> ip.endsWith(Sample::isServed))),
                    () -> "before " + step + ": " + histories(monitor));
            product.replaceController(build);
            for (LabNode node : lab.nodes()) {
                node.terminateSpeakerPod(lab.namespace());
                assertEquals(0, product.speaker(node).stop());
                Await.pause(POD_RESTART_DELAY);
                product.startSpeakerOf(build, node).awaitReady(START_TIMEOUT);
                Await.pause(READINESS_PROBE_PERIOD);
            }
            product.awaitReady();
            Await.pause(SETTLING_PERIOD);
            speakers.addAll(product.speakers());

            List<History> seen = histories(monitor);
            System.out.printf(
                    "%s: %d of %d checks failed%n",
                    step,
                    seen.stream()
                            .flatMap(ip -> ip.samples().stream())
                            .filter(sample -> !sample.isServed())
                            .count(),
                    seen.stream().mapToInt(ip -> ip.samples().size()).sum());
            List<History> disturbed =
                    seen.stream().filter(RollingUpgradeIT::isDisturbed).toList();
            assertTrue(disturbed.isEmpty(), () -> step + ": " + disturbed + logs(speakers));
        }
    }

    private List<History> histories(ServiceMonitor monitor) {
        return ips.stream()
                .map(ip -> monitor.history(ip).from(Sample::isServed))
                .toList();
    }

    /** A single check may time out on a busy machine. Two in a row mean an outage of at least half a second. */
    private static boolean isDisturbed(History history) {
        Optional<String> node = history.samples().getFirst().server();
        return history.servers().size() > 1
                || history.samples().stream()
                        .anyMatch(sample -> !Set.of(node.orElseThrow()).containsAll(sample.announcers()))
                || !history.longest(sample -> !sample.isServed()).isZero();
    }

    private static String logs(List<ComponentProcess> speakers) {
        return speakers.stream()
                .map(speaker -> "\nthe log of " + speaker + ":\n"
                        + speaker.log().stream()
                                .filter(line -> !line.event().equals("gratuitousBurst"))
                                .map(LogLine::text)
                                .collect(Collectors.joining("\n")))
                .collect(Collectors.joining());
    }
}
