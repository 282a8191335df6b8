package dev.metallbj.speaker.layer2.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AddressTableTest {
    private static final IpAddress IP = IpAddress.parse("198.51.100.21");

    private final AddressTable table = new AddressTable(new AnnounceMetrics(new Metrics(), "node-1"));

    @BeforeEach
    void holdAndRelease() {
        table.hold(IP, "default/old", Interfaces.ALL, true, Optional.empty());
        table.takeChanges();
        table.release(IP, "default/old");
    }

    @Test
    void aSnapshotHasTheNewCountersOfAnIpThatPassedToAnotherService() {
        table.hold(IP, "default/new", Interfaces.ALL, true, Optional.empty());

        assertEquals(List.of(), table.takeChanges());
        assertSame(
                table.announcement(IP).orElseThrow().counters(),
                table.snapshot(Announcements.Validity.at(0)).counters(IP));
    }

    @Test
    void aReleasedIpIsRecentUntilItsChangeIsTaken() {
        assertEquals(List.of(IP), table.recentAddresses().toList());
        table.takeChanges();
        assertEquals(List.of(), table.recentAddresses().toList());
    }
}
