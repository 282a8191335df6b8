package dev.metallbj.speaker.layer2;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.listen.CaptureFilter;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.ownership.PlanningContext;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.layer2.table.AddressTable.Change;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.table.Announcements.Validity;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.DirectMessage;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.Holding.Standing;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import dev.metallbj.speaker.membership.meta.HoldingReport;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Warms up the JVM by simulating planned moves and failovers after startup, without side effects. Otherwise, with a
 * 100m CPU limit, the first real failover would take about a third of a second longer.
 */
final class WarmUp implements ClusterView, OpenLinks, ServiceEvents {
    private static final String NODE = "warm-up-1";
    private static final String PEER = "warm-up-2";
    private static final int SERVICES = 48;
    private static final int ROUNDS = 4;

    /** Long enough for the peer's earlier downtime not to count against its next stand-in. */
    private static final long ROUND_INTERVAL = Duration.ofHours(1).toNanos();

    private static final long STEP_INTERVAL = 5_000_000_000L;
    private static final long PROBE_INTERVAL = 50_000_000L;
    private static final int PROBES = 5;
    private static final Cidr NETWORK = Cidr.containing(IpAddress.parse("198.51.100.0"), 24);
    private static final IpAddress PEER_ADDRESS = IpAddress.parse("198.51.100.254");
    private static final MacAddress PEER_MAC = MacAddress.parse("02:00:00:00:00:02");

    /** The simulation covers a stand-in first, and then a takeover. */
    private static final Duration STAND_IN = Duration.ofSeconds(1);

    private static final MemberMeta META = new MemberMeta(
            RuleNegotiation.NEWEST,
            RuleNegotiation.NEWEST,
            false,
            List.of(new MemberMeta.Interface(
                    "warm-up0",
                    PEER_MAC,
                    Optional.of(new MemberMeta.Reach(
                            Set.of(IpFamily.IPV4),
                            List.of(NetworkDigest.containing(NETWORK.base(), NETWORK.prefixLength())))))),
            false);
    private static final int IFF_UP_BROADCAST = 0x3;
    private static final Link LINK = new Link(
            1,
            "warm-up0",
            MacAddress.parse("02:00:00:00:00:01"),
            IFF_UP_BROADCAST,
            true,
            false,
            true,
            Optional.empty(),
            Set.of(NETWORK));

    private static final Links LINKS = new Links(List.of(LINK), Map.of(IpAddress.parse("198.51.100.253"), LINK.name()));
    private static final OpenInterfaces OPEN = new OpenInterfaces(Map.of(IpFamily.IPV4, List.of(LINK)));

    private final Config config = sampleConfig();
    private final AnnouncerComponents components = AnnouncerComponents.of(
            new AnnouncerSettings(
                    NODE,
                    Optional.empty(),
                    false,
                    Duration.ZERO,
                    false,
                    STAND_IN,
                    true,
                    FailoverTime.DEFAULT,
                    RuleNegotiation.NEWEST),
            this,
            Gossip.OFF,
            this,
            Map::of,
            new AnnouncementLog(NODE, this),
            new AnnounceMetrics(new Metrics(), NODE),
            new OwnershipMetrics(new Metrics()),
            0,
            0);

    /** The simulated peer's side of the replication. */
    private HoldingSync peer = new HoldingSync(PEER, true, 0, 0);

    /** The node that has the exclusion label, or the empty string. */
    private String excluded = "";

    /** Blocks for a while. */
    interface Pause {
        void take() throws InterruptedException;
    }

    /**
     * Runs the warm-up, which takes about 200 ms of CPU time. It shares no state and may run on any thread.
     *
     * @param pause called between steps, so that the warm-up leaves CPU quota for real work
     */
    static void run(Pause pause) throws InterruptedException {
        new WarmUp().simulate(pause);
    }

    void simulate(Pause pause) throws InterruptedException {
        components.sender().followLinks(Set.of(), 0);
        for (int round = 0; round < ROUNDS; round++) {
            long start = round * ROUND_INTERVAL;
            peer = new HoldingSync(PEER, true, start, start);
            excluded = PEER;
            exchangeHoldings(false, start, start);
            pause.take();
            excluded = NODE;
            iterate(Status.ALIVE, start, start + STEP_INTERVAL);
            exchangeHoldings(true, start, start + STEP_INTERVAL);
            pause.take();
            excluded = "";
            probe(Status.SUSPECT, start + 2 * STEP_INTERVAL);
            long diedAt = start + 2 * STEP_INTERVAL + PROBES * PROBE_INTERVAL;
            probe(Status.DEAD, diedAt);
            iterate(Status.DEAD, diedAt, diedAt + PROBES * PROBE_INTERVAL);
            pause.take();
            iterate(Status.DEAD, diedAt, diedAt + STEP_INTERVAL);
            iterate(Status.ALIVE, diedAt + 2 * STEP_INTERVAL, diedAt + 2 * STEP_INTERVAL);
            pause.take();
        }
    }

    /** Returns how many IPs the simulated node replies for, and whether it stands in for its peer. */
    String describe() {
        return components.table().size()
                + (components.context().standIns().gossiped().isEmpty() ? "" : ", standing in");
    }

