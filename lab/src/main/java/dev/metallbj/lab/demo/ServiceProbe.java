package dev.metallbj.lab.demo;

import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import java.time.Duration;
import java.util.Optional;

/**
 * A client that sends a UDP datagram to a Service and an ARP request for its IP every 5 ms. Runs its own threads until
 * closed.
 */
final class ServiceProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int CONSECUTIVE_RESPONSES = 20;

    private final String namespace;
    private final ConnectionResult visit;
    private final UdpProbe udp;
    private final ResolutionProbe arp;

    /** Starts probing a Service in the given namespace. */
    ServiceProbe(DemoCluster demo, String namespace, ConnectionResult visit) {
        this.namespace = namespace;
        this.visit = visit;
        this.udp = UdpProbe.start(
                demo.lab().client(), visit.target().ip(), visit.target().port());
        this.arp = ResolutionProbe.start(demo.lab().client(), visit.target().ip());
    }

    /**
     * The client's observations.
     *
     * @param datagrams the UDP results
     * @param arp the ARP results
     */
    record Reports(UdpReport datagrams, ResolutionReport arp) {}

    /** Returns the Service's state before any fault. */
    ConnectionResult visit() {
        return visit;
    }

    ConnectionResult.Target target() {
        return visit.target();
    }

    String namespace() {
        return namespace;
    }

    /** Returns the node that announced the IP before any fault. */
    LabNode home() {
        return visit.node();
    }

    /** Waits until the original node has rejoined, and moves the IP back to it. */
    void bringHome(DemoCluster demo) {
        demo.awaitAllMembers();
        demo.setHome(namespace, target().name(), home());
        awaitResponsesFrom(home());
    }

    /** Waits until the node responds to consecutive datagrams. */
    void awaitResponsesFrom(LabNode node) {
        boolean answered = udp.awaitResponses(node.name(), System.nanoTime(), CONSECUTIVE_RESPONSES, TIMEOUT);
        Check.that(
                answered,
                target() + " is served by " + node.name() + " within " + Durations.seconds(TIMEOUT),
                udp.report().owners());
    }

    /** Waits until a node other than {@code old} responds to consecutive datagrams. */
    LabNode awaitResponsesFromOther(DemoCluster demo, LabNode old) {
        LabNode other = Check.await(
                        TIMEOUT,
                        target() + " is served by a node other than " + old.name(),
                        () -> demo.lab().nodes().stream()
                                .filter(node -> !node.equals(old))
                                .filter(node ->
                                        udp.awaitResponses(node.name(), System.nanoTime(), 2, Duration.ofMillis(20)))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        awaitResponsesFrom(other);
        return other;
    }

    /** Returns the observations since {@code begin}, a {@link System#nanoTime} value. */
    Reports since(long begin) {
        long now = System.nanoTime();
        return new Reports(udp.settledReport().between(begin, now), arp.report().between(begin, now));
    }

    @Override
    public void close() {
        udp.close();
        arp.close();
    }
}
