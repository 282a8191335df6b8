package dev.metallbj.speaker.layer2;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.NdpPacket;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.AnnouncedServices;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.text.EventReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Runs an announcer (on node-1 by default) with a virtual clock, and records its frames, Events and status updates. */
public final class AnnouncerFixture implements OpenLinks, ServiceEvents, AnnouncedServices {
    static final IpAddress GOSSIP_ADDRESS = IpAddress.parse("192.0.2.11");
    static final Duration STAND_IN_LIMIT = Duration.ofMinutes(2);
    private static final int IFF_UP_BROADCAST = 0x3;

    final FakeCluster cluster;
    final Metrics metrics = new Metrics();
    final Metrics ownershipMetrics = new Metrics();
    final Inbox inbox = new Inbox();
    final AtomicReference<Announcements> published = new AtomicReference<>(Announcements.none(0));
    final List<ArpPacket> sent = new ArrayList<>();
    /** Receives each ARP frame that is sent, with its padding. */
    Consumer<byte[]> onSend = _ -> {};

    final List<NdpPacket> sentNdp = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final List<String> speakerEvents = new ArrayList<>();
    final List<String> statusUpdates = new ArrayList<>();
    List<Problem> problems = List.of();
    final List<Move> moves = new ArrayList<>();
    final Announcer announcer;
    final FakeGossip gossip;
    Optional<Carrier> carrier = Optional.empty();
    Links links = new Links(List.of(link(2, "eth0", "02:00:5e:10:00:02")), Map.of());
    Gateways gateways = Gateways.NONE;
    List<Cidr> watched = List.of();
    boolean closed;
    boolean canOpenInterfaces = true;
    long now;

    /** Runs while the announcer opens and closes interfaces. */
    Runnable onFollow = () -> {};

    /** Simulates a step of the wall clock. */
    Duration wallClockOffset = Duration.ZERO;

    /** The IPv6 addresses whose solicited-node multicast groups are joined. */
    Set<IpAddress> joined = Set.of();

    private final Map<Integer, ReportingPeer> peers = new HashMap<>();
    private Map<IpFamily, List<Link>> open = Map.of();

    AnnouncerFixture() {
        this(Duration.ZERO);
    }

    AnnouncerFixture(Duration refresh) {
        this("node-1", new FakeCluster(), refresh, false, 0);
        cluster.node("node-1", Map.of());
    }

    /** Creates an announcer with {@code --on-conflict refuse}. */
    static AnnouncerFixture refusing() {
        AnnouncerFixture bench = new AnnouncerFixture("node-1", new FakeCluster(), Duration.ZERO, true, 0);
        bench.cluster.node("node-1", Map.of());
        return bench;
    }

    /** Creates the announcer of the given node, in a cluster that other announcers may share. */
    AnnouncerFixture(String node, FakeCluster cluster, Duration refresh, boolean refuseConflicts, long now) {
        this(
                cluster,
                new AnnouncerSettings(
                        node,
                        Optional.of(GOSSIP_ADDRESS),
                        false,
                        refresh,
                        refuseConflicts,
                        STAND_IN_LIMIT,
                        true,
                        FailoverTime.DEFAULT,
                        Duration.ZERO),
                now);
    }

    AnnouncerFixture(FakeCluster cluster, AnnouncerSettings settings, long now) {
        String node = settings.node();
        this.cluster = cluster;
        this.now = now;
        this.gossip = new FakeGossip(now);
        announcer = new Announcer(
                settings,
                new AnnouncerDependencies(
                        cluster,
                        gossip,
                        () -> links,
                        () -> carrier,
                        Map::of,
                        () -> gateways,
                        this,
                        inbox,
                        this,
                        this,
                        () -> this.now,
                        this::wallMillis),
                new AnnounceMetrics(metrics, node),
                new OwnershipMetrics(ownershipMetrics),
                published,
                now);
    }

    /** Creates an interface with an IPv6 link-local address. */
    public static Link dualStack(int index, String name, String mac) {
        return new Link(
                index,
                name,
                MacAddress.parse(mac),
                IFF_UP_BROADCAST,
                true,
                false,
                true,
                Optional.of(IpAddress.parse("fe80::" + index)),
                Set.of());
    }

    public static Link link(int index, String name, String mac) {
        return new Link(
                index, name, MacAddress.parse(mac), IFF_UP_BROADCAST, true, false, true, Optional.empty(), Set.of());
    }

    /** Returns a copy of the interface with an address in each of the given networks. */
    public static Link withNetworks(Link link, String... networks) {
        Set<Cidr> blocks = new HashSet<>();
        for (String network : networks) {
            String[] parts = network.split("/", -1);
            blocks.add(Cidr.containing(IpAddress.parse(parts[0]), Integer.parseInt(parts[1])));
        }
        return new Link(
                link.index(),
                link.name(),
                link.mac(),
                link.flags(),
                link.carrier(),
                link.enslaved(),
                link.ethernet(),
                link.linkLocal(),
                blocks);
    }

    /** Returns the speaker on the node with this number. The first call adds it as a live member. */
    ReportingPeer peer(int number) {
        return peers.computeIfAbsent(number, _ -> new ReportingPeer(this, number));
    }

