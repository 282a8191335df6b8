package dev.metallbj.speaker.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.thread.WorkThreads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a speaker that gossips on 192.0.2.1 restarts (behaviour 8.7). */
class AddressChangeDetectorTest {
    private static final IpAddress OLD = IpAddress.parse("192.0.2.1");
    private static final IpAddress NEW = IpAddress.parse("192.0.2.2");

    private Map<IpAddress, String> local = Map.of(NEW, "eth0");
    private List<IpAddress> listed = List.of(NEW);
    private List<IpAddress> hostIps = List.of(NEW);
    private boolean isFromKubelet = true;
    private boolean hasPeers = true;

    private final ScheduledThreadPoolExecutor thread = WorkThreads.scheduledOnDemand("test");
    private final AddressChangeDetector detector = new AddressChangeDetector(
            OLD,
            new AddressChangeDetector.Sources(
                    () -> local, () -> isFromKubelet, () -> hasPeers, () -> listed, () -> hostIps),
            thread,
            _ -> {});

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void aNewAddressCountsOnceTwoPollsHaveFoundIt() {
        assertEquals(Optional.empty(), detector.poll());
        assertEquals(Optional.of(NEW), detector.poll());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a late DHCP lease, '', 192.0.2.1",
        "a VPN that starts late, 198.51.100.1, 192.0.2.1",
        "the Node has not been updated yet, 192.0.2.2, 192.0.2.1",
        "the Node cannot be read, 192.0.2.2, ''",
        "the Node's new address is on no interface, 198.51.100.1, 192.0.2.2",
        "a port that is in use, 192.0.2.1, 192.0.2.1",
        "the old address still works, 192.0.2.1 192.0.2.2, 192.0.2.2",
        "only the other family has an address, 2001:db8::1, 2001:db8::1"
    })
    void thereIsNoRestartThatCannotHelp(String situation, String onInterfaces, String inNode) {
        local = parse(onInterfaces).stream().collect(Collectors.toMap(ip -> ip, _ -> "eth0"));
        listed = parse(inNode);
        hostIps = listed;
        assertNoRestart();

        loseAddress();
        assertNoRestart();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a fallback to Wi-Fi, wlan0, wlan0, false",
        "a new address that was added first, eth0, eth0, true",
        "a new bridge with its own lease, '', br0, true"
    })
    void anAddressThatAnotherInterfaceAlreadyHadCausesNoRestart(
            String situation, String before, String after, boolean restarts) {
        local = before.isEmpty() ? Map.of(OLD, "eth0") : Map.of(OLD, "eth0", NEW, before);
        detector.linksChanged();
        local = Map.of(NEW, after);

        assertEquals(Optional.empty(), detector.poll());
        assertEquals(restarts, detector.poll().isPresent());
    }

    @Test
    void anAddressThatTheUserHasSetCausesNoRestart() {
        isFromKubelet = false;
        assertNoRestart();
    }

    @Test
    void theOnlySpeakerRestartsWhenItGetsAPeer() {
        hasPeers = false;
        assertNoRestart();

        hasPeers = true;
        assertEquals(Optional.empty(), detector.poll());
        assertEquals(Optional.of(NEW), detector.poll());
    }

    @Test
    void anAddressThatIsMissingAtTheStartIsPolledAtOnce() {
        detector.linksChanged();
        detector.linksChanged();

        assertEquals(1, thread.getQueue().size());
        assertTrue(secondsUntilPoll() <= 2);
    }

    @Test
    void aSpeakerThatStartsWithoutItsAddressDoesNotWaitForItsPod() {
        hostIps = List.of(OLD);
        assertEquals(Optional.empty(), detector.poll());
        assertEquals(Optional.of(NEW), detector.poll());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the kubelet still has the old address, 192.0.2.1, false",
        "the same with IPv6 first, 2001:db8::1 192.0.2.1, false",
        "the Pod cannot be read, '', false",
        "the kubelet has the new address, 192.0.2.2, true",
        "the same with IPv6 first, 2001:db8::1 192.0.2.2, true",
        "an older kubelet reports only the other family, 2001:db8::1, true"
    })
    void aSpeakerThatLosesItsAddressWaitsForItsPod(String situation, String inPod, boolean restarts) {
        listed = parse("2001:db8::1 192.0.2.2");
        hostIps = parse(inPod);
        loseAddress();

        assertEquals(Optional.empty(), detector.poll());
        assertEquals(restarts ? Optional.of(NEW) : Optional.empty(), detector.poll());
    }

    @Test
    void anAddressThatIsLostIsPolledUntilItReturns() {
        local = Map.of(OLD, "eth0");
        detector.linksChanged();
        assertEquals(0, thread.getQueue().size());

        local = Map.of(NEW, "eth0");
        detector.linksChanged();
        assertTrue(secondsUntilPoll() <= 2);

        local = Map.of(OLD, "eth0");
        detector.linksChanged();
        assertEquals(0, thread.getQueue().size());
    }

    /** Lets the detector see the old address before the current ones, without scheduling a poll. */
    private void loseAddress() {
        Map<IpAddress, String> current = local;
        local = Map.of(OLD, "eth0");
        detector.linksChanged();
        local = current;
    }

    private long secondsUntilPoll() {
        return ((Delayed) thread.getQueue().element()).getDelay(TimeUnit.SECONDS);
    }

    private void assertNoRestart() {
        for (int i = 0; i < 3; i++) {
            assertEquals(Optional.empty(), detector.poll());
        }
    }

    private static List<IpAddress> parse(String addresses) {
        return Stream.of(addresses.split(" ", -1))
                .flatMap(text -> IpAddress.tryParse(text).stream())
                .toList();
    }
}
