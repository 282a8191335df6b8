package dev.metallbj.lab.bench.resources;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.probe.ArpPacket;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Starts three speakers at once with a CPU limit of 100m, as after a power failure, and times them until a sample of the
 * IPs all reply to ARP. Each of the {@link Build#compared} builds gets a new lab.
 */
public final class ClusterStartupBenchmark implements Measurement {
    private static final int SERVICES = 1_000;
    private static final int SAMPLE_SIZE = 40;
    private static final Duration REPLY_TIME = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        BenchLab.requireLimits();
        for (Build build : Build.compared(effort)) {
            rows.accept(measure(build, progress));
        }
    }

    private static Row measure(Build build, Progress progress) {
        try (Lab lab = BenchLab.startGossiping(Lab.builder(), progress)) {
            Set<IpAddress> sample = createServices(lab);
            List<Cgroup> limits = lab.nodes().stream()
                    .map(node -> BenchLab.typicalLimits(lab, node.name()))
                    .toList();
            progress.step("starting the speakers: " + build.name());
            long begin = System.nanoTime();
            for (int i = 0; i < limits.size(); i++) {
                lab.startSpeaker(build.dist(), lab.nodes().get(i), List.of(), Map.of(), Optional.of(limits.get(i)));
            }
            Await.require(Duration.ZERO, TIMEOUT, () -> allReply(lab, sample), () -> "not all IPs reply");
            double seconds = Duration.ofNanos(System.nanoTime() - begin)
                            .minus(REPLY_TIME)
                            .toMillis()
                    / 1e3;
            double cpu = limits.stream()
                            .mapToLong(one -> one.cpuTime().toMillis())
                            .max()
                            .orElseThrow()
                    / 1e3;
            return Row.of(
                    "3 speakers, " + MarkdownTable.number(SERVICES) + " Services, 100m, " + build.name(),
                    Measure.of("CPU", cpu, "s"),
                    Measure.of("working", seconds, "s"));
        }
    }

    /** Returns the sample of their IPs. */
    private static Set<IpAddress> createServices(Lab lab) {
        ComponentProcess controller = lab.startController();
        ManyServices.create(lab, SERVICES);
        List<String> ips = AddressWatch.await(lab, ManyServices.NAMESPACE, SERVICES, TIMEOUT).values().stream()
                .map(AddressWatch.AssignedIp::ip)
                .sorted()
                .toList();
        controller.stop();
        return IntStream.range(0, SAMPLE_SIZE)
                .mapToObj(i -> IpAddress.parse(ips.get(i * SERVICES / SAMPLE_SIZE)))
                .collect(Collectors.toSet());
    }

    private static boolean allReply(Lab lab, Set<IpAddress> ips) {
        try (PacketCapture replies =
                lab.client().capture("arp and ether dst " + lab.client().mac())) {
            ips.forEach(ip -> lab.client().inject(lab.client().arpRequest(ip)));
            Await.pause(REPLY_TIME);
            return replies.frames().stream()
                    .flatMap(frame -> frame.arp().stream())
                    .filter(packet -> packet.operation() == ArpView.REPLY)
                    .map(ArpPacket::senderIp)
                    .collect(Collectors.toSet())
                    .containsAll(ips);
        }
    }
}
