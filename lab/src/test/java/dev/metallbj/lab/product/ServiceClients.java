package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.NeighborStateMonitor;
import dev.metallbj.lab.probe.OwnershipPeriod;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Three clients of a dual-stack UDP Service. One resolves its IPs every 5 ms, one sends a datagram every 5 ms, and one
 * sends only occasionally and has a neighbor cache that expires quickly. Use from one thread.
 */
final class ServiceClients implements AutoCloseable {
    private static final Duration OCCASIONAL_INTERVAL = Duration.ofMillis(1_500);

    private final List<String> addresses;
    private final List<ResolutionProbe> resolutions = new ArrayList<>();
    private final List<UdpProbe> frequent = new ArrayList<>();
    private final List<UdpProbe> occasional = new ArrayList<>();
    private final NeighborStateMonitor neighbours;

    /** @param addresses one announced IP of each family */
    ServiceClients(Lab lab, List<String> addresses, int port) {
        this.addresses = addresses;
        ClientHost idle = lab.addClient("idle", 1);
        idle.shortenNeighborTimeouts();
        neighbours = NeighborStateMonitor.watch(lab.processes(), idle);
        for (String ip : addresses) {
            resolutions.add(ResolutionProbe.start(lab.client(), ip));
            frequent.add(UdpProbe.start(lab.client(), ip, port));
            occasional.add(UdpProbe.start(idle, ip, port, OCCASIONAL_INTERVAL));
        }
    }

    /**
     * The clients' results, with one report per IP in each list.
     *
     * @param resolutions the ARP and NDP requests and their replies
     * @param frequent the datagrams of the frequent client
     * @param occasional the datagrams of the occasional client
     */
    record Results(List<ResolutionReport> resolutions, List<UdpReport> frequent, List<UdpReport> occasional) {
        /** Asserts that all replies had this node's MAC, and that this node served every datagram. */
        void assertNothingMoved(LabNode node) {
            for (ResolutionReport report : resolutions) {
                assertEquals(Set.of(ProductFixture.mac(node, "eth0")), report.replyMacs(), this::toString);
                assertEquals(0, report.duplicates().count(), this::toString);
            }
            for (UdpReport report : datagrams()) {
                assertEquals(
                        List.of(node.name()),
                        report.owners().stream().map(OwnershipPeriod::owner).toList(),
                        this::toString);
            }
            assertNothingLost();
        }

        void assertNothingLost() {
            datagrams().forEach(report -> assertEquals(0, report.lost(), this::toString));
        }

        private List<UdpReport> datagrams() {
            return Stream.concat(frequent.stream(), occasional.stream()).toList();
        }

        void assertAllAnswered() {
            resolutions.forEach(report -> assertEquals(0, report.unanswered(), this::toString));
        }

        void assertSilentAtMost(Duration limit) {
            resolutions.forEach(report -> assertTrue(
                    report.longestSilence().compareTo(limit) < 0,
                    () -> "silent for longer than " + limit.toMillis() + " ms: " + this));
        }

        /** Asserts that the frequent client's longest outage was below the limit. */
        void assertOutageBelow(Duration limit) {
            frequent.forEach(report -> report.longestOutage()
                    .ifPresent(outage -> assertTrue(outage.duration().compareTo(limit) < 0, this::toString)));
        }

        @Override
        public String toString() {
            return "resolutions " + resolutions + ", longest silence "
                    + resolutions.stream()
                            .map(report -> report.longestSilence().toMillis() + " ms")
                            .toList()
                    + "; datagrams all the time " + frequent + " by "
                    + frequent.stream().map(UdpReport::owners).toList() + ", occasional " + occasional;
        }
    }

    /** Returns the results from {@code begin} until now. Waits a second for outstanding replies. */
    Results since(long begin) {
        long end = System.nanoTime();
        Await.pause(ResolutionProbe.REPLY_TIMEOUT);
        return new Results(
                resolutions.stream()
                        .map(probe -> probe.report().between(begin, end))
                        .toList(),
                frequent.stream()
                        .map(probe -> probe.report().between(begin, end))
                        .toList(),
                occasional.stream()
                        .map(probe -> probe.report().between(begin, end))
                        .toList());
    }

    /** Waits until the occasional client's cache entries for both IPs have failed and become reachable again. */
    void awaitNeighborsResolvedAgain(long since, Duration limit) {
        for (String ip : addresses) {
            assertTrue(
                    Await.until(limit, () -> {
                        List<String> states = neighbours.of(ip, since);
                        int failed = states.indexOf("FAILED");
                        return failed >= 0
                                && states.subList(failed, states.size()).contains("REACHABLE");
                    }),
                    () -> ip + " came to " + neighbours.of(ip, since));
        }
    }

    @Override
    public void close() {
        resolutions.forEach(ResolutionProbe::close);
        frequent.forEach(UdpProbe::close);
        occasional.forEach(UdpProbe::close);
        neighbours.close();
    }
}
