package dev.metallbj.controller.overview;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.overview.row.PoolRow;
import dev.metallbj.controller.overview.row.PoolRow.Use;
import dev.metallbj.controller.overview.seen.SeenPool;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What is shown of the pools. */
final class PoolRows {
    private PoolRows() {}

    static Map<String, PoolRow> of(Observed seen) {
        Map<String, PoolRow> rows = new HashMap<>();
        for (Pool pool : seen.config().pools()) {
            rows.put(pool.name(), row(pool, Optional.ofNullable(seen.pools().get(pool.name())), seen));
        }
        return rows;
    }

    private static PoolRow row(Pool pool, Optional<SeenPool> use, Observed seen) {
        Optional<Use> ipv4 =
                use.filter(_ -> pool.size(IpFamily.IPV4) > 0).map(one -> new Use(one.usedIpv4(), one.freeIpv4()));
        Optional<Use> ipv6 =
                use.filter(_ -> pool.size(IpFamily.IPV6) > 0).map(one -> new Use(one.usedIpv6(), one.freeIpv6()));
        String text = "";
        if (isFull(ipv4) || isFull(ipv6)) {
            text = "No " + (isFull(ipv4) && isFull(ipv6) ? "" : isFull(ipv4) ? "IPv4 " : "IPv6 ")
                    + "address is left: add some to the pool before the next Service needs one.";
        } else if (seen.config().advertisementsOf(pool.name()).isEmpty()
                && seen.bgp().advertisementsOf(pool.name()).isEmpty()) {
            text = "No " + seen.bgp().advertisementKinds()
                    + " is for this pool, so nobody answers for its addresses: create one.";
        }
        return new PoolRow(
                pool.name(),
                text.isEmpty() ? Level.OK : Level.WARNING,
                pool.ranges().stream().map(IpRange::toString).toList(),
                ipv4,
                ipv6,
                text);
    }

    private static boolean isFull(Optional<Use> use) {
        return use.isPresent() && use.get().free() == 0;
    }
}
