package dev.metallbj.speaker.layer2.sync;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.HoldingReport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/**
 * This speaker's holdings, in the order in which they changed. Only the latest change of each IP is kept, and a removal
 * only until every speaker has acknowledged it.
 */
final class HoldingLog {
    private final NavigableMap<Long, HoldingReport.Change> changes = new TreeMap<>();
    private final Map<IpAddress, Long> positions = new HashMap<>();
    private final Queue<Long> removals = new ArrayDeque<>();
    private long end;

    /** Returns the position of the newest change, or 0 if there has been none. */
    long end() {
        return end;
    }

    Optional<Holding> get(IpAddress ip) {
        return Optional.ofNullable(positions.get(ip)).map(changes::get).flatMap(HoldingReport.Change::holding);
    }

    /** Appends a change, unless the IP already has this holding. */
    void set(IpAddress ip, Optional<Holding> holding) {
        if (get(ip).equals(holding)) {
            return;
        }
        Long position = ++end;
        Optional.ofNullable(positions.put(ip, position)).ifPresent(changes::remove);
        changes.put(position, new HoldingReport.Change(ip, holding));
        if (holding.isEmpty()) {
            removals.add(position);
        }
    }

    /** Returns as many of the changes after the position as fit into one report. */
    HoldingReport.Page pageAfter(long position) {
        List<HoldingReport.Change> page = new ArrayList<>();
        int length = 0;
        for (Map.Entry<Long, HoldingReport.Change> entry :
                changes.tailMap(position, false).entrySet()) {
            length += entry.getValue().length();
            if (length > HoldingReport.MAX_PAGE_LENGTH) {
                return new HoldingReport.Page(position, entry.getKey() - 1, end, page);
            }
            page.add(entry.getValue());
        }
        return new HoldingReport.Page(position, end, end, page);
    }

    /** Discards the removals up to the position. */
    void compact(long position) {
        while (!removals.isEmpty() && removals.element() <= position) {
            Optional.ofNullable(changes.remove(removals.remove())).ifPresent(removal -> positions.remove(removal.ip()));
        }
    }
}
