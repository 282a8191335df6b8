package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.time.Alarm;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.memberlist.AgentSettings;
import dev.metallbj.memberlist.Delegate;
import dev.metallbj.memberlist.MemberlistAgent;
import dev.metallbj.memberlist.Problem;
import dev.metallbj.memberlist.View;
import dev.metallbj.memberlist.VirtualAgent;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A model of MetalLB's speaker. It runs the hash election on the members that gossip reports with memberlist's default
 * timers, replies to requests, and sends claims. It ignores all other frames.
 *
 * <p>The model is better than MetalLB in two ways, which makes the comparison stricter: it announces nothing before it
 * has tried to join, and it rejoins after a partition within a second instead of a minute.
 */
final class ReferenceSpeaker implements SimulatedSpeaker, Delegate {
    private static final long CLAIM_INTERVAL = 1_100 * Scheduler.MILLISECOND;
    private static final long CLAIM_DURATION = 5 * Scheduler.SECOND;

    /** The time that memberlist needs to transmit the leave message. */
    private static final long LEAVE_TIME = 400 * Scheduler.MILLISECOND;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Node node;
    private final Cluster.Reference reference;
    private final ApiWatch watch;
    private final VirtualAgent virtualAgent;
    private final MemberlistAgent agent;
    private final Alarm gossipAlarm;
    private final Alarm claimAlarm;

    /** The announced IPs, each with the time until which it is claimed. */
    private final SortedMap<IpAddress, Long> announced = new TreeMap<>();

    private final Set<String> services = new HashSet<>();
    private Set<String> members = Set.of();
    private ApiState received = ApiState.EMPTY;
    private ApiState view = ApiState.EMPTY;
    private boolean terminating;
    private boolean exited;

    ReferenceSpeaker(Cluster cluster, Node node, Cluster.Reference reference, SplittableRandom random) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.node = node;
        this.reference = reference;
        gossipAlarm = new Alarm(scheduler, this::stepGossip);
        claimAlarm = new Alarm(scheduler, this::repeatClaims);
        watch = new ApiWatch(cluster, node, state -> {
            received = state;
            readApi();
        });
        virtualAgent = new VirtualAgent(
                cluster.gossipNetwork(),
                new SplittableRandom(random.nextLong() + reference.variant()),
                () -> gossipAlarm.ringBy(scheduler.now()));
        agent = virtualAgent.create(
                new AgentSettings(
                        node.name(),
                        inetAddress(node),
                        AgentSettings.PORT,
                        Parameters.LAN,
                        Encryption.OFF,
                        false,
                        AgentSettings.HANDOFF_QUEUE_DEPTH,
                        AgentSettings.QUEUE_CHECK_INTERVAL),
                this);
        agent.start();
    }

    private static InetAddress inetAddress(Node node) {
        return InetAddress.ofLiteral(node.address().toString());
    }

    private boolean isRunning() {
        return !exited && !node.isPaused();
    }

    private void stepGossip() {
        if (isRunning()) {
            gossipAlarm.ringBy(Math.max(virtualAgent.step(), scheduler.now() + 10_000));
        }
    }

    private void readApi() {
        if (!isRunning() || received.equals(view)) {
            return;
        }
        ApiState before = view;
        view = received;
        if (before.revision() == 0) {
            agent.setMetadata(Bytes.EMPTY);
            agent.open();
        }
        elect(!before.nodes().equals(view.nodes()));
    }

    @Override
    public Map<String, InetAddress> peers() {
        return cluster.nodes().stream().collect(Collectors.toMap(Node::name, ReferenceSpeaker::inetAddress));
    }

    @Override
    public void changed() {
        Set<String> live = new HashSet<>();
        if (agent.view().phase() != View.Phase.STARTING) {
            live.add(node.name());
            agent.view().peers().forEach((name, member) -> {
                if (member.isLive()) {
                    live.add(name);
                }
            });
        }
        if (!live.equals(members)) {
            members = live;
            elect(true);
        }
    }

    @Override
    public void problem(Problem problem, String text) {
        // MetalLB reports no gossip problems.
    }

    /** @param resync whether MetalLB would process all Services again, which makes it repeat all claims */
    private void elect(boolean resync) {
        if (terminating) {
            return;
        }
        Map<IpAddress, Long> before = new HashMap<>(announced);
        announced.clear();
        services.clear();
        long now = scheduler.now();
        view.services().forEach((key, service) -> {
            if (wins(key, service.view().ips().getFirst())) {
                services.add(key);
                for (IpAddress ip : service.view().ips()) {
                    Long until = before.get(ip);
                    announced.put(ip, until == null || resync ? now + CLAIM_DURATION : until);
                    if (until == null || (resync && until < now)) {
                        claim(ip);
                    }
                }
            }
        });
        claimAlarm.ringBy(now + CLAIM_INTERVAL);
    }

    private boolean wins(String service, IpAddress ip) {
        String first = reference.firstChoices().isEmpty()
                ? ""
                : reference.firstChoices().getOrDefault(cluster.servicesOf(ip).getFirst(), "");
        if (members.contains(first) && view.isEligible(first, service)) {
            return first.equals(node.name());
        }
        List<String> candidates = members.stream()
                .filter(member -> view.isEligible(member, service))
                .toList();
        return NodeOrder.lowestHash(ip, candidates).equals(Optional.of(node.name()));
    }

    private void repeatClaims() {
        if (isRunning()) {
            announced.forEach((ip, until) -> {
                if (scheduler.now() < until) {
                    claim(ip);
                    claimAlarm.ringBy(scheduler.now() + CLAIM_INTERVAL);
                }
            });
        }
    }

    /** Frames on other networks reach no client, so the model omits them. */
    private void claim(IpAddress ip) {
        for (Port port : node.servicePorts()) {
            Frame.claims(port.mac(), ip).forEach(frame -> port.send(frame, Frame.Origin.SPEAKER));
        }
    }

    @Override
    public ApiState view() {
        return view;
    }

    @Override
    public boolean isActive() {
        return view.revision() > 0 && isRunning() && !terminating;
    }

    @Override
    public Optional<MacAddress> replyFor(IpAddress ip, Port port) {
        return announced.containsKey(ip) && isRunning() && node.servicePorts().contains(port)
                ? Optional.of(port.mac())
                : Optional.empty();
    }

    @Override
    public boolean reportsAnnouncing(String service) {
        return services.contains(service);
    }

    @Override
    public VirtualAgent agent() {
        return virtualAgent;
    }

    @Override
    public boolean hasJoined(Port port, MacAddress group) {
        return announced.keySet().stream()
                .anyMatch(ip -> Frame.solicitedNodeMac(ip).equals(group));
    }

    @Override
    public void receive(Port port, Frame frame) {
        if (frame.kind() == Frame.Kind.REQUEST) {
            replyFor(frame.target(), port).ifPresent(mac -> port.send(frame.reply(mac, false), Frame.Origin.SPEAKER));
        }
    }

    @Override
    public void linksChanged() {
        // MetalLB does not watch the carrier.
    }

    @Override
    public void resume() {
        gossipAlarm.ringBy(scheduler.now());
        claimAlarm.ringBy(scheduler.now());
        readApi();
    }

    @Override
    public void terminate() {
        if (!terminating) {
            terminating = true;
            agent.leave();
            scheduler.after(LEAVE_TIME, () -> {
                if (!exited) {
                    node.speakerExited();
                }
            });
        }
    }

    @Override
    public void kill() {
        exited = true;
        watch.close();
    }
}
