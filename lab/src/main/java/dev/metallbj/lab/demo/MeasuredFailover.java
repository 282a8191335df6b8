package dev.metallbj.lab.demo;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.network.Segment;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.picture.Failover;
import dev.metallbj.lab.picture.Failover.Moment;
import dev.metallbj.lab.probe.Frame;
import dev.metallbj.lab.probe.GossipReader;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.Outage;
import dev.metallbj.lab.probe.Wire;
import dev.metallbj.lab.program.LogLine;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Unplugs the announcing node once, and prints a timeline of the failover from the capture, the logs and the client.
 */
final class MeasuredFailover {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Includes the last datagram from before the failure in the report. */
    private static final Duration LOOKBACK = Duration.ofMillis(50);

    private final Story runner;
    private final Stage demo;
    private final User probe;
    private final String ip;
    private final Node home;

    MeasuredFailover(Story runner, Stage demo, User probe) {
        this.runner = runner;
        this.demo = demo;
        this.probe = probe;
        this.ip = probe.target().ip();
        this.home = probe.home();
    }

    /** Unplugs the node and reconnects it, without waiting for it to rejoin. */
    Failover play() {
        return runner.step(
                "Unplug " + home.name() + " while a client sends a datagram every 5 ms",
                () -> {
                    runner.say(
                            "on the bridge: ip link set " + home.host().port().bridgePort() + " down");
                    Failover failover = pull();
                    Table table = new Table("TIME", "EVENT");
                    failover.moments().forEach(moment -> table.row(moment.millis() + " ms", moment.what()));
                    runner.show(table);
                    return failover;
                },
                failover ->
                        ip + " moved to " + failover.to() + " after an outage of " + failover.outageMillis() + " ms");
    }

    private Failover pull() {
        probe.awaitAnswersFrom(home);
        Segment segment = demo.lab().segment();
        try (Wire wire = Wire.onBridge(segment, "arp or udp port " + GossipSetup.PORT)) {
            Instant time = Instant.now();
            long fault = System.nanoTime();
            home.host().unplug();
            Node successor = probe.awaitAnswersFromOther(demo, home);
            Outage outage = probe.since(fault - LOOKBACK.toNanos())
                    .datagrams()
                    .longestOutage()
                    .orElseThrow(() -> new StepFailed("a lost datagram", "none, although the node was unplugged"));
            LogLine gone = demo.speaker(successor).awaitLog(line -> declaresHomeDead(line, time), TIMEOUT);
            long decided = fault
                    + Duration.between(time, Instant.parse(gone.field("ts"))).toNanos();
            return failover(successor, outage, decided, wire);
        } finally {
            home.host().plugIn();
        }
    }

    private boolean declaresHomeDead(LogLine line, Instant since) {
        return line.tellsDeathOf(home.name()) && Instant.parse(line.field("ts")).isAfter(since);
    }

    private Failover failover(Node successor, Outage outage, long decided, Wire wire) {
        long zero = outage.lastAnswered();
        String from = home.name();
        String to = successor.name();
        GossipReader gossip = new GossipReader(demo.lab().gossip().encryption());
        Predicate<Frame> sentByNext = frame -> frame.source().equals(mac(successor));
        long suspected = first(
                wire,
                zero,
                "a gossip message that suspects " + from,
                frame -> gossip.messages(frame).stream()
                        .anyMatch(message -> message instanceof Message.Suspect suspect
                                && suspect.node().equals(from)));
        long probed = first(wire, zero, "an ARP probe to " + from, sentByNext.and(this::probesHome));
        long claimed = first(wire, zero, "gratuitous ARP from " + to, sentByNext.and(GratuitousArp.about(ip)));
        return new Failover(
                ip,
                from,
                to,
                List.of(
                        new Moment(0, "last response before " + from + " is unplugged"),
                        moment(suspected - zero, "gossip: " + from + " is suspected"),
                        moment(probed - zero, "ARP: " + to + " probes " + from + " for " + ip),
                        moment(decided - zero, "gossip: " + from + " declared dead, " + to + " takes over"),
                        moment(claimed - zero, "gratuitous ARP: " + to + " announces " + ip),
                        moment(outage.duration().toNanos(), to + " responds to the client")));
    }

    private static Moment moment(long nanos, String what) {
        return new Moment((int) Math.round(nanos / 1e6), what);
    }

    /** Returns the time of the first matching frame after {@code after}. */
    private static long first(Wire wire, long after, String what, Predicate<Frame> wanted) {
        Predicate<Frame> later = frame -> frame.nanoTime() - after > 0;
        return wire.await(later.and(wanted), TIMEOUT)
                .orElseThrow(() -> new StepFailed(what + " in the packet capture", "none"))
                .nanoTime();
    }

    private boolean probesHome(Frame frame) {
        return frame.destination().equals(mac(home))
                && frame.arp()
                        .filter(arp -> arp.operation() == ArpView.REQUEST
                                && arp.targetIp().equals(IpAddress.parse(ip)))
                        .isPresent();
    }

    private static MacAddress mac(Node node) {
        return MacAddress.parse(node.host().addresses().mac());
    }
}
