package dev.metallbj.lab.demo;

import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.AnswerProbe;
import dev.metallbj.lab.probe.AnswerReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import java.time.Duration;
import java.util.Optional;

/**
 * A client that sends a UDP datagram to a Service and an ARP request for its IP every 5 ms. Runs its own threads until
 * closed.
 */
final class User implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int CONSECUTIVE_RESPONSES = 20;

    private final String namespace;
    private final Visit visit;
    private final UdpProbe udp;
    private final AnswerProbe arp;

    /** Starts probing a Service in the given namespace. */
    User(Stage demo, String namespace, Visit visit) {
        this.namespace = namespace;
        this.visit = visit;
        this.udp = UdpProbe.start(
                demo.lab().client(), visit.target().ip(), visit.target().port());
        this.arp = AnswerProbe.start(demo.lab().client(), visit.target().ip());
    }

    /**
     * The client's observations.
     *
     * @param datagrams the UDP results
     * @param questions the ARP results
     */
    record Seen(UdpReport datagrams, AnswerReport questions) {}

    /** Returns the Service's state before any fault. */
    Visit visit() {
        return visit;
    }

    Visit.Target target() {
        return visit.target();
    }

    String namespace() {
        return namespace;
    }

    /** Returns the node that announced the IP before any fault. */
    Node home() {
        return visit.node();
    }

    /** Waits until the original node has rejoined, and moves the IP back to it. */
    void bringHome(Stage demo) {
        demo.awaitMembers();
        demo.setHome(namespace, target().name(), home());
        awaitAnswersFrom(home());
    }

    /** Waits until the node responds to consecutive datagrams. */
    void awaitAnswersFrom(Node node) {
        boolean answered = udp.awaitAnswers(node.name(), System.nanoTime(), CONSECUTIVE_RESPONSES, TIMEOUT);
        Check.that(
                answered,
                target() + " is served by " + node.name() + " within " + Durations.seconds(TIMEOUT),
                udp.report().owners());
    }

    /** Waits until a node other than {@code old} responds to consecutive datagrams. */
    Node awaitAnswersFromOther(Stage demo, Node old) {
        Node other = Check.await(
                        TIMEOUT,
                        target() + " is served by a node other than " + old.name(),
                        () -> demo.lab().nodes().stream()
                                .filter(node -> !node.equals(old))
                                .filter(node ->
                                        udp.awaitAnswers(node.name(), System.nanoTime(), 2, Duration.ofMillis(20)))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        awaitAnswersFrom(other);
        return other;
    }

    /** Returns the observations since {@code begin}, a {@link System#nanoTime} value. */
    Seen since(long begin) {
        long now = System.nanoTime();
        return new Seen(udp.settledReport().between(begin, now), arp.report().between(begin, now));
    }

    @Override
    public void close() {
        udp.close();
        arp.close();
    }
}
