package dev.metallbj.memberlist.simulation;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Membership;
import dev.metallbj.memberlist.state.Note;
import dev.metallbj.memberlist.state.Output;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.state.Self;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Simulates a group in virtual time. The same seed produces the same events. */
final class Simulation {
    private static final int PORT = 7946;
    private static final long MAX_UPDATE_DELAY = Duration.ofSeconds(30).toNanos();
    private static final Bytes OUR_META = Bytes.of(new byte[] {'M', 1});

    private final EventScheduler agenda = new EventScheduler();
    private final RandomGenerator random;
    private final Network network;
    private final Parameters parameters;
    private final List<Host> hosts = new ArrayList<>();
    private final Map<Endpoint, Host> byEndpoint = new HashMap<>();
    private final List<Death> deaths = new ArrayList<>();
    private final List<Resurrection> resurrections = new ArrayList<>();
    private long suspicions;
    private int hashicorpMembers;

    /** An observer marked a member as dead. */
    record Death(long at, String observer, String dead, boolean isFalse) {}

    /** Partitions the network between the {@code first} hosts and the rest. */
    void split(int first) {
        for (int a = 0; a < first; a++) {
            for (int b = first; b < hosts.size(); b++) {
                network.cut(a, b);
                network.cut(b, a);
            }
        }
    }

    /** An observer marked a dead member as alive again, although it was still down. */
    record Resurrection(long at, String observer, String dead) {}

    Simulation(int size, Parameters parameters, long seed) {
        this.random = new SplittableRandom(seed);
        this.network = new Network(agenda, size, random);
        this.parameters = parameters;
        for (int i = 0; i < size; i++) {
            Host host = new Host(this, i, new Endpoint(address(i), PORT));
            hosts.add(host);
            byEndpoint.put(host.endpoint(), host);
        }
    }

    private static InetAddress address(int host) {
        if (host < 508) {
            return InetAddress.ofLiteral(host < 254 ? "192.0.2." + (host + 1) : "198.51.100." + (host - 253));
        }
        return InetAddress.ofLiteral(
                "198.18." + host / 250 + "." + (1 + host % 250)); // the benchmarking range of RFC 2544
    }

    /** Starts all members within one second, and gives them five more seconds to join. */
    static Simulation started(int size, Parameters parameters, long seed) {
        return started(size, 0, parameters, seed);
    }

    /**
     * @param hashicorpMembers how many of the first hosts act like hashicorp/memberlist, with LAN timing and no
     *     metadata
     */
    static Simulation started(int size, int hashicorpMembers, Parameters parameters, long seed) {
        Simulation simulation = new Simulation(size, parameters, seed);
        simulation.hashicorpMembers = hashicorpMembers;
        for (Host host : simulation.hosts) {
            simulation.agenda.after(
                    simulation.random.nextLong(Duration.ofSeconds(1).toNanos()), () -> simulation.start(host));
        }
        simulation.run(Duration.ofSeconds(6));
        return simulation;
    }

    EventScheduler agenda() {
        return agenda;
    }

    Network network() {
        return network;
    }

    RandomGenerator random() {
        return random;
    }

    Parameters parameters() {
        return parameters;
    }

    List<Host> hosts() {
        return hosts;
    }

    Host host(int index) {
        return hosts.get(index);
    }

    Optional<Host> host(Endpoint endpoint) {
        return Optional.ofNullable(byEndpoint.get(endpoint));
    }

    List<Death> deaths() {
        return deaths;
    }

    List<Death> falseDeaths() {
        return deaths.stream().filter(Death::isFalse).toList();
    }

    List<Resurrection> resurrections() {
        return resurrections;
    }

    /** Returns how often a failed probe caused a suspicion. */
    long suspicions() {
        return suspicions;
    }

    void start(Host host) {
        hosts.forEach(other -> other.declaredDeadBy().clear(host.index()));
        host.declaredDeadBy().clear();
        boolean isHashicorp = host.index() < hashicorpMembers;
        host.start(() -> new Membership(
                new Self(host.name(), host.endpoint(), isHashicorp ? Bytes.EMPTY : OUR_META, Versions.MEMBERLIST),
                isHashicorp ? Parameters.LAN : parameters,
                meta -> !isHashicorp && meta.equals(OUR_META),
                _ -> Duration.ZERO,
                0,
                random,
                agenda.now()));
        host.deliver(new Input.Peers(peers()));
        host.deliver(new Input.Successions(peers().keySet()));
    }

