package dev.metallbj.lab.demo;

import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.demo.Screen.Style;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.picture.AddressPath;
import dev.metallbj.lab.picture.AddressPath.Speaker;
import dev.metallbj.lab.picture.FailoverTimeline;
import dev.metallbj.lab.picture.Pictures;
import dev.metallbj.lab.picture.Recording;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@code make pictures}: runs the beginning of act 3 and draws the manual's pictures from it. Uses the exit
 * codes of {@link Demo}.
 */
public final class RecordedDemo {
    /** The number of final steps that the terminal picture shows. */
    private static final int STEPS = 2;

    /** The lab's client reaches the pool through an on-link route, but a typical client is in the pool's subnet. */
    private static final String CLIENT_IP = "192.0.2.101";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Screen screen = new Screen(new PrintStream(new Tee(), true, StandardCharsets.UTF_8), false);
    private final StepRunner runner = new StepRunner(screen);

    private RecordedDemo() {}

    /** Writes to standard output and keeps a copy. */
    private final class Tee extends OutputStream {
        @Override
        public void write(int one) {
            System.out.write(one);
            printed.write(one);
        }

        @Override
        public void flush() {
            System.out.flush();
        }
    }

    /** Writes the pictures and exits. */
    public static void main(String[] args) throws IOException {
        Optional<String> problem = args.length > 0
                ? Optional.of("unknown argument \"" + args[0] + "\"; this command takes no arguments")
                : Demo.missing();
        if (problem.isPresent()) {
            System.err.println("pictures: " + problem.get());
            System.exit(2);
        }
        System.exit(new RecordedDemo().run());
    }

    private int run() throws IOException {
        try (var _ = InterruptHandler.silences(screen)) {
            Pictures.write(play(), ProjectFiles.root().resolve(Pictures.DIRECTORY));
            screen.print(Style.GOOD, "Wrote the pictures to " + Pictures.DIRECTORY);
            return 0;
        } catch (StepFailedException e) {
            screen.print(
                    Style.BAD, "A step failed, so the pictures were not updated. All demo resources were removed.");
            return 1;
        }
    }

    private Recording play() {
        FailoverAct act = new FailoverAct(runner);
        runner.printHeading(act.title());
        try (DemoCluster demo = DemoCluster.open(runner, act.cluster())) {
            demo.lab()
                    .client()
                    .host()
                    .namespace()
                    .ipBatch(List.of("route del 192.0.2.0/24", "addr add " + CLIENT_IP + "/24 dev eth0"));
            try (ServiceProbe probe = DnsServer.start(runner, demo)) {
                FailoverTimeline failover = new MeasuredFailover(runner, demo, probe).play();
                return new Recording(path(demo, probe.visit(), failover), failover, lastSteps());
            }
        }
    }

    private static AddressPath path(DemoCluster demo, ConnectionResult visit, FailoverTimeline failover) {
        LogLine announced = demo.speaker(visit.node()).log().stream()
                .filter(line -> line.event().equals("serviceAnnounced"))
                .findFirst()
                .orElseThrow(() -> new StepFailedException("a serviceAnnounced log entry on " + visit.node(), "none"));
        List<LabNode> order = new ArrayList<>(List.of(visit.node(), demo.lab().node(failover.to())));
        demo.lab().nodes().stream().filter(node -> !order.contains(node)).forEach(order::add);
        return new AddressPath(
                announced.field("service"),
                announced.field("pool"),
                announced.field("ip"),
                order.stream()
                        .map(node -> new Speaker(node.name(), node.addresses().mac()))
                        .toList(),
                CLIENT_IP,
                visit.arpLatency().toNanos() / 1e6);
    }

    /** Returns the output of the last steps, without the progress lines that a terminal would erase. */
    private List<String> lastSteps() {
        List<String> lines = printed.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.strip().startsWith("... "))
                .toList();
        int first = lines.size();
        for (int steps = 0; steps < STEPS; steps++) {
            do {
                first--;
            } while (!lines.get(first).startsWith("["));
        }
        return lines.subList(first, lines.size());
    }
}
