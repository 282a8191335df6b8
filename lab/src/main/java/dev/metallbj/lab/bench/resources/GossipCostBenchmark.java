package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.gossip.GossipMember;
import dev.metallbj.lab.gossip.LoopbackAddresses;
import dev.metallbj.lab.run.Await;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.config.GossipKeyDerivation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Measures the CPU time of an idle speaker's gossip thread and its payload bytes in both directions, by group size. The
 * members run in this JVM on loopback sockets, with encryption and the fast profile. Results are means over all
 * members.
 */
public final class GossipCostBenchmark implements Measurement {
    private static final Duration WARM_UP = Duration.ofSeconds(10);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        for (int members : new int[] {3, 10, 100}) {
            progress.step(members + " members");
            try (Members group = new Members(members)) {
                GossipMember.awaitConvergence(group.members, members - 1);
                Await.pause(WARM_UP);
                Usage before = group.usage();
                Await.pause(Duration.ofSeconds(effort.of(30, 10)));
                rows.accept(row(members, group.usage().since(before)));
            }
        }
    }

    private static Row row(int members, Usage used) {
        double seconds = used.nanos / 1e9 * members;
        return Row.of(
                members + " members",
                Measure.of("CPU", 100 * used.cpuNanos / 1e9 / seconds, "%").below(1),
                Measure.of("sent and received", used.bytes / 1e3 / seconds, "kB/s")
                        .below(20),
                Measure.of("packets", used.packets / seconds, "1/s"));
    }

    /** The totals of all members. */
    private record Usage(long nanos, long cpuNanos, double bytes, double packets) {
        Usage since(Usage before) {
            return new Usage(
                    nanos - before.nanos, cpuNanos - before.cpuNanos, bytes - before.bytes, packets - before.packets);
        }
    }

    private static final class Members implements AutoCloseable {
        private final List<GossipMember> members = new ArrayList<>();
        private final List<SpeakerPod> pods = new CopyOnWriteArrayList<>();

        /** Starts the members one at a time, like a DaemonSet. */
        Members(int count) {
            LoopbackAddresses addresses = new LoopbackAddresses();
            Encryption encryption = Encryption.with(GossipKeyDerivation.of("bench".getBytes(StandardCharsets.UTF_8))
                    .orElseThrow());
            for (int i = 1; i <= count; i++) {
                GossipMember member = new GossipMember("node-" + i, addresses.next(), encryption, () -> pods);
                members.add(member);
                pods.add(member.pod());
            }
        }

        Usage usage() {
            return new Usage(System.nanoTime(), cpuNanos(), total("bytes"), total("packets"));
        }

        private static long cpuNanos() {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long sum = 0;
            for (long id : threads.getAllThreadIds()) {
                ThreadInfo thread = threads.getThreadInfo(id);
                if (thread != null && thread.getThreadName().equals("gossip")) {
                    sum += Math.max(0, threads.getThreadCpuTime(id));
                }
            }
            return sum;
        }

        private double total(String what) {
            return members.stream().mapToDouble(one -> one.metrics(what)).sum();
        }

        @Override
        public void close() {
            members.forEach(GossipMember::close);
        }
    }
}
