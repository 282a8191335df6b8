package dev.metallbj.lab.bench.reply;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures how soon a speaker replies on a second interface that is brought up, gets a new MAC, leaves a bridge or is
 * recreated. The client sends a request every 2 ms. The time includes starting the {@code ip} command.
 */
public final class InterfaceChangeBenchmark implements Measurement {
    private static final double LIMIT_MILLIS = 150;
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String INTERFACE = "eth1";
    private static final MacAddress MAC = MacAddress.parse("02:00:c6:33:64:f1");
    private static final MacAddress OTHER_MAC = MacAddress.parse("02:00:c6:33:64:f2");

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(20, 5);
        try (SingleIpLab one = SingleIpLab.start(progress)) {
            Session session = new Session(one, runs, progress, rows);
            session.measure("switched on", MAC, session::down, "link set " + INTERFACE + " up");
            session.measure("another MAC", OTHER_MAC, session::up, "link set " + INTERFACE + " address " + OTHER_MAC);
            session.measure("released from a bridge", MAC, session::enslave, "link set " + INTERFACE + " nomaster");
            session.measure("made anew", MAC, session::remove, session.createCommand());
        }
    }

    private record Session(SingleIpLab one, int runs, Progress progress, Consumer<Row> rows) {
        void measure(String cause, MacAddress mac, Runnable before, String command) {
            progress.step(cause + ", " + runs + " times");
            List<Duration> times = new ArrayList<>();
            try (PacketCapture wire = client().capture("arp[6:2] = 2")) {
                for (int i = 0; i < runs; i++) {
                    before.run();
                    Await.pause(Duration.ofMillis(200));
                    wire.clear();
                    long begin = System.nanoTime();
                    node().ipBatch(List.of(command.split("\n")));
                    times.add(Duration.ofNanos(awaitReply(wire, mac) - begin));
                }
            }
            Samples samples = new Samples(times);
            rows.accept(Row.of(
                    cause,
                    Measure.of("p50", samples.median(), "ms").below(LIMIT_MILLIS),
                    Measure.of("max", samples.max(), "ms").below(LIMIT_MILLIS),
                    Measure.of("runs", runs, "")));
        }

        private long awaitReply(PacketCapture wire, MacAddress mac) {
            byte[] request = client().arpRequest(one.ip());
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (System.nanoTime() - end < 0) {
                client().inject(request);
                var answer = wire.await(frame -> isReply(frame, mac), REQUEST_INTERVAL);
                if (answer.isPresent()) {
                    return answer.get().nanoTime();
                }
            }
            throw new IllegalStateException("no reply from " + mac + " for " + one.ip() + " within " + TIMEOUT + "; "
                    + one.speaker().process().logTail(10));
        }

        private boolean isReply(CapturedFrame frame, MacAddress mac) {
            IpAddress ip = one.ip();
            return frame.arp()
                    .filter(arp -> arp.senderIp().equals(ip)
                            && arp.senderMac().equals(mac)
                            && arp.targetMac().equals(client().mac()))
                    .isPresent();
        }

        void remove() {
            if (node().ip("-brief", "link").contains(INTERFACE + "@")) {
                node().ip("link", "del", INTERFACE);
            }
        }

        private void recreate() {
            remove();
            node().ipBatch(List.of(createCommand().split("\n")));
        }

        private void up() {
            recreate();
        }

        private void down() {
            recreate();
            node().ip("link", "set", INTERFACE, "down");
        }

        private void enslave() {
            recreate();
            if (!node().ip("-brief", "link").contains("bridge1")) {
                node().ip("link", "add", "bridge1", "type", "bridge");
            }
            node().ip("link", "set", INTERFACE, "master", "bridge1");
        }

        // Returns the command that creates a macvlan interface, which receives the same broadcasts as the first
        // interface.
        String createCommand() {
            String first = one.lab().nodes().getFirst().host().port().interfaceName();
            return "link add " + INTERFACE + " link " + first + " address " + MAC + " up type macvlan mode bridge";
        }

        private Namespace node() {
            return one.lab().nodes().getFirst().host().namespace();
        }

        private ClientHost client() {
            return one.lab().client();
        }
    }
}