    private Map<String, InetAddress> peers() {
        Map<String, InetAddress> peers = new HashMap<>();
        hosts.forEach(host -> peers.put(host.name(), host.endpoint().address()));
        return peers;
    }

    void run(Duration time) {
        agenda.runUntil(agenda.now() + time.toNanos());
    }

    void seen(Host observer, Output output) {
        switch (output) {
            case Output.Gone(Member member) -> gone(observer, member);
            case Output.Joined(Member member) -> joined(observer, member);
            case Output.Noted(Note note, String node) -> suspicions += note == Note.SUSPECTED ? 1 : 0;
            default -> {}
        }
    }

    private void gone(Host observer, Member member) {
        Host host = host(member.endpoint()).orElseThrow();
        host.declaredDeadBy(observer, member.incarnation());
        if (member.status() == MemberStatus.DEAD) {
            boolean reachable =
                    network.isOpen(observer.index(), host.index()) && network.isOpen(host.index(), observer.index());
            deaths.add(new Death(agenda.now(), observer.name(), member.name(), host.isUp() && reachable));
        }
    }

    private void joined(Host observer, Member member) {
        Host host = host(member.endpoint()).orElseThrow();
        // An alive message with a higher incarnation may still have been in transit when the host died.
        boolean isStale = member.incarnation() <= host.deadIncarnation(observer)
                || agenda.now() - host.downSince() > MAX_UPDATE_DELAY;
        if (!host.isUp() && isStale) {
            resurrections.add(new Resurrection(agenda.now(), observer.name(), member.name()));
        }
        host.declaredDeadBy().clear(observer.index());
    }

    private boolean isDeadForAll(Host dead) {
        return hosts.stream()
                .filter(host -> host.isUp() && host != dead)
                .allMatch(host -> dead.declaredDeadBy().get(host.index()));
    }

    /** Returns the names of the members that the host considers live. */
    Set<String> viewOf(Host host) {
        Set<String> names = new TreeSet<>();
        for (Member member : host.membership().members()) {
            if (member.isLive()) {
                names.add(member.name());
            }
        }
        return names;
    }

    /** Returns whether every running host sees exactly the running hosts. */
    boolean isConverged() {
        Set<String> up = new TreeSet<>();
        hosts.stream().filter(Host::isUp).forEach(host -> up.add(host.name()));
        return hosts.stream().filter(Host::isUp).allMatch(host -> viewOf(host).equals(up));
    }

    /** Runs until all running hosts have declared this one dead, and returns the elapsed time. */
    Duration untilDeclaredDead(Host dead, Duration timeout) {
        long start = agenda.now();
        long step = Duration.ofMillis(1).toNanos();
        while (!isDeadForAll(dead)) {
            if (agenda.now() - start > timeout.toNanos()) {
                throw new AssertionError(dead.name() + " is still live after " + timeout + ": " + describeViews());
            }
            agenda.runUntil(agenda.now() + step);
        }
        return Duration.ofNanos(agenda.now() - start);
    }

    /** Runs until the views are correct, and returns the elapsed time. */
    Duration untilConverged(Duration timeout) {
        long start = agenda.now();
        long step = Duration.ofMillis(5).toNanos();
        while (!isConverged()) {
            if (agenda.now() - start > timeout.toNanos()) {
                throw new AssertionError("views still differ after " + timeout + ": " + describeViews());
            }
            agenda.runUntil(agenda.now() + step);
        }
        return Duration.ofNanos(agenda.now() - start);
    }

    String describeViews() {
        StringBuilder text = new StringBuilder();
        hosts.stream()
                .filter(Host::isUp)
                .forEach(host -> text.append(host.name())
                        .append(" sees ")
                        .append(viewOf(host))
                        .append('\n'));
        return text.toString();
    }
}
