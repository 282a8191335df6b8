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
     * A range of which nothing is in use.
     *
     * @param owner the pool's ranges of this family
     * @param index the position among them; lower is used up first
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

    /** Free addresses that are given out only when there are no others. */
    NavigableSet<IpAddress> lastResort() {
        return lastResort;
    }

    /** The address, which is free, becomes a last resort. */
    void setAside(IpAddress address) {
        free.take(address);
        if (lastResort.isEmpty()) {
            lastResort = new TreeSet<>();
        }
        lastResort.add(address);
        owner.setAside(this);
    }

    /** The address, if it is a last resort, is like all others again. */
    void bringBack(IpAddress address) {
        if (lastResort.contains(address)) {
            lastResort.remove(address);
            free.free(address);
            owner.broughtBack(this);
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
