package dev.metallbj.lab.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.MetricsScrape;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.capture.CaptureDependencies;
import dev.metallbj.speaker.layer2.capture.CaptureMetrics;
import dev.metallbj.speaker.layer2.capture.Captures;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.membership.PauseDetector;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import dev.metallbj.speaker.netlink.LinkMonitor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that no send blocks on an interface whose transmit queue stands still while it has carrier. */
@NeedsLab
class StuckInterfaceIT {
    /** One byte a second, with a queue that holds more than a socket's buffer. */
    private static final String STUCK_QUEUE = "root tbf rate 8bit burst 1600 limit 100000000";

    private static final KernelFeature TBF = KernelFeature.module("sch_tbf", "tc qdisc add dev lo " + STUCK_QUEUE);

    /** Many times what the default buffer of a socket holds. */
    private static final int FRAMES = 20_000;

    private static final int FRAME_LENGTH = 60;
    private static final int ETHER_TYPE_OFFSET = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Metrics metrics = new Metrics();
    private final Announcements nothing = Announcements.none(System.nanoTime());
    private final Captures captures = new Captures(new CaptureDependencies(
            () -> nothing,
            _ -> true,
            new CaptureMetrics(metrics),
            () -> {},
            System::nanoTime,
            PauseDetector.NONE,
            () -> Long.MAX_VALUE));

    @ParameterizedTest
    @CsvSource({"IPV4, 0x0806", "IPV6, 0x86dd"})
    void sendsFailOnlyOnThatInterfaceAndUntilItRecovers(IpFamily family, int etherType) throws IOException {
        assumeTrue(
                KernelFeature.findMissing(TBF).isEmpty(),
                () -> KernelFeature.findMissing(TBF).orElseThrow());
        byte[] frame = ByteBuffer.allocate(FRAME_LENGTH)
                .putShort(ETHER_TYPE_OFFSET, (short) etherType)
                .array();
        try (Run run = Run.begin();
                LinkMonitor monitor = new LinkMonitor(InterfaceExcludes.defaults(), () -> {})) {
            Namespace node = NetworkSegment.create(run)
                    .addNode("a", 0, List.of("eth0", "eth1"))
                    .namespace();
            try {
                openCaptures(node, monitor, family);
                int working = monitor.links().byName("eth0").orElseThrow().index();
                int stuck = monitor.links().byName("eth1").orElseThrow().index();
                tc(node, "qdisc add dev eth1 " + STUCK_QUEUE);

                long failed = assertTimeoutPreemptively(
                        TIMEOUT,
                        () -> IntStream.range(0, FRAMES)
                                .filter(_ -> !captures.send(stuck, frame, FRAME_LENGTH))
                                .count());

                assertFalse(captures.send(stuck, frame, FRAME_LENGTH));
                assertEquals(failed + 1, Math.round(failedSends()));
                assertTrue(captures.send(working, frame, FRAME_LENGTH));
                tc(node, "qdisc del dev eth1 root");
                assertTrue(Await.until(TIMEOUT, () -> captures.send(stuck, frame, FRAME_LENGTH)));
            } finally {
                captures.close();
            }
        }
    }

    private void openCaptures(Namespace node, LinkMonitor monitor, IpFamily family) {
        captures.watch(List.of(block("2001:db8::", 64)));
        assertTrue(node.call(() -> {
            monitor.start();
            return Await.until(TIMEOUT, () -> {
                captures.follow(monitor.links(), System.nanoTime());
                return captures.open(family).size() == 2;
            });
        }));
        // libpcap changes the socket's mode while it replaces a filter.
        captures.watch(List.of(block("192.0.2.0", 24), block("2001:db8:1::", 64)));
    }

    private static Cidr block(String base, int prefixLength) {
        return new Cidr(IpAddress.parse(base), prefixLength);
    }

    private static void tc(Namespace node, String arguments) {
        Commands.run(("tc -n " + node.name() + " " + arguments).split(" ", -1));
    }

    private double failedSends() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        metrics.writeTo(text);
        return new MetricsScrape(text.toString(StandardCharsets.UTF_8), Metrics.CONTENT_TYPE)
                .value("metallb_layer2_frames_dropped{reason=\"send_failed\"}")
                .orElseThrow();
    }
}