    private void exchangeHoldings(boolean peerAnnounces, long since, long now) {
        iterate(Status.ALIVE, since, now);
        peer.follow(group(NODE, Status.ALIVE, since));
        Holding holding = new Holding(Standing.ELECTED, Tenure.FAILED_OVER, 0, Optional.empty());
        for (int i = 0; i < SERVICES; i++) {
            peer.hold(IpAddress.parse("198.51.100." + i), Optional.of(holding).filter(_ -> peerAnnounces));
        }
        HoldingSync own = components.context().sync();
        for (int i = 0; i < PROBES; i++) {
            peer.send(true, true, now, (_, report) -> own.received(transmit(report), now));
            own.send(true, true, now, (_, report) -> peer.received(transmit(report), now));
        }
        iterate(Status.ALIVE, since, now);
    }

    private static HoldingReport transmit(HoldingReport report) {
        return (HoldingReport) DirectMessage.decode(report.encode()).orElseThrow();
    }

    private static GroupSnapshot group(String other, Status status, long since) {
        return new GroupSnapshot(
                Phase.JOINED, 0, Map.of(other, new Peer(status, Optional.of(META), since, since)), 0, Long.MAX_VALUE);
    }

    private void iterate(Status other, long since, long now) {
        GroupSnapshot group = group(PEER, other, since);
        NodeSnapshot nodes = new NodeSnapshot(nodes(), Members.of(group.live()).with(NODE), false, RuleSet.newest());
        components.macs().follow(group);
        components.planner().follow(group, new AnnouncementPlanner.Network(LINKS, OPEN, "", "", Map.of()), true, now);
        components.planner().follow(nodes, nodes, group);
        components.listener().conclude(now, _ -> {}, _ -> {});
        for (int i = 0; i < SERVICES; i++) {
            components.services().reconcile("warm-up/" + i, now, _ -> {});
        }
        components.planner().tick(now, _ -> {});
        components.services().tick(now);
        List<Change> changes = components.table().takeChanges();
        List<Announcement> announced = components.table().announcements();
        CaptureFilter.blocks(config, announced, Set.of());
        Announcements published = Announcements.of(announced, Validity.at(now));
        for (Change change : changes) {
            components.sender().addressChanged(change, now);
        }
        components.sender().sendDue(published, now);
        components.planner().takeSuccessions();
    }

    /** Changes the simulated peer's status. Its speaker sends no proof, but its kernel responds. */
    private void probe(Status status, long now) {
        iterate(status, now, now);
        for (int i = 0; i < PROBES; i++) {
            long time = now + i * PROBE_INTERVAL;
            components.listener().conclude(time, _ -> {}, _ -> {});
            components.probes().send(this, time);
            PlanningContext context = components.context();
            context.collectKernelChecks(time, node -> context.kernelResponded(node, time));
            components
                    .listener()
                    .process(new Claim(PEER_ADDRESS, PEER_MAC, Claim.Form.REPLY, LINK.name()), LINKS, time);
        }
        components.context().standIns().spoofCheckAcknowledged(LINK.mac());
    }

    private static Config sampleConfig() {
        IpRange range = new IpRange(IpAddress.parse("198.51.100.0"), IpAddress.parse("198.51.100.255"));
        Pool pool = new Pool("warm-up", Map.of(), List.of(range), true, false, Optional.empty());
        Layer2Advertisement advertisement =
                new Layer2Advertisement("warm-up", List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        return new Config(List.of(pool), List.of(advertisement));
    }

    @Override
    public boolean isSynced() {
        return true;
    }

    @Override
    public Lookup service(String service) {
        String name = service.substring(service.indexOf('/') + 1);
        IpAddress ip = IpAddress.parse("198.51.100." + name);
        return new Lookup.Present(new ServiceView(
                "warm-up",
                name,
                Map.of(),
                TrafficPolicy.CLUSTER,
                false,
                List.of(ip),
                new Endpoints(true, Set.of(PEER))));
    }

    @Override
    public void forEachService(Consumer<String> reader) {}

    @Override
    public Collection<NodeView> nodes() {
        return List.of(
                new NodeView(NODE, labels(NODE), false, false),
                new NodeView(PEER, labels(PEER), false, false, List.of(PEER_ADDRESS)));
    }

    private Map<String, String> labels(String node) {
        return node.equals(excluded) ? Map.of(NodeView.EXCLUDE_LABEL, "") : Map.of();
    }

    @Override
    public long homeRevision() {
        return 0;
    }

    @Override
    public long revision() {
        return 0;
    }

    @Override
    public long listRevision() {
        return 0;
    }

    @Override
    public boolean isReady(String node) {
        return true;
    }

    @Override
    public boolean hasBeenReady() {
        return true;
    }

    @Override
    public Members members() {
        return Members.EVERY_NODE;
    }

    @Override
    public Config config() {
        return config;
    }

    @Override
    public Collection<SpeakerPod> speakerPods() {
        return List.of();
    }

    @Override
    public long follow(Links links, long now) {
        return NEVER;
    }

    @Override
    public void watch(List<Cidr> blocks) {}

    @Override
    public void joinGroups(List<Announcement> announced) {}

    @Override
    public List<Link> open(IpFamily family) {
        return family == IpFamily.IPV4 ? List.of(LINK) : List.of();
    }

    @Override
    public boolean send(int interfaceIndex, byte[] frame, int length) {
        return true;
    }

    @Override
    public void close() {}

    @Override
    public void normal(String service, EventReason reason, String message, Map<String, String> annotations) {}

    @Override
    public void warning(String service, EventReason reason, String message) {}
}
