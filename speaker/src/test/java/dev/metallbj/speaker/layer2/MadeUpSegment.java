package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Group.Peer;
import dev.metallbj.speaker.gossip.Group.Phase;
import dev.metallbj.speaker.gossip.Group.Status;
import dev.metallbj.speaker.gossip.SpeakerPod;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.link.Carrier;
import dev.metallbj.speaker.link.Link;
import dev.metallbj.speaker.link.Links;
import dev.metallbj.speaker.memberlist.meta.MemberMeta;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Absence;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Homes;
import dev.metallbj.speaker.memberlist.meta.MemberMetaCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Some speakers on a segment that is made up, in virtual time: frames take a millisecond and may be lost, wire and gossip can be cut, each by
 * itself, and speakers die and return. Gossip is a model: it misses who cannot be reached after a while and finds him again after another while.
 */
final class MadeUpSegment {
    /** Of all addresses that are announced. */
    private static final String NETWORK = "198.51.96.0/20";

    static final long MILLI = 1_000_000L;

    /** From the first unanswered probe to suspicion, from there to the verdict of death, and from a healed path to the next exchange. */
    private static final long TO_SUSPECT = 200 * MILLI;

    private static final long TO_DEAD = 450 * MILLI;
    private static final long TO_MEET = 600 * MILLI;

    /** Until news about a member has reached another one. */
    private static final long TO_TELL = 40 * MILLI;

    private static final long START = 2_000 * MILLI;

    /** A frame under way. */
    private record Flight(long at, int to, ArpPacket packet) {}

    private final class Host {
        final int number;
        final MacAddress mac;
        final long[] unheardSince;
        final long[] heardSince;

        final HostCluster seen = new HostCluster(cluster);

        /** What it could tell the API server last. */
        Set<String> reported = Set.of();

        boolean alive = true;

        /** Its kernel answers for the node's own address. */
        boolean powered = true;

        boolean ready = true;
        boolean inNetwork = true;
        int newestRules;
        AnnouncerBench bench;
        long due;

        /** What it says about itself, and since when. */
        Optional<MemberMeta> said = Optional.empty();

        long saidSince;

        Host(int number, int count, int newestRules) {
            this.number = number;
            this.newestRules = newestRules;
            this.mac = FakeGossip.mac(number + 1);
            this.unheardSince = new long[count];
            this.heardSince = new long[count];
            this.bench = started(Phase.JOINED);
        }

        AnnouncerBench started(Phase phase) {
            AnnouncerBench one = new AnnouncerBench(
                    seen,
                    new Settings(
                            name(number),
                            Optional.empty(),
                            false,
                            Duration.ZERO,
                            false,
                            AnnouncerBench.STAND_IN,
                            newestRules),
                    now);
            one.links = links();
            one.onSend = (_, packet) -> transmit(number, packet);
            one.neighbours = neighbours;
            one.gossip.phase(phase, now);
            one.gossip.onAcknowledge = this::acknowledgeSpoofCheck;
            return one;
        }

        private void acknowledgeSpoofCheck(String to, MacAddress station) {
            for (Host other : hosts) {
                if (name(other.number).equals(to) && gossips(number, other.number)) {
                    other.bench.inbox.spoofCheckAcknowledged(station);
                }
            }
        }

        Links links() {
            Link eth0 = AnnouncerBench.link(2, "eth0", mac.toString());
            return new Links(List.of(inNetwork ? AnnouncerBench.in(eth0, NETWORK) : eth0), Map.of());
        }

        long turn() {
            seen.ready = ready;
            long next = bench.turn();
            Optional<MemberMeta> present =
                    bench.gossip.described.flatMap(meta -> MemberMetaCodec.decode(MemberMetaCodec.encode(meta)));
            if (!present.equals(said)) {
                said = present;
                saidSince = now;
            }
            return next;
        }
    }

    final FakeCluster cluster = new FakeCluster();
    long now = 1_000_000 * MILLI;
    double loss;

    /** As with ARP inspection: what one station says in the name of another does not pass. */
    boolean blocksOtherNames;

    /** What the speaker of a node says of itself and to users. */
    AnnouncerBench bench(int number) {
        return hosts.get(number).bench;
    }

    int filtered;

    /** Which side of a cut each speaker is on; 0 for all = whole. Gossip uses the wire. */
    final int[] wireSide;

    final int[] gossipSide;

    private final Map<Integer, ArrayDeque<Long>> questions = new HashMap<>();
    private int mostQuestions;
    private final SplittableRandom random;
    private final List<Host> hosts = new ArrayList<>();
    private final PriorityQueue<Flight> flights = new PriorityQueue<>((a, b) -> Long.compare(a.at, b.at));
    private final Map<MacAddress, List<IpAddress>> neighbours = new HashMap<>();

