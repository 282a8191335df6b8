package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.netlink.SparePorts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Creates {@link Announcements} for tests in other packages. */
public final class AnnouncementsFactory {
    private AnnouncementsFactory() {}

    /** Announces the IPs on every interface, with counters registered in the given metrics. */
    public static Announcements addresses(Metrics metrics, String... ips) {
        return notBefore(Long.MIN_VALUE, metrics, ips);
    }

    /** Announces the IPs only for frames captured at or after the given wall clock time. */
    public static Announcements notBefore(long millis, Metrics metrics, String... ips) {
        AnnounceMetrics families = new AnnounceMetrics(metrics, "node-1");
        List<Announcement> announced = new ArrayList<>();
        for (String text : Arrays.asList(ips)) {
            IpAddress ip = IpAddress.parse(text);
            announced.add(new Announcement(ip, Interfaces.ALL, true, families.counters(ip)));
        }
        return Announcements.of(announced, new Announcements.Validity(0, millis, "", SparePorts.NONE));
    }
}
