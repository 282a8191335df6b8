package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.thread.WorkThreads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a speaker that gossips on 192.0.2.1 restarts (behaviour 8.7). */
class AddressChangeDetectorTest {
    private static final IpAddress OLD = IpAddress.parse("192.0.2.1");
    private static final IpAddress NEW = IpAddress.parse("192.0.2.2");

    private List<IpAddress> local = List.of(NEW);
    private List<IpAddress> listed = List.of(NEW);
    private boolean isFromKubelet = true;
    private boolean hasPeers = true;

    private final ScheduledThreadPoolExecutor thread = WorkThreads.scheduledOnDemand("test");
    private final AddressChangeDetector detector = new AddressChangeDetector(
            OLD,
            new AddressChangeDetector.Sources(
                    ip -> local.contains(ip), () -> isFromKubelet, () -> hasPeers, () -> listed),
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
        local = parse(onInterfaces);
        listed = parse(inNode);
        assertNoRestart();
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
    void pollingStartsOnceAndOnlyWhenTheAddressIsMissing() {
        local = List.of(OLD);
        detector.linksChanged();
        assertEquals(0, thread.getTaskCount());

        local = List.of();
        detector.linksChanged();
        detector.linksChanged();
        assertEquals(1, thread.getQueue().size());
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
