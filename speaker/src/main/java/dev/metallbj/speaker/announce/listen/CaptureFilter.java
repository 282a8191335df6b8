package dev.metallbj.speaker.announce.listen;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.speaker.announce.decide.ClusterView;
import dev.metallbj.speaker.announce.hold.AddressTable;
import dev.metallbj.speaker.announce.hold.Announcement;
import dev.metallbj.speaker.announce.send.OpenLinks;
import dev.metallbj.speaker.packet.LivenessProbe;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which frames reach this program: those about addresses of all pools, and about announced ones whose pool is gone. What answers our own questions
 * passes as soon as there is one of the family. Owned by the announcer's loop thread.
 */
public final class CaptureFilter {
    private final ClusterView cluster;
    private final OpenLinks open;
    private final AddressTable table;
    private Config config = Config.EMPTY;
    private Set<IpAddress> asked = Set.of();
    private boolean hasIpv6;

    /** @param table what is announced */
    public CaptureFilter(ClusterView cluster, OpenLinks open, AddressTable table) {
        this.cluster = cluster;
        this.open = open;
        this.table = table;
    }

    /** Looks whether the pools have changed. To be called before anything is decided: an interface that IPv6 needs is open by then. */
    public void followPools() {
        if (!cluster.config().equals(config)) {
            watch(table.announcements(), asked);
        }
    }

    /** Whether these are the addresses that others are asked for. */
    public boolean watches(Set<IpAddress> present) {
        return asked.equals(present);
    }

    /** From now on. */
    public void watch(List<Announcement> announced, Set<IpAddress> present) {
        config = cluster.config();
        asked = present;
        List<Cidr> blocks = blocks(config, announced, present);
        hasIpv6 = blocks.stream().anyMatch(block -> block.base().family() == IpFamily.IPV6);
        if (!blocks.isEmpty()) {
            blocks.add(new Cidr(LivenessProbe.TARGET, 8 * IpFamily.IPV4.byteLength()));
        }
        open.watch(blocks);
    }

    /** Whether any of them is an IPv6 address. */
    public boolean needsIpv6() {
        return hasIpv6;
    }

    /** In a fixed order, so that equal input gives equal lists. */
    public static List<Cidr> blocks(Config config, List<Announcement> announced, Set<IpAddress> asked) {
        List<Cidr> blocks = new ArrayList<>();
        for (Pool pool : config.pools()) {
            for (IpRange range : pool.ranges()) {
                blocks.addAll(range.cidrs());
            }
        }
        Set<IpAddress> others = new HashSet<>();
        for (Announcement one : announced) {
            others.add(one.ip());
        }
        for (IpAddress ip : asked) {
            if (blocks.stream().noneMatch(block -> block.base().family() == ip.family())) {
                others.add(ip);
            }
        }
        List<Cidr> outside = new ArrayList<>();
        for (IpAddress ip : others) {
            if (config.poolOf(ip).isEmpty()) {
                outside.add(new Cidr(ip, 8 * ip.family().byteLength()));
            }
        }
        outside.sort((a, b) -> a.base().compareTo(b.base()));
        blocks.addAll(outside);
        return blocks;
    }
}
