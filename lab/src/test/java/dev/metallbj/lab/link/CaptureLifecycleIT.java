package dev.metallbj.lab.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.capture.CaptureDependencies;
import dev.metallbj.speaker.layer2.capture.CaptureMetrics;
import dev.metallbj.speaker.layer2.capture.Captures;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.membership.PauseDetector;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.LinkMonitor;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that exactly the usable interfaces have an open capture while interfaces change. */
@NeedsLab
class CaptureLifecycleIT {
    private static final int FRAME_LENGTH = 60;

    private static Run run;
    private static Namespace inside;
    private static InterfaceChanger changes;

    @SuppressWarnings("NullAway.Init") // initialized by build()
    private static LinkMonitor monitor;

    @SuppressWarnings("NullAway.Init") // initialized by build()
    private static Captures captures;

    private static Thread loop;
    private static volatile boolean stopping;
    /** The interfaces whose capture is open and can send, which shows that its handle is not stale. */
    private static volatile Set<String> working = Set.of();

    @BeforeAll
    static void build() {
        run = Run.begin();
        inside = NetworkSegment.create(run).addNode("a", 0, List.of("eth0")).namespace();
        changes = new InterfaceChanger(
                inside, () -> "" + working + " of " + monitor.links().all());
        Announcements nothing = Announcements.none(System.nanoTime());
        monitor = new LinkMonitor(InterfaceExcludes.defaults(), CaptureLifecycleIT::wake);
        captures = new Captures(new CaptureDependencies(
                () -> nothing,
                _ -> true,
                new CaptureMetrics(new Metrics()),
                () -> {
                    monitor.requestRelist();
                    wake();
                },
                System::nanoTime,
                PauseDetector.NONE,
                () -> Long.MAX_VALUE));
        loop = inside.call(() -> {
            monitor.start();
            Thread follower = new Thread(CaptureLifecycleIT::follow, "follower");
            follower.start();
            return follower;
        });
    }

    @AfterAll
    static void remove() throws InterruptedException {
        stopping = true;
        loop.join();
        monitor.close();
        run.close();
    }

    @Test
    void capturesTrackEveryKindOfInterfaceChange() {
        changes.await("the first interface", System.nanoTime(), () -> works("eth0"));
        inside.ipBatch(
                List.of("link add eth1 index 81 type veth peer name veth1", "link set veth1 up", "link set eth1 up"));
        changes.await("created", System.nanoTime(), () -> works("eth0", "eth1"));
        changes.apply("goes down", () -> works("eth0"), "link set eth1 down");
        changes.apply("comes up", () -> works("eth0", "eth1"), "link set eth1 up");
        changes.apply("loses its carrier", () -> works("eth0"), "link set veth1 down");
        changes.apply("regains its carrier", () -> works("eth0", "eth1"), "link set veth1 up");
        changes.apply("another MAC", () -> works("eth0", "eth1"), "link set eth1 address 02:00:5e:10:00:99");
        changes.apply("renamed", () -> works("eth0", "ens9"), "link set eth1 name ens9");
        inside.ip("link", "add", "bridge1", "type", "bridge");
        changes.apply("enslaved", () -> works("eth0"), "link set ens9 master bridge1");
        changes.apply("released", () -> works("eth0", "ens9"), "link set ens9 nomaster");
        inside.ipBatch(List.of(
                "link del ens9",
                "link add eth2 index 81 address 02:00:5e:10:00:98 type veth peer name veth2",
                "link set veth2 up",
                "link set eth2 up"));
        changes.await("the same index, another interface", System.nanoTime(), () -> works("eth0", "eth2"));
        inside.ipBatch(List.of(
                "link del eth2",
                "link add eth2 index 81 address 02:00:5e:10:00:98 type veth peer name veth2",
                "link set veth2 up",
                "link set eth2 up"));
        changes.await(
                "the same index, name and MAC, another interface", System.nanoTime(), () -> works("eth0", "eth2"));
        changes.apply("gone", () -> works("eth0"), "link del eth2");
        for (int i = 0; i < 20; i++) { // repeated failures must not delay the next attempt to open it
            inside.ipBatch(List.of(
                    "link add eth1 type veth peer name veth1",
                    "link set veth1 up",
                    "link set eth1 up",
                    "link del eth1"));
        }
        inside.ipBatch(List.of("link add eth1 type veth peer name veth1", "link set veth1 up", "link set eth1 up"));
        changes.await("created after twenty short-lived interfaces", System.nanoTime(), () -> works("eth0", "eth1"));
        assertTrue(works("eth0", "eth1"));
    }

    private static boolean works(String... names) {
        return working.equals(Set.of(names));
    }

    private static void wake() {
        Thread thread = loop;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    // Updates the captures as the announcer's loop does.
    private static void follow() {
        byte[] frame = new byte[FRAME_LENGTH];
        frame[12] = 0x08;
        frame[13] = 0x06;
        while (!stopping) {
            captures.follow(monitor.links(), System.nanoTime());
            List<Link> open = captures.open(IpFamily.IPV4);
            working = open.stream()
                    .filter(link -> captures.send(link.index(), frame, FRAME_LENGTH))
                    .map(Link::name)
                    .collect(Collectors.toSet());
            LockSupport.parkNanos(20_000_000);
        }
        captures.close();
    }
}
