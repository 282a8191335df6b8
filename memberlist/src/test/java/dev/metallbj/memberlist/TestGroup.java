package dev.metallbj.memberlist;

import dev.metallbj.memberlist.View.Phase;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Agents that are listed as each other's peers. */
final class TestGroup implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(8);

    private final List<TestAgent> agents = new ArrayList<>();
    private final Map<String, InetAddress> peers = new ConcurrentHashMap<>();

    /** Adds and lists an agent with the fast profile, without opening its port. */
    TestAgent add(String node, Encryption encryption) {
        return add(node, Loopback.next(), encryption, Parameters.FAST);
    }

    TestAgent add(String node, InetAddress address, Encryption encryption, Parameters parameters) {
        TestAgent agent = new TestAgent(node, address, encryption, parameters, () -> peers);
        agents.add(agent);
        listed(node, address);
        return agent;
    }

    /** Lists a peer, whether or not an agent runs at its address. */
    void listed(String node, InetAddress address) {
        peers.put(node, address);
        agents.forEach(agent -> agent.agent.peersChanged());
    }

    /** Starts agents named node-1, node-2 and so on, and waits until all have joined. */
    static TestGroup of(int count, Encryption encryption) {
        TestGroup group = new TestGroup();
        for (int i = 1; i <= count; i++) {
            group.add("node-" + i, encryption);
        }
        group.agents.forEach(TestAgent::open);
        group.settled();
        return group;
    }

    TestAgent get(int index) {
        return agents.get(index);
    }

    List<TestAgent> all() {
        return List.copyOf(agents);
    }

    /** Waits until every agent sees all other agents as alive. */
    void settled() {
        Await.until(
                SOON,
                this::toString,
                () -> agents.stream()
                        .allMatch(one -> one.is(Phase.JOINED)
                                && agents.stream()
                                        .allMatch(other ->
                                                other.equals(one) || one.sees(other.node, MemberStatus.ALIVE))));
    }

    @Override
    public void close() {
        agents.forEach(TestAgent::close);
    }

    @Override
    public String toString() {
        return agents.toString();
    }
}