    MadeUpSegment(int count, long seed) {
        this(count, seed, RuleNegotiation.NEWEST);
    }

    /** @param newestRules that the first speakers know */
    MadeUpSegment(int count, long seed, int newestRules) {
        random = new SplittableRandom(seed);
        wireSide = new int[count];
        gossipSide = new int[count];
        List<SpeakerPod> pods = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            IpAddress internal = IpAddress.parse("192.0.2." + (10 + i));
            cluster.node(name(i), Map.of());
            pods.add(new SpeakerPod(name(i), List.of(internal), ""));
            neighbours.put(FakeGossip.mac(i + 1), List.of(internal));
        }
        cluster.pods = pods;
        for (int i = 0; i < count; i++) {
            Host host = new Host(i, count, newestRules);
            hosts.add(host);
            for (int j = 0; j < count; j++) {
                host.heardSince[j] = now - 60_000 * MILLI;
                host.unheardSince[j] = Long.MAX_VALUE;
            }
        }
    }

    int size() {
        return hosts.size();
    }

    static String name(int number) {
        return "node-" + (number + 1);
    }

    /** Whether the node has an address in the network of those that are announced. */
    void inNetwork(int number, boolean isIn) {
        Host host = hosts.get(number);
        host.inNetwork = isIn;
        host.bench.links = host.links();
        host.bench.inbox.wake();
    }

    /** The Node is Ready from now on. */
    void ready(int number) {
        hosts.get(number).ready = true;
        hosts.get(number).bench.inbox.clusterChanged();
    }

    /** A speaker of this version starts, on a Node that is not Ready yet. */
    void startUnready(int number) {
        hosts.get(number).ready = false;
        start(number);
    }

    /** The nodes have addresses in the network of those that are announced, so that their kernels can be asked. */
    void giveNodesAddresses() {
        for (Host host : hosts) {
            cluster.nodes.put(
                    name(host.number),
                    new NodeView(name(host.number), Map.of(), false, false, List.of(address(host.number))));
            host.bench.inbox.clusterChanged();
        }
    }

    /** Cordons a node that has an address, or ends that. */
    void cordon(int number, boolean isCordoned) {
        cluster.nodes.put(
                name(number), new NodeView(name(number), Map.of(), false, isCordoned, List.of(address(number))));
        hosts.forEach(host -> host.bench.inbox.clusterChanged());
    }

    private static IpAddress address(int number) {
        return IpAddress.parse("198.51.96." + (10 + number));
    }

    /** The speaker ends without a word. */
    void kill(int number) {
        hosts.get(number).alive = false;
    }

    /** The whole node does. */
    void powerOff(int number) {
        kill(number);
        hosts.get(number).powered = false;
    }

    /** The node's cable is pulled, and its speaker sees that. */
    void unplug(int number) {
        wireSide[number] = -1 - number;
        bench(number).carrier = Optional.of(new Carrier("eth0", false, 0));
        bench(number).inbox.wake();
    }

    /** The cable is back, and the speaker joins again. */
    void plugIn(int number) {
        wireSide[number] = 0;
        bench(number).carrier = Optional.of(new Carrier("eth0", true, 0));
        bench(number).gossip.phase(Phase.STARTING, now);
        bench(number).inbox.wake();
    }

    /** The speaker is told to end, and another one is to follow it on its node. */
    void replace(int number) {
        hosts.get(number).bench.announcer.leave(true);
        hosts.get(number).due = now;
    }

    /** Whether a speaker that is told to end has handed over what it had. */
    boolean isDone(int number) {
        return hosts.get(number).bench.announcer.isDone();
    }

    /** The numbers of the nodes whose hardware addresses are answered for an address, each once for each speaker that answers. */
    List<Integer> answered(String ip) {
        List<Integer> nodes = new ArrayList<>();
        for (Host host : hosts) {
            if (answers(host.number, ip)) {
                long mac = host.bench.published.get().mac(IpAddress.parse(ip), "eth0", host.mac.bits());
                hosts.stream().filter(one -> one.mac.bits() == mac).forEach(one -> nodes.add(one.number));
            }
        }
        return nodes;
    }

    /** It starts again, and knows nobody. */
    void start(int number) {
        start(number, RuleNegotiation.NEWEST);
    }

    /** The same, of a version that knows no newer rules. */
    void start(int number, int newestRules) {
        Host host = hosts.get(number);
        host.alive = true;
        host.powered = true;
        host.newestRules = newestRules;
        host.said = Optional.empty();
        host.bench = host.started(Phase.STARTING);
        host.due = now;
        for (int j = 0; j < hosts.size(); j++) {
            host.heardSince[j] = now;
            host.unheardSince[j] = Long.MAX_VALUE;
        }
    }

    /** Whether the host reads what changes in the cluster. */
    void reads(int number, boolean may) {
        hosts.get(number).seen.reads(may);
        hosts.get(number).bench.inbox.clusterChanged();
    }

    /** The Services that the speaker asks the controller to give a home at its node. */
    Set<String> awayFromHome(int number) {
        Host host = hosts.get(number);
        host.reported = host.seen.reads() ? Set.copyOf(host.bench.away) : host.reported;
        return host.alive ? host.reported : Set.of();
    }

    /** A Service has changed. */
    void changed(String service) {
        hosts.forEach(host -> host.bench.inbox.serviceChanged(service));
    }

    /** A member that has no live peer learns of all members from its first push/pull sync. */
    private void receive(Host host, int met) {
        Group group = host.bench.gossip.group();
        if (group.peers().values().stream().noneMatch(peer -> peer.status() == Status.ALIVE)) {
            hosts.get(met).bench.gossip.group().peers().forEach((name, peer) -> {
                if (!name.equals(name(host.number)) && peer.status() == Status.ALIVE) {
                    host.bench.gossip.peer(name, peer);
                }
            });
        }
    }

    boolean isAlive(int number) {
        return hosts.get(number).alive;
    }

    boolean hasStarted(int number) {
        Phase phase = hosts.get(number).bench.gossip.group().phase();
        return phase == Phase.JOINED || phase == Phase.ALONE;
    }

    /** One millisecond. */
    void step() {
        step(1);
    }

    /** So many milliseconds at once, less than a stop takes: for times in which nothing happens. */
    void step(long millis) {
        now += millis * MILLI;
        for (Host host : hosts) {
            host.bench.now = now;
            if (host.alive) {
                host.bench.gossip.stops().running(now);
                gossip(host);
            }
        }
        while (!flights.isEmpty() && flights.peek().at <= now) {
            arrive(flights.remove());
        }
        for (Host host : hosts) {
            if (host.alive && (host.due <= now || host.bench.inbox.hasNews())) {
                host.due = host.turn();
            }
        }
    }

    /** Whether the speaker answers a question for the address now. */
    boolean answers(int number, String ip) {
        Host host = hosts.get(number);
        Announcements published = host.bench.published.get();
        return host.alive && host.bench.mayAnswer() && published.presence(IpAddress.parse(ip), "eth0") == Presence.HERE;
    }

    private boolean gossips(int a, int b) {
        return hosts.get(a).alive && hosts.get(b).alive && gossipSide[a] == gossipSide[b] && wireSide[a] == wireSide[b];
    }

    private void gossip(Host host) {
        FakeGossip gossip = host.bench.gossip;
        for (Host other : hosts) {
            int j = other.number;
            if (other == host) {
                continue;
            }
            if (gossips(host.number, j)) {
                host.unheardSince[j] = Long.MAX_VALUE;
                if (host.heardSince[j] == Long.MAX_VALUE) {
                    host.heardSince[j] = now;
                }
                Peer known = gossip.group().peers().get(name(j));
                boolean known1 = known != null && known.status() == Status.SUSPECT;
                if (hasStarted(j) || known != null) {
                    if (known1 || now - host.heardSince[j] > delay(TO_MEET, host.number + j)) {
                        status(host, j, Status.ALIVE);
                    }
                }
                tell(host, other);
            } else {
                host.heardSince[j] = Long.MAX_VALUE;
                host.unheardSince[j] = host.unheardSince[j] == Long.MAX_VALUE ? now : host.unheardSince[j];
                long silent = now - host.unheardSince[j];
                Peer known = gossip.group().peers().get(name(j));
                if (known != null && silent > delay(TO_DEAD, host.number * 3 + j)) {
                    status(host, j, Status.DEAD);
                } else if (known != null && known.isLive() && silent > delay(TO_SUSPECT, host.number * 3 + j)) {
                    status(host, j, Status.SUSPECT);
                }
            }
        }
        Group group = gossip.group();
        if (group.phase() == Phase.STARTING) {
            if (group.hasLive() && hasMetAll(host)) {
                gossip.phase(Phase.JOINED, now);
                host.bench.inbox.clusterChanged();
            } else if (now - group.joinedAt() > START) {
                gossip.phase(Phase.ALONE, now);
                host.bench.inbox.clusterChanged();
            }
        } else if (group.phase() == Phase.ALONE && group.hasLive()) {
            gossip.phase(Phase.JOINED, now);
            host.bench.inbox.clusterChanged();
        }
    }

    /** The start rule waits for everybody who answers. */
    private boolean hasMetAll(Host host) {
        for (Host other : hosts) {
            Peer peer = host.bench.gossip.group().peers().get(name(other.number));
            if (other != host
                    && gossips(host.number, other.number)
                    && hasStarted(other.number)
                    && (peer == null || !peer.isLive())) {
                return false;
            }
        }
        return true;
    }

    // Not the same for everybody: up to a fifth more.
    private static long delay(long base, int who) {
        return base + base / 20 * (who % 5);
    }

    private void tell(Host host, Host other) {
        Peer known = host.bench.gossip.group().peers().get(name(other.number));
        if (known != null
                && known.isLive()
                && !known.meta().equals(meta(other))
                && now - other.saidSince > delay(TO_TELL, host.number + other.number)) {
            host.bench.gossip.peer(
                    name(other.number), new Peer(known.status(), meta(other), known.since(), known.heardAt()));
            host.bench.inbox.wake();
        }
    }

    private static Optional<MemberMeta> meta(Host host) {
        return host.said.or(() -> Optional.of(new MemberMeta(
                host.newestRules,
                host.newestRules,
                false,
                List.of(),
                true,
                false,
                Set.of(),
                new Homes(Homes.UNDECIDED, false, host.seen.homeRevision()),
                Absence.NOTHING,
                MemberMeta.Takeovers.NONE)));
    }

    private void status(Host host, int j, Status status) {
        Peer known = host.bench.gossip.group().peers().get(name(j));
        if (known == null || known.status() != status) {
            if (status == Status.ALIVE) {
                receive(host, j);
            }
            Optional<MemberMeta> said =
                    known != null && wireSide[host.number] != wireSide[j] ? known.meta() : meta(hosts.get(j));
            host.bench.gossip.peer(name(j), new Peer(status, said, now, now));
            host.bench.inbox.clusterChanged();
        }
    }

    /** The most questions that one speaker has sent within a second so far. */
    int mostQuestions() {
        return mostQuestions;
    }

    private void count(int from) {
        ArrayDeque<Long> asked = questions.computeIfAbsent(from, _ -> new ArrayDeque<>());
        asked.add(now);
        while (now - asked.peek() >= 1_000 * MILLI) {
            asked.remove();
        }
        mostQuestions = Math.max(mostQuestions, asked.size());
    }

    private void transmit(int from, ArpPacket packet) {
        if (packet.operation() == ArpView.REQUEST && packet.senderIp().v4Bits() == 0) {
            count(from);
        }
        for (Host to : hosts) {
            boolean reaches = packet.destination().equals(MacAddress.BROADCAST)
                    || packet.destination().equals(to.mac);
            if (to.number != from && reaches && wireSide[from] == wireSide[to.number] && !isLost()) {
                flights.add(new Flight(now + MILLI, to.number, packet));
            }
        }
    }

    private boolean isLost() {
        return loss > 0 && random.nextDouble() < loss;
    }

    private void arrive(Flight flight) {
        Host host = hosts.get(flight.to);
        ArpPacket packet = flight.packet;
        boolean isProbe =
                packet.operation() == ArpView.REQUEST && packet.senderIp().v4Bits() == 0;
        if (host.powered && isProbe && packet.targetIp().equals(address(host.number))) {
            answer(host, packet, host.mac);
        }
        if (!host.alive) {
            return;
        }
        if (isProbe) {
            boolean isLivenessProbe =
                    packet.targetIp().equals(LivenessProbe.TARGET) && host.newestRules >= 4 && host.bench.mayAnswer();
            if (isLivenessProbe || answers(host.number, packet.targetIp().toString())) {
                long mac = host.bench.published.get().mac(packet.targetIp(), "eth0", host.mac.bits());
                answer(host, packet, new MacAddress(mac));
            }
        } else if (blocksOtherNames && !packet.source().equals(packet.senderMac())) {
            filtered++;
        } else if (packet.destination().equals(host.mac)
                && !packet.source().equals(packet.senderMac())
                && packet.senderIp().equals(packet.targetIp())) {
            host.bench.inbox.offer(
                    new Claim(packet.senderIp(), packet.senderMac(), packet.source(), Claim.Form.PASSAGE_TEST, "eth0"));
        } else {
            boolean gratuitous = packet.senderIp().equals(packet.targetIp());
            Claim.Form form = packet.operation() == ArpView.REQUEST
                    ? Claim.Form.GRATUITOUS_REQUEST
                    : gratuitous ? Claim.Form.GRATUITOUS_REPLY : Claim.Form.REPLY;
            host.bench.inbox.offer(new Claim(packet.senderIp(), packet.senderMac(), packet.source(), form, "eth0"));
        }
    }

    private void answer(Host host, ArpPacket question, MacAddress mac) {
        transmit(
                host.number,
                new ArpPacket(
                        question.senderMac(),
                        host.mac,
                        ArpView.REPLY,
                        mac,
                        question.targetIp(),
                        question.senderMac(),
                        question.senderIp()));
    }
}
