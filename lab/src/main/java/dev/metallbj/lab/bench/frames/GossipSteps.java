package dev.metallbj.lab.bench.frames;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.state.Membership;
import dev.metallbj.memberlist.state.Output;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.state.Self;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.ReplyTo;
import dev.metallbj.memberlist.wire.Versions;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** A JMH benchmark of one step of the gossip state machine. Time does not advance, so no timer fires. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class GossipSteps {
    private static final int PORT = 7946;
    private static final long NOW = 0;
    private static final InetAddress FIRST = address(1);
    private static final String OTHER = "node-2";

    /** The group size, including the local member. */
    @Param({"3", "100"})
    public int members = 3;

    private final Endpoint from = new Endpoint(address(2), PORT);
    private final Input ping = new Input.Received(from, new Message.Ping(7, "node-1", ReplyTo.SENDER));
    private Membership group = alone();
    private long incarnation;

    /** Delivers an alive message from each other member. */
    @Setup
    public void fill() {
        group = alone();
        for (int i = 2; i <= members; i++) {
            group.step(NOW, new Input.Received(from, alive("node-" + i, address(i), 1)));
        }
        if (group.members().size() != members || pingAnswered().isEmpty()) {
            throw new IllegalStateException(group.members().size() + " members");
        }
        incarnation = 1;
    }

    /** Handles a ping. */
    @Benchmark
    public List<Output> pingAnswered() {
        return group.step(NOW, ping);
    }

    /** Handles an alive message with a higher incarnation, which must be rebroadcast. */
    @Benchmark
    public List<Output> newsTaken() {
        incarnation++;
        return group.step(NOW, new Input.Received(from, alive(OTHER, from.address(), incarnation)));
    }

    private static Membership alone() {
        RandomGenerator random = RandomGeneratorFactory.getDefault().create(1);
        Self self = new Self("node-1", new Endpoint(FIRST, PORT), Bytes.EMPTY, Versions.MEMBERLIST);
        return new Membership(self, Parameters.FAST, _ -> true, 0, random, NOW);
    }

    private static InetAddress address(int member) {
        return InetAddress.ofLiteral("198.19.0." + member);
    }

    private static Message alive(String name, InetAddress address, long incarnation) {
        return new Message.Alive(incarnation, name, Bytes.of(address), PORT, Bytes.EMPTY, Versions.MEMBERLIST);
    }
}
