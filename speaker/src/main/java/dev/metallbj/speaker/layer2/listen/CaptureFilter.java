package dev.metallbj.speaker.layer2.listen;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.table.AddressTable;
import dev.metallbj.speaker.layer2.table.AddressTable.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the frames that the speaker captures: those about IPs in any pool, and about announced IPs whose pool was
 * deleted. Replies to the speaker's own probes pass as soon as the filter has any IP of their family. Owned by the
 * announcer's loop thread.
 */
public final class CaptureFilter {
    /** An address from the discard prefix (RFC 6666), which only keeps the NDP captures open. */
    private static final Cidr IPV6_PLACEHOLDER = new Cidr(IpAddress.parse("100::"), 8 * IpFamily.IPV6.byteLength());

    private final ClusterView cluster;
    private final OpenLinks open;
    private final AddressTable table;
    /** The announced IPs that no pool of {@link #config} contains. */
    private final Set<IpAddress> outsidePools = new HashSet<>();

    private Config config = Config.EMPTY;
    private Set<IpAddress> probedIps = Set.of();
    private boolean hasIpv6;

    /** @param table the announced IPs */
    public CaptureFilter(ClusterView cluster, OpenLinks open, AddressTable table) {
        this.cluster = cluster;
        this.open = open;
        this.table = table;
    }

    /**
     * Applies changes to the pools. Call it before evaluating Services, so that interfaces are open for IPv6 in time.
     */
    public void followPools() {
        if (!cluster.config().equals(config)) {
            config = cluster.config();
            outsidePools.clear();
            // An IP that is released and then held again is not reported as a change.
            table.recentAddresses().filter(ip -> config.poolOf(ip).isEmpty()).forEach(outsidePools::add);
            apply();
        }
    }

    /** Updates the filter for the table's changes and for the IPs that are being probed. */
    public void watch(List<Change> changes, Set<IpAddress> probed) {
        if (changes.isEmpty() && probed.equals(probedIps)) {
            return;
        }
        // The Services may have been evaluated with a newer configuration.
        followPools();
        changes.stream()
                .map(Change::ip)
                .filter(ip -> config.poolOf(ip).isEmpty())
                .forEach(outsidePools::add);
        outsidePools.removeIf(ip -> table.announcement(ip).isEmpty());
        probedIps = probed;
        apply();
    }

    private void apply() {
        List<Cidr> blocks = blocks(config, outsidePools, probedIps);
        if (config.hasInvalidPools()) {
            // A malformed entry may be the only one of its family, and its IPs are still announced.
            blocks.add(IPV6_PLACEHOLDER);
        }
        hasIpv6 = blocks.stream().anyMatch(block -> block.base().family() == IpFamily.IPV6);
        if (!blocks.isEmpty()) {
            blocks.add(new Cidr(LivenessProbe.TARGET, 8 * IpFamily.IPV4.byteLength()));
        }
        open.watch(blocks);
    }

    /** Returns whether any watched address is an IPv6 address. */
    public boolean needsIpv6() {
        return hasIpv6;
    }

    /** Returns the CIDR blocks in a fixed order, so that equal input gives equal lists. */
    public static List<Cidr> blocks(Config config, Collection<IpAddress> announced, Set<IpAddress> asked) {
        List<Cidr> blocks = new ArrayList<>();
        config.pools().forEach(pool -> pool.ranges().forEach(range -> blocks.addAll(range.cidrs())));
        Stream<IpAddress> probed = asked.stream()
                .filter(ip -> blocks.stream().noneMatch(block -> block.base().family() == ip.family()));
        blocks.addAll(Stream.concat(announced.stream(), probed)
                .filter(ip -> config.poolOf(ip).isEmpty())
                .distinct()
                .sorted()
                .map(ip -> new Cidr(ip, 8 * ip.family().byteLength()))
                .toList());
        return blocks;
    }
}
