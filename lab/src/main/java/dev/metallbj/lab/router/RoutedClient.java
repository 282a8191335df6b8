package dev.metallbj.lab.router;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * A client behind a router, which reaches Services only through the routes that the router has learned. It uses many
 * UDP flows, which ECMP spreads over the nodes.
 */
public final class RoutedClient {
    /** With this many flows, the chance that one of three nodes gets none is one in a billion. */
    private static final int FLOWS = 54;

    private static final Duration SEND_INTERVAL = Duration.ofMillis(20);
    private static final Duration FINAL_REPLY_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_ROUNDS = 15_000;

    /**
     * The result of a measurement.
     *
     * @param outage the longest time that a flow got no reply
     * @param moved the number of flows that got replies from more than one node, which would have broken a connection
     * @param flowsByNode the number of flows whose last reply came from each node
     */
    public record Report(int sent, int lost, Duration outage, int moved, Map<String, Integer> flowsByNode) {}

    private final Namespace namespace;

    /**
     * Creates the client and its link to the router.
     *
     * @param index the client's position in the address plan, starting at 1
     */
    public RoutedClient(Lab lab, Router router, int index) {
        namespace = lab.segment().addClient("behind" + index, index).namespace();
        String own = "203.0.113." + (2 * index + 1);
        String gateway = "203.0.113." + 2 * index;
        Namespace inRouter = router.host().namespace();
        inRouter.sysctl("ipv4/ip_forward", "1");
        inRouter.sysctl("ipv4/fib_multipath_hash_policy", "1");
        inRouter.ipBatch(List.of(
                "link add lan type veth peer name lan netns " + namespace.name(),
                "addr add " + gateway + "/31 dev lan",
                "link set lan up",
                "route replace blackhole " + AddressPlan.POOL_PREFIXES.getFirst()));
        namespace.ipBatch(List.of(
                "link set eth0 down",
                "addr flush dev eth0",
                "addr add " + own + "/31 dev lan",
                "link set lan up",
                "route add default via " + gateway));
        lab.nodes().forEach(node -> node.host().namespace().ip("route", "add", own, "via", router.address()));
    }

    /** Returns the nodes that currently reply. */
    public Set<String> nodes(String ip, int port) {
        return during(ip, port, () -> {}).flowsByNode().keySet();
    }

    /** Sends on each flow every 20 ms while the action runs, for at most five minutes. */
    public Report during(String ip, int port, Runnable action) {
        InetSocketAddress target = new InetSocketAddress(InetAddress.ofLiteral(ip), port);
        List<Flow> flows = namespace.call(
                () -> Stream.generate(() -> new Flow(target)).limit(FLOWS).toList());
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            flows.forEach(Flow::send);
            CompletableFuture<Void> sending = CompletableFuture.runAsync(
                    () -> {
                        for (int i = 0; i < MAX_ROUNDS && !done.get(); i++) {
                            Await.pause(SEND_INTERVAL);
                            flows.forEach(Flow::receive);
                            flows.forEach(Flow::send);
                        }
                    },
                    thread);
            try {
                action.run();
            } finally {
                done.set(true);
            }
            sending.join();
            Await.until(FINAL_REPLY_TIMEOUT, () -> {
                flows.forEach(Flow::receive);
                return flows.stream().allMatch(flow -> flow.replied.get(flow.sentAt.size() - 1));
            });
            return sum(flows);
        } finally {
            flows.forEach(Flow::close);
        }
    }

    private static Report sum(List<Flow> flows) {
        int sent = flows.stream().mapToInt(flow -> flow.sentAt.size()).sum();
        Map<String, Integer> last = new TreeMap<>();
        flows.stream()
                .filter(flow -> !flow.nodes.isEmpty())
                .forEach(flow -> last.merge(flow.nodes.getLast(), 1, Integer::sum));
        return new Report(
                sent,
                sent
                        - flows.stream()
                                .mapToInt(flow -> flow.replied.cardinality())
                                .sum(),
                Duration.ofNanos(flows.stream().mapToLong(Flow::outage).max().orElseThrow()),
                (int) flows.stream().filter(flow -> flow.nodes.size() > 1).count(),
                last);
    }

    private static final class Flow {
        final List<Long> sentAt = new ArrayList<>();
        final BitSet replied = new BitSet();
        final LinkedHashSet<String> nodes = new LinkedHashSet<>();
        private final ByteBuffer buffer = ByteBuffer.allocate(128);
        private final InetSocketAddress target;
        private final DatagramChannel channel;

        Flow(InetSocketAddress target) {
            this.target = target;
            try {
                channel = DatagramChannel.open(StandardProtocolFamily.INET);
                channel.configureBlocking(false);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void send() {
            try {
                channel.send(UTF_8.encode(Integer.toString(sentAt.size())), target);
                sentAt.add(System.nanoTime());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Reads the replies. Each contains the node's name and the request. */
        void receive() {
            try {
                while (channel.receive(buffer.clear()) != null) {
                    String[] words = UTF_8.decode(buffer.flip()).toString().split(" ");
                    nodes.addLast(words[0]);
                    replied.set(Integer.parseInt(words[1]));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        long outage() {
            long longest = 0;
            for (int i = replied.nextClearBit(0); i < sentAt.size(); i = replied.nextClearBit(i + 1)) {
                longest = Math.max(longest, sentAt.get(i) - sentAt.get(Math.max(0, replied.previousSetBit(i))));
            }
            return longest;
        }

        void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
