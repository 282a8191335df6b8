package dev.metallbj.lab.link;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.linux.KernelFeature;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.CarrierPoller;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.LinkMonitor;
import dev.metallbj.speaker.netlink.NeighborTableReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the link monitor tracks interfaces that are created, changed and deleted in a network namespace. */
@NeedsLab
class LinkMonitorIT {
    private static final int PAIRS = 600;

    /** An interface group, which is deleted at once. Deleting so many interfaces one by one takes 10 s. */
    private static final String GROUP = "77";

    private static final AtomicInteger CHANGES = new AtomicInteger();

    private static Run run;
    private static Host node;
    private static Namespace inside;
    private static InterfaceChanger changes;
    private static LinkMonitor monitor;

    @BeforeAll
    static void build() {
        run = Run.begin();
        NetworkSegment segment = NetworkSegment.create(run);
        node = segment.addNode("a", 0, List.of("eth0"));
        inside = node.namespace();
        changes = new InterfaceChanger(inside, () -> "" + monitor.links().all());
        monitor = new LinkMonitor(InterfaceExcludes.defaults(), CHANGES::incrementAndGet);
        inside.call(() -> {
            monitor.start();
            return monitor;
        });
    }

    @AfterAll
    static void remove() {
        monitor.close();
        run.close();
    }

    @AfterEach
    void deleteInterfaces() {
        for (String name : List.of("net1", "net2", "bridge1", "mac1", "tap1")) {
            if (inside.ip("-brief", "link").lines().anyMatch(line -> line.matches(name + "[ @].*"))) {
                inside.ip("link", "del", name);
            }
        }
        // The tests share the monitor, which may still be recovering from a flood.
        changes.await(
                "only eth0 is left",
                System.nanoTime(),
                () -> monitor.links().all().size() == 1);
    }

    @Test
    void existingInterfacesAreKnownWhenStartReturns() {
        Link eth0 = link("eth0").orElseThrow();
        assertEquals(node.addresses().mac(), eth0.mac().toString());
        assertTrue(eth0.carriesArp());
        assertTrue(eth0.linkLocal().isPresent());
        assertEquals(
                Map.of(
                        IpAddress.parse("127.0.0.1"), "lo",
                        IpAddress.parse("::1"), "lo",
                        IpAddress.parse(node.addresses().v4()), "eth0",
                        IpAddress.parse(node.addresses().v6()), "eth0"),
                monitor.links().local());
        assertFalse(link("lo").isPresent(), "excluded");
    }

    @Test
    void tracksCreationCarrierAndDeletion() {
        changes.apply("created", () -> link("net1").isPresent(), "link add net1 type veth peer name veth1");
        assertFalse(usable("net1"));
        changes.apply("up, without carrier", () -> has("net1", link -> (link.flags() & 1) == 1), "link set net1 up");
        assertFalse(usable("net1"));
        changes.apply("cable in", () -> usable("net1"), "link set veth1 up");
        changes.apply("IPv6 address usable", () -> has("net1", Link::carriesNdp), "link show net1");
        changes.apply("cable out", () -> !usable("net1"), "link set veth1 down");
        changes.apply("cable in again", () -> usable("net1"), "link set veth1 up");
        changes.apply("down", () -> !usable("net1"), "link set net1 down");
        changes.apply("up", () -> usable("net1"), "link set net1 up");
        changes.apply("gone", () -> link("net1").isEmpty(), "link del net1");
    }

    @Test
    void tracksNameAndMacChanges() {
        makePair("net1", 71);
        changes.apply(
                "another MAC",
                () -> has("net1", link -> link.mac().equals(MacAddress.parse("02:00:5e:10:00:99"))),
                "link set net1 address 02:00:5e:10:00:99");
        changes.apply("renamed", () -> index("net2") == 71 && link("net1").isEmpty(), "link set net1 name net2");
        changes.apply("renamed to an excluded name", () -> link("net2").isEmpty(), "link set net2 name veth2");
        changes.apply("renamed back", () -> usable("net1"), "link set veth2 name net1");
    }

    @Test
    void aReusedIndexIsANewInterface() {
        makePair("net1", 72);
        inside.ipBatch(List.of(
                "link del net1",
                "link add net2 index 72 address 02:00:5e:10:00:98 type veth peer name veth1",
                "link set veth1 up",
                "link set net2 up"));
        changes.await("the same index under another name", System.nanoTime(), () -> usable("net2"));
        assertEquals(72, index("net2"));
        assertTrue(link("net1").isEmpty());
    }

