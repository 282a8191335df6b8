package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.product.ServiceMonitor.History;
import dev.metallbj.lab.product.ServiceMonitor.Sample;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs a controller and three speakers, the first of them in the network namespace {@code node} of a {@link LinuxGuest}.
 * The guest is slow, so the failover time is raised. Use from one thread.
 */
final class GuestCluster {
    private static final String FAILOVER_TIME = "--failover-time=10s";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Covers the anti-spoofing check, which a stand-in needs. */
    private static final Duration SETTLING_PERIOD = Duration.ofSeconds(8);

    /** Longer gaps in the replies are not explained by a busy machine. */
    private static final Duration GAP_LIMIT = Duration.ofSeconds(3);

    private final Lab lab;
    private final LinuxGuest guest;
    private final LabNode guestNode;
    private final LabNode hostNode;
    private final String[] speakerFlags;
    private final ComponentProcess thirdSpeaker;
    private ComponentProcess hostSpeaker;

    /**
     * Starts the components, and waits until the speakers have formed a group.
     *
     * @param guest takes the place of the lab's first node
     * @param flags for all components
     */
    GuestCluster(Lab lab, LinuxGuest guest, String... flags) {
        this.lab = lab;
        this.guest = guest;
        guestNode = lab.nodes().get(0);
        hostNode = lab.nodes().get(1);
        speakerFlags = Stream.concat(Stream.of(FAILOVER_TIME), Stream.of(flags)).toArray(String[]::new);
        startGuestSpeaker();
        lab.startController(flags);
        hostSpeaker = lab.startSpeaker(hostNode, speakerFlags);
        thirdSpeaker = lab.startSpeaker(lab.nodes().get(2), speakerFlags);
        awaitThreeMembers();
    }

    private void startGuestSpeaker() {
        guest.start(ComponentProcess.Kind.SPEAKER, "ip netns exec node", speakerFlags);
    }

    /** Waits until only the node announces the IP. */
    void awaitAnnouncement(ServiceMonitor monitor, IpAddress ip, LabNode node) {
        monitor.watch(ip);
        assertTrue(
                Await.until(TIMEOUT, () -> monitor.history(ip).endsWith(sample -> isOnly(node, sample))),
                () -> "expected only " + node + " to announce " + ip + ": " + monitor.history(ip) + guest.log()
                        + ProductFixture.log(hostSpeaker) + ProductFixture.log(thirdSpeaker));
    }

    /** Waits until the speakers can stand in for each other. */
    void settle() {
        Await.pause(SETTLING_PERIOD);
    }

    /** Replaces the Pod of the guest's speaker, and runs a check before the new speaker is up. */
    void restartGuestSpeaker(Runnable meanwhile) {
        guestNode.terminateSpeakerPod(lab.namespace());
        guest.run("kill $speaker && wait $speaker");
        startGuestSpeaker();
        meanwhile.run();
        awaitThreeMembers();
        settle();
    }

    /** Replaces the Pod of the second speaker, and asserts that the guest stands in for it. */
    void restartHostSpeaker() {
        // With the third node cordoned, only the guest can stand in.
        lab.nodes().get(2).setUnschedulable(true);
        settle();
        hostNode.terminateSpeakerPod(lab.namespace());
        assertEquals(0, hostSpeaker.stop());
        hostSpeaker = lab.startSpeaker(hostNode, speakerFlags);
        awaitThreeMembers();
        settle();
        assertTrue(guest.hasPrinted("\"event\":\"standIn\""), guest::log);
    }

    private void awaitThreeMembers() {
        await("three gossip members", () -> hostSpeaker.members("alive") == 3 && thirdSpeaker.members("alive") == 3);
    }

    /** Asserts that the IPs reply to pings after the client has resolved them again. */
    void assertReachable(ClientHost client, List<IpAddress> ips, String when) {
        client.flushNeighbors();
        for (IpAddress ip : ips) {
            assertTrue(client.ping(ip.toString(), GAP_LIMIT), () -> ip + " is unreachable " + when + guest.log());
        }
    }

    /** Asserts that only the node has announced the IP, without a long gap. */
    void assertStayed(History history, LabNode node) {
        assertTrue(
                history.samples().stream()
                        .allMatch(sample -> sample.announcers().isEmpty() || isOnly(node, sample)),
                () -> "another node announced " + history + guest.log());
        Duration gap = history.longest(sample -> !isOnly(node, sample));
        System.out.println(history.ip() + ": longest time without a reply " + gap.toMillis() + " ms");
        assertTrue(
                history.endsWith(sample -> isOnly(node, sample)) && gap.compareTo(GAP_LIMIT) <= 0,
                () -> "no replies for " + gap + " for " + history + guest.log());
    }

    private static boolean isOnly(LabNode node, Sample sample) {
        return sample.announcers().equals(Set.of(node.name()));
    }

    void assertNoWarningEvents() {
        List<String> warnings =
                lab.kubernetes().v1().events().inAnyNamespace().withField("type", "Warning").list().getItems().stream()
                        .filter(event -> event.getReportingComponent().startsWith("metallb-"))
                        .map(event -> event.getReason() + ": " + event.getMessage())
                        .toList();
        assertEquals(List.of(), warnings, guest::log);
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(Await.until(TIMEOUT, condition), () -> "expected " + what + guest.log());
    }
}
