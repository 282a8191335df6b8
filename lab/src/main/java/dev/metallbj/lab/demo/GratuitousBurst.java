package dev.metallbj.lab.demo;

import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.GratuitousArp.Form;
import dev.metallbj.lab.probe.PacketCapture;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows the gratuitous ARP burst that a node sends when it starts to announce an IP (behaviour 6.2). */
final class GratuitousBurst {
    private static final int ROUNDS = 5;
    // The rounds last 4.4 s.
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final StepRunner runner;

    GratuitousBurst(StepRunner runner) {
        this.runner = runner;
    }

    /**
     * Prints and verifies the burst for the visited IP.
     *
     * @param wire a capture that started before the IP was announced
     */
    void check(PacketCapture wire, ConnectionResult visit) {
        String ip = visit.target().ip();
        runner.step("Gratuitous ARP for " + ip + ", captured on the client's interface", () -> {
            List<GratuitousArp> frames = Check.await(
                    TIMEOUT,
                    ROUNDS + " gratuitous ARP requests and replies for " + ip,
                    () -> frames(wire, ip),
                    seen -> count(seen, Form.REQUEST) >= ROUNDS && count(seen, Form.REPLY) >= ROUNDS);
            show(frames);
            for (GratuitousArp frame : frames) {
                Check.equal("the sender MAC of each frame", visit.mac(), frame.mac());
            }
            return ROUNDS + " rounds of requests and replies to ff:ff:ff:ff:ff:ff, all from "
                    + visit.node().name();
        });
    }

    private static List<GratuitousArp> frames(PacketCapture wire, String ip) {
        return wire.frames(GratuitousArp.about(ip)).stream()
                .map(GratuitousArp::of)
                .flatMap(Optional::stream)
                .toList();
    }

    private static long count(List<GratuitousArp> frames, Form form) {
        return frames.stream().filter(frame -> frame.form() == form).count();
    }

    private void show(List<GratuitousArp> frames) {
        long first = frames.getFirst().nanoTime();
        Table table = new Table("TIME", "TYPE", "ETHERNET SOURCE", "ARP");
        for (GratuitousArp frame : frames) {
            table.row(
                    String.format(Locale.ROOT, "%.3f s", (frame.nanoTime() - first) / 1e9),
                    frame.form().name().toLowerCase(Locale.ROOT),
                    frame.packet().source().toString(),
                    frame.toString());
        }
        runner.show(table);
    }
}
