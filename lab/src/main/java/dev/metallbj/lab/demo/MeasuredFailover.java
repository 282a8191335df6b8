package dev.metallbj.lab.demo;

import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.picture.FailoverTimeline;
import dev.metallbj.lab.picture.FailoverTimeline.Moment;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.GossipReader;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.Outage;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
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

    private final StepRunner runner;
    private final DemoCluster demo;
    private final ServiceProbe probe;
    private final String ip;
    private final LabNode home;

    MeasuredFailover(StepRunner runner, DemoCluster demo, ServiceProbe probe) {
        this.runner = runner;
        this.demo = demo;
        this.probe = probe;
        this.ip = probe.target().ip();
        this.home = probe.home();
    }

    /** Unplugs the node and reconnects it, without waiting for it to rejoin. */
    FailoverTimeline play() {
        return runner.step(
                "Unplug " + home.name() + " while a client sends a datagram every 5 ms",
                () -> {
                    runner.print(
                            "on the bridge: ip link set " + home.host().port().bridgePort() + " down");
                    FailoverTimeline failover = pull();
                    Table table = new Table("TIME", "EVENT");
                    failover.moments().forEach(moment -> table.row(moment.millis() + " ms", moment.what()));
                    runner.show(table);
                    return failover;
                },
                failover ->
                        ip + " moved to " + failover.to() + " after an outage of " + failover.outageMillis() + " ms");
    }

    private FailoverTimeline pull() {
        probe.awaitResponsesFrom(home);
        NetworkSegment segment = demo.lab().segment();
        try (PacketCapture wire = PacketCapture.onBridge(segment, "arp or udp port " + GossipSetup.PORT)) {
            Instant time = Instant.now();
            long fault = System.nanoTime();
            home.host().unplug();
            LabNode successor = probe.awaitResponsesFromOther(demo, home);
            Outage outage = probe.since(fault - LOOKBACK.toNanos())
                    .datagrams()
                    .longestOutage()
                    .orElseThrow(
                            () -> new StepFailedException("a lost datagram", "none, although the node was unplugged"));
            LogLine gone = demo.speaker(successor).awaitLog(line -> declaresHomeDead(line, time), TIMEOUT);
            long decided = fault
                    + Duration.between(time, Instant.parse(gone.field("ts"))).toNanos();
            return failover(successor, outage, decided, wire);
        } finally {
            home.host().plugIn();
        }
    }

    private boolean declaresHomeDead(LogLine line, Instant since) {
        return line.reportsDeathOf(home.name())
                && Instant.parse(line.field("ts")).isAfter(since);
    }

    private FailoverTimeline failover(LabNode successor, Outage outage, long decided, PacketCapture wire) {
        long zero = outage.lastAnswered();
        String from = home.name();
        String to = successor.name();
        GossipReader gossip = new GossipReader(demo.lab().gossip().encryption());
        Predicate<CapturedFrame> sentByNext = frame -> frame.source().equals(mac(successor));
        long suspected = first(
                wire,
                zero,
                "a gossip message that suspects " + from,
                frame -> gossip.messages(frame).stream()
                        .anyMatch(message -> message instanceof Message.Suspect suspect
                                && suspect.node().equals(from)));
        long probed = first(wire, zero, "an ARP probe to " + from, sentByNext.and(MeasuredFailover::asksForProof));
        long claimed = first(wire, zero, "gratuitous ARP from " + to, sentByNext.and(GratuitousArp.about(ip)));
        return new FailoverTimeline(
                ip,
                from,
                to,
                List.of(
                        new Moment(0, "last response before " + from + " is unplugged"),
                        moment(suspected - zero, "gossip: " + from + " is suspected"),
                        moment(probed - zero, "ARP: " + to + " probes " + from + " for a proof"),
                        moment(decided - zero, "gossip: " + from + " declared dead, " + to + " takes over"),
                        moment(claimed - zero, "gratuitous ARP: " + to + " announces " + ip),
                        moment(outage.duration().toNanos(), to + " responds to the client")));
    }

    private static Moment moment(long nanos, String what) {
        return new Moment((int) Math.round(nanos / 1e6), what);
    }

    /** Returns the time of the first matching frame after {@code after}. */
    private static long first(PacketCapture wire, long after, String what, Predicate<CapturedFrame> wanted) {
        Predicate<CapturedFrame> later = frame -> frame.nanoTime() - after > 0;
        return wire.await(later.and(wanted), TIMEOUT)
                .orElseThrow(() -> new StepFailedException(what + " in the packet capture", "none"))
                .nanoTime();
    }

    private static boolean asksForProof(CapturedFrame frame) {
        return frame.arp()
                .filter(arp ->
                        arp.operation() == ArpView.REQUEST && arp.targetIp().equals(LivenessProbe.TARGET))
                .isPresent();
    }

    private static MacAddress mac(LabNode node) {
        return MacAddress.parse(node.host().addresses().mac());
    }
}