    @Test
    void aBridgePortIsUnusableUntilItIsReleased() {
        makePair("net1", 73);
        changes.apply("a bridge", () -> link("bridge1").isPresent(), "link add bridge1 type bridge");
        changes.apply("enslaved", () -> !usable("net1"), "link set net1 master bridge1");
        assertTrue(link("net1").isPresent());
        changes.apply("the bridge is up", () -> usable("bridge1"), "link set bridge1 up");
        changes.apply("released", () -> usable("net1"), "link set net1 nomaster");
        inside.ip("link", "set", "net1", "master", "bridge1");
        changes.apply("the bridge is gone", () -> usable("net1"), "link del bridge1");
    }

    @Test
    void tracksMacvlanAndTapInterfaces() {
        KernelFeature.require(KernelFeature.MACVLAN, KernelFeature.TUN);
        changes.apply("macvlan", () -> usable("mac1"), "link add mac1 link eth0 up type macvlan mode bridge");
        inside.ip("tuntap", "add", "tap1", "mode", "tap");
        changes.apply("tap without a reader", () -> has("tap1", link -> !link.isUp()), "link set tap1 up");
    }

    @Test
    void tracksAddressesOfExcludedInterfaces() {
        changes.apply("address on lo", () -> "lo".equals(local("192.0.2.77")), "addr add 192.0.2.77/32 dev lo");
        changes.apply(
                "IPv6 on lo", () -> "lo".equals(local("2001:db8:100::77")), "addr add 2001:db8:100::77/128 dev lo");
        changes.apply("address gone", () -> local("192.0.2.77").isEmpty(), "addr del 192.0.2.77/32 dev lo");
        inside.ip("addr", "del", "2001:db8:100::77/128", "dev", "lo");
    }

    @Test
    void aThousandExcludedInterfacesCauseNoUpdatesAndHideNoChange() {
        int before = CHANGES.get();
        inside.ipBatch(manyPairs());
        changes.apply(
                "after 1,000 excluded ones", () -> link("net1").isPresent(), "link add net1 type veth peer name veth1");
        inside.ip("link", "del", "group", GROUP);
        changes.apply("gone after them", () -> link("net1").isEmpty(), "link del net1");
        assertTrue(CHANGES.get() - before <= 3, "published " + (CHANGES.get() - before) + " times");
        monitor.requestRelist();
        changes.apply("unchanged after a relist", () -> usable("eth0"), "link show");
    }

    @Test
    void relistsInterfacesAfterANetlinkOverflow() throws IOException {
        CountDownLatch release = new CountDownLatch(1);
        AtomicBoolean blocking = new AtomicBoolean();
        LinkMonitor slow = new LinkMonitor(InterfaceExcludes.defaults(), () -> {
            if (blocking.get()) {
                awaitQuietly(release);
            }
        });
        int threads = linkThreads();
        inside.call(() -> {
            slow.start();
            return slow;
        });
        blocking.set(true);
        try {
            inside.ip("link", "add", "net1", "type", "veth", "peer", "name", "veth1");
            changes.await(
                    "the first change",
                    System.nanoTime(),
                    () -> slow.links().byName("net1").isPresent());
            List<String> flood = manyPairs();
            flood.add("link del net1");
            flood.add("link add net2 type veth peer name veth1");
            inside.ipBatch(flood);
            assertTrue(drops() > 0, "the flood is too small for the socket: nothing was lost");
            long begin = System.nanoTime();
            release.countDown();
            changes.await(
                    "recovered after " + drops() + " lost messages",
                    begin,
                    () -> slow.links().byName("net2").isPresent()
                            && slow.links().byName("net1").isEmpty());
        } finally {
            release.countDown();
            slow.close();
        }
        changes.await("the thread has ended", System.nanoTime(), () -> linkThreads() == threads);
        inside.ip("link", "del", "group", GROUP);
    }

    @Test
    void noticesDeletionsBeforeAndDuringTheRecoveryFromAnOverflow() throws IOException {
        // The monitor stops after each update, until the test lets it continue. The first update is from start().
        Semaphore resume = new Semaphore(1);
        try (LinkMonitor slow = new LinkMonitor(InterfaceExcludes.defaults(), resume::acquireUninterruptibly)) {
            inside.call(() -> {
                slow.start();
                return slow;
            });
            Predicate<String> known = name -> slow.links().byName(name).isPresent();
            changes.apply("the first change", () -> known.test("net1"), "link add net1 type veth peer name veth1");
            List<String> flood = manyPairs();
            // These fit into the socket, but not into the first batch that the monitor reads.
            flood.addAll(40, List.of("link add net2 type veth peer name veth2", "link add bridge1 type bridge"));
            flood.addAll(List.of("link del group " + GROUP, "link del net2"));
            long dropsBefore = drops();
            inside.ipBatch(flood);
            assertTrue(drops() > dropsBefore, "the flood is too small for the socket: nothing was lost");

            resume.release();
            changes.await("the recovery has begun", System.nanoTime(), () -> known.test("bridge1"));
            inside.ip("link", "del", "net1");
            resume.release(PAIRS);

            assertAll(
                    () -> changes.await("deleted before the recovery", System.nanoTime(), () -> !known.test("net2")),
                    () -> changes.await("deleted during the recovery", System.nanoTime(), () -> !known.test("net1")));
        } finally {
            resume.release(PAIRS);
        }
    }