    /** Returns the wall clock time in milliseconds since the epoch. Captured frames are timestamped with this clock. */
    long wallMillis() {
        return now / 1_000_000 + wallClockOffset.toMillis();
    }

    /** Notifies the announcer of a changed Service, as the caches do, and runs one iteration. */
    void serviceChanged(String name) {
        inbox.serviceChanged("default/" + name);
        iterate();
    }

    /** Notifies the announcer of a changed Node or configuration, and runs one iteration. */
    void clusterChanged() {
        inbox.clusterChanged();
        iterate();
    }

    /** Runs one iteration. Returns when the next one is due, which is now if a response has arrived meanwhile. */
    long iterate() {
        long due = announcer.iterate(now);
        return inbox.hasUpdates() ? now : due;
    }

    /** Advances the clock by the given time and runs each iteration that becomes due. */
    void advance(Duration time) {
        long end = now + time.toNanos();
        long due = iterate();
        while (due < end) {
            advance(now, Math.max(due, now + 1));
            due = iterate();
        }
        advance(now, end);
        iterate();
    }

    /** Advances the clock while the gossip thread keeps running, so that no pause is detected. */
    private void advance(long from, long until) {
        for (long at = from; at < until; at += FakeGossip.FENCE_THRESHOLD / 2) {
            gossip.pauseDetector().recordLoopRun(at);
        }
        now = until;
    }

    /** Returns whether the published announcements are recent enough for the capture threads to reply. */
    boolean mayAnswer() {
        return !gossip.pauseDetector().pausedSince(published.get().iterationNanos(), now);
    }

    boolean announces(String ip) {
        return published.get().presence(IpAddress.parse(ip), "eth0") != Presence.NOWHERE;
    }

    boolean announces(String ip, String interfaceName) {
        return published.get().presence(IpAddress.parse(ip), interfaceName) == Presence.HERE;
    }

    @Override
    public long follow(Links present, long time) {
        onFollow.run();
        boolean watchesIpv6 = watched.stream().anyMatch(block -> block.base().family() == IpFamily.IPV6);
        open = !canOpenInterfaces
                ? Map.of()
                : Map.of(
                        IpFamily.IPV4,
                        present.usable(IpFamily.IPV4),
                        IpFamily.IPV6,
                        watchesIpv6 ? present.usable(IpFamily.IPV6) : List.of());
        return NEVER;
    }

    @Override
    public void watch(List<Cidr> blocks) {
        watched = blocks;
    }

    @Override
    public void joinGroups(List<Announcement> announced) {
        Set<IpAddress> present = new HashSet<>();
        for (Announcement one : announced) {
            if (!one.ip().isV4()) {
                present.add(one.ip());
            }
        }
        joined = present;
    }

    @Override
    public List<Link> open(IpFamily family) {
        return open.getOrDefault(family, List.of());
    }

    @Override
    public boolean send(int interfaceIndex, byte[] frame, int length) {
        if (links.all().stream().noneMatch(link -> link.index() == interfaceIndex)) {
            throw new AssertionError("frame sent on interface " + interfaceIndex + ", which is not open");
        }
        if (ArpPacket.decode(frame, length) instanceof ArpPacket.Decoded.Valid(ArpPacket packet)) {
            sent.add(packet);
            onSend.accept(Arrays.copyOf(frame, length));
            return true;
        }
        if (NdpPacket.decode(frame, length) instanceof NdpPacket.Decoded.Valid(NdpPacket packet)) {
            if (packet.message() instanceof NdpPacket.Message.Advertisement && !joined.contains(packet.target())) {
                throw new AssertionError("advertised before its group is joined: " + packet);
            }
            sentNdp.add(packet);
            return true;
        }
        throw new AssertionError("neither an ARP nor an NDP frame");
    }

    /** Returns a scrape of the ownership metrics. */
    String scrape() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            ownershipMetrics.writeTo(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public void normal(String service, EventReason reason, String message, Map<String, String> annotations) {
        Move.of(annotations).ifPresent(moves::add);
        events.add("Normal " + service + " " + reason + ": " + message);
    }

    @Override
    public void speaker(EventReason reason, String message) {
        speakerEvents.add(reason + ": " + message);
    }

    @Override
    public void warning(String service, EventReason reason, String message, Map<String, String> annotations) {
        events.add("Warning " + service + " " + reason + ": " + message);
    }

    @Override
    public void announced(String service, Interfaces interfaces, boolean tookOver) {
        String on = interfaces instanceof Interfaces.Named(Set<String> names) ? " on " + new TreeSet<>(names) : "";
        statusUpdates.add(service + on + (tookOver ? " taken over" : ""));
    }

    @Override
    public void withdrawn(String service) {
        statusUpdates.add(service + " withdrawn");
    }

    @Override
    public void links(List<Link> links) {}

    @Override
    public void problems(List<Problem> present) {
        problems = present;
    }

    @Override
    public void awayFromHome(String service, boolean isAway) {}

    @Override
    public void allDecided() {
        statusUpdates.add("all decided");
    }
}
