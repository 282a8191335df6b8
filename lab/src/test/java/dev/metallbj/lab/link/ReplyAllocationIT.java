package dev.metallbj.lab.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.Interfaces;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.ResolutionClient;
import dev.metallbj.lab.run.Run;
import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.capture.CaptureDependencies;
import dev.metallbj.speaker.layer2.capture.CaptureMetrics;
import dev.metallbj.speaker.layer2.capture.Captures;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AddressCounters;
import dev.metallbj.speaker.membership.PauseDetector;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import dev.metallbj.speaker.netlink.LinkMonitor;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Measures the capture thread's heap allocation from receiving a request to sending the reply. Our own code allocates
 * nothing. pcap4j and JNA allocate a few objects, and that amount must not grow over time.
 */
@NeedsLab
class ReplyAllocationIT {
    private static final IpAddress IPV4 = IpAddress.parse("192.0.2.10");
    private static final IpAddress IPV6 = IpAddress.parse("2001:db8::10");
    private static final int REPLIES_PER_ROUND = 1_000;
    private static final int ROUNDS = 5;
    /** Every request must get a reply, but other tests run beside this one and can stall the JVM. */
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    /**
     * pcap4j 1.8.2 and JNA 5.19.1 allocate 304 bytes for ARP and 328 for NDP. The margin allows for other object
     * layouts.
     */
    private static final long MAX_ARP_BYTES = 320;

    private static final long MAX_NDP_BYTES = 344;

    private static Run run;
    private static ClientHost client;
    private static LinkMonitor monitor;
    private static Captures captures;

    @BeforeAll
    static void build() {
        run = Run.begin();
        NetworkSegment segment = NetworkSegment.create(run);
        Host node = segment.addNode("a", 0, List.of("eth0"));
        client = new ClientHost(segment.addClient("client", 0), run);
        Metrics metrics = new Metrics();
        Announcements announced = Announcements.of(
                List.of(announced(metrics, IPV4), announced(metrics, IPV6)), Announcements.Validity.at(0));
        monitor = new LinkMonitor(InterfaceExcludes.defaults(), () -> {});
        captures = new Captures(new CaptureDependencies(
                () -> announced,
                _ -> true,
                new CaptureMetrics(metrics),
                () -> {},
                System::nanoTime,
                PauseDetector.NONE,
                () -> Long.MAX_VALUE));
        node.namespace().call(() -> {
            monitor.start();
            captures.watch(List.of(Cidr.containing(IPV4, 24), Cidr.containing(IPV6, 64)));
            long end = System.nanoTime() + 5_000_000_000L;
            while (!isOpen() && System.nanoTime() < end) {
                captures.follow(monitor.links(), System.nanoTime());
                LockSupport.parkNanos(20_000_000);
            }
            return isOpen();
        });
        assertTrue(isOpen(), "the captures are open");
    }

    @AfterAll
    static void remove() {
        captures.close();
        monitor.close();
        run.close();
    }

    @Test
    void anArpReplyAllocatesASmallConstantAmount() {
        try (ResolutionClient resolver = ResolutionClient.arp(client)) {
            assertSteady("arp-eth0", resolver, IPV4, MAX_ARP_BYTES);
        }
    }

    @Test
    void aNeighborAdvertisementAllocatesASmallConstantAmount() {
        try (ResolutionClient resolver = ResolutionClient.ndp(client)) {
            assertSteady("ndp-eth0", resolver, IPV6, MAX_NDP_BYTES);
        }
    }

    private static void assertSteady(String thread, ResolutionClient resolver, IpAddress ip, long maxBytes) {
        byte[] request = resolver.buildRequest(ip);
        long[] bytesPerReply = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long before = allocated(thread);
            for (int i = 0; i < REPLIES_PER_ROUND; i++) {
                assertTrue(
                        resolver.measureLatency(request, ip, REPLY_TIMEOUT).isPresent(),
                        "no reply to request " + i + " of round " + round);
            }
            bytesPerReply[round] = (allocated(thread) - before) / REPLIES_PER_ROUND;
        }
        System.out.printf("%s: %s bytes per reply%n", thread, Arrays.toString(bytesPerReply));
        // The first round loads classes.
        for (int round = 1; round < ROUNDS; round++) {
            assertTrue(bytesPerReply[round] <= maxBytes, () -> Arrays.toString(bytesPerReply));
        }
        assertTrue(bytesPerReply[ROUNDS - 1] <= bytesPerReply[1] + 8, () -> Arrays.toString(bytesPerReply));
    }

    /** Returns the bytes that a thread has allocated, as the JVM counts them. */
    private static long allocated(String thread) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long id = Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(Objects::nonNull)
                .filter(info -> info.getThreadName().equals(thread))
                .mapToLong(ThreadInfo::getThreadId)
                .findFirst()
                .orElseThrow();
        return threads.getThreadAllocatedBytes(id);
    }

    private static boolean isOpen() {
        return !captures.open(IpFamily.IPV4).isEmpty()
                && !captures.open(IpFamily.IPV6).isEmpty();
    }

    private static Announcement announced(Metrics metrics, IpAddress ip) {
        Counter counter = metrics.counter("answers_" + ip.family(), "").series();
        return new Announcement(ip, Interfaces.ALL, true, new AddressCounters(counter, counter, counter));
    }
}