    private static List<String> manyPairs() {
        List<String> commands = new ArrayList<>();
        for (int i = 0; i < PAIRS; i++) {
            commands.add("link add vetha" + i + " group " + GROUP + " type veth peer name vethb" + i);
        }
        return commands;
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            assertTrue(latch.await(20, TimeUnit.SECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    // Returns the messages that the namespace's netlink sockets dropped because they were full. See proc(5).
    private static long drops() throws IOException {
        List<String> lines = inside.call(() -> Files.readAllLines(Path.of("/proc/thread-self/net/netlink")));
        return lines.stream()
                .skip(1)
                .mapToLong(line -> Long.parseLong(line.trim().split(" +")[8]))
                .sum();
    }

    private static int linkThreads() {
        return (int) Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("links"))
                .count();
    }

    @Test
    void carrierWatchFollowsTheInterfaceThatHasTheAddress() {
        CarrierPoller watch = new CarrierPoller(
                monitor::links, IpAddress.parse(node.addresses().v4()));
        Carrier plugged = inside.call(watch::get).orElseThrow();
        assertTrue(plugged.up());
        assertEquals("eth0", plugged.interfaceName());
        node.unplug();
        Carrier unplugged = watch.get().orElseThrow();
        assertFalse(unplugged.up(), "reported immediately");
        node.plugIn();
        changes.await(
                "carrier is back",
                System.nanoTime(),
                () -> watch.get().orElseThrow().up());
        assertEquals(plugged.changes() + 2, watch.get().orElseThrow().changes());
        assertEquals(Optional.empty(), new CarrierPoller(monitor::links, IpAddress.parse("192.0.2.250")).get());
        CarrierPoller loopback = new CarrierPoller(monitor::links, IpAddress.parse("127.0.0.1"));
        assertEquals(Optional.empty(), inside.call(loopback::get));
    }

    @Test
    void carrierWatchFollowsAnAddressThatMovesToAnotherInterface() {
        IpAddress address = IpAddress.parse("192.0.2.251");
        CarrierPoller watch = new CarrierPoller(monitor::links, address);
        inside.ipBatch(List.of("link add before type veth peer name after", "link set before up", "link set after up"));
        try {
            for (String name : List.of("before", "after")) {
                inside.ip("addr", "add", address + "/32", "dev", name);
                changes.await(
                        "the address is on " + name,
                        System.nanoTime(),
                        () -> name.equals(monitor.links().local().get(address)));
                assertEquals(name, inside.call(watch::get).orElseThrow().interfaceName());
                inside.ip("addr", "del", address + "/32", "dev", name);
            }
        } finally {
            inside.ip("link", "del", "before");
        }
    }

    @Test
    void readsTheNeighborTableOfBothFamilies() {
        MacAddress mac = MacAddress.parse("02:00:5e:10:00:55");
        inside.ip("neigh", "replace", "198.51.100.55", "lladdr", mac.toString(), "dev", "eth0");
        inside.ip("neigh", "replace", "2001:db8:51::55", "lladdr", mac.toString(), "dev", "eth0");
        inside.ip("neigh", "replace", "198.51.100.56", "dev", "eth0", "nud", "failed");
        Map<MacAddress, List<IpAddress>> table = inside.call(() -> new NeighborTableReader().get());
        assertEquals(
                List.of(IpAddress.parse("198.51.100.55"), IpAddress.parse("2001:db8:51::55")),
                table.getOrDefault(mac, List.of()).stream().sorted().toList());
        assertTrue(table.values().stream().noneMatch(list -> list.contains(IpAddress.parse("198.51.100.56"))));
    }

    private static void makePair(String name, int index) {
        inside.ipBatch(List.of(
                "link add " + name + " index " + index + " type veth peer name veth1",
                "link set veth1 up",
                "link set " + name + " up"));
        changes.await("created and up", System.nanoTime(), () -> usable(name));
    }

    private static Optional<Link> link(String name) {
        return monitor.links().byName(name);
    }

    private static int index(String name) {
        return link(name).map(Link::index).orElse(0);
    }

    private static boolean has(String name, Predicate<Link> property) {
        return link(name).filter(property).isPresent();
    }

    private static boolean usable(String name) {
        return monitor.links().usable(IpFamily.IPV4).stream()
                .anyMatch(link -> link.name().equals(name));
    }

    private static String local(String ip) {
        return monitor.links().local().getOrDefault(IpAddress.parse(ip), "");
    }
}
