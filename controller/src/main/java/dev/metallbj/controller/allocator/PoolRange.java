package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeSet;

/** One entry of a pool's {@code spec.addresses}. */
final class PoolRange {
    private final FamilyRanges owner;
    private final int index;
    private final IpRange range;
    private final FreeIntervals free;
    private NavigableSet<IpAddress> lastResort = Collections.emptyNavigableSet();

    /**
     * Creates a range in which all IPs are free.
     *
     * @param owner the pool's ranges of this family
     * @param index the position among them; ranges with a lower index are used first
     */
    PoolRange(FamilyRanges owner, int index, IpRange range, boolean avoidBuggy) {
        this.owner = owner;
        this.index = index;
        this.range = range;
        this.free = new FreeIntervals(range, avoidBuggy);
    }

    FamilyRanges owner() {
        return owner;
    }

    int index() {
        return index;
    }

    IpRange range() {
        return range;
    }

    /** Returns the IPs of this range that are not occupied. */
    FreeIntervals free() {
        return free;
    }

    /** Returns the free IPs that are skipped, such as those of nodes. */
    NavigableSet<IpAddress> lastResort() {
        return lastResort;
    }

    /** Makes an IP that is not occupied a last resort, or an ordinary free IP. Idempotent. */
    void setLastResort(IpAddress address, boolean isLastResort) {
        if (isLastResort == lastResort.contains(address)) {
            return;
        }
        if (isLastResort) {
            free.take(address);
            if (lastResort.isEmpty()) {
                lastResort = new TreeSet<>();
            }
            lastResort.add(address);
            owner.lastResortAdded(this);
        } else {
            lastResort.remove(address);
            free.free(address);
            owner.lastResortRemoved(this);
        }
    }

    /** Closes the IP to Services that do not share it. */
    void occupy(AddressUse use) {
        if (lastResort.contains(use.address())) {
            lastResort.remove(use.address());
        } else {
            free.take(use.address());
        }
        owner.occupied(this, use);
    }

    /** Makes the IP available to all Services again. */
    void vacate(AddressUse use) {
        owner.vacated(this, use);
        free.free(use.address());
    }

    boolean contains(IpAddress address) {
        return range.contains(address);
    }

    @Override
    public String toString() {
        return range.toString();
    }
}
