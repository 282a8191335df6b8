package dev.metallbj.lab.bench.decisions;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Families;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The allocator's initial state in a benchmark: one pool with some of its IPs in use. */
public enum AllocatorScenario {
    SMALL("a /28, 8 in use", "192.0.2.0", 28, Families.IPV4, 8, 1),
    LARGE("a /8, 8 in use", "10.0.0.0", 8, Families.IPV4, 8, 1),
    IPV6("a /64, 8 in use", "2001:db8::", 64, Families.IPV6, 8, 1),
    MANY("a /8, the first 100,000 in use", "10.0.0.0", 8, Families.IPV4, 100_000, 1),
    GAPS("a /8, every second of 200,000 in use", "10.0.0.0", 8, Families.IPV4, 100_000, 2);

    private final String text;
    private final String base;
    private final int prefixLength;
    private final Families families;
    private final int inUse;
    private final int step;

    AllocatorScenario(String text, String base, int prefixLength, Families families, int inUse, int step) {
        this.text = text;
        this.base = base;
        this.prefixLength = prefixLength;
        this.families = families;
        this.inUse = inUse;
        this.step = step;
    }

    /** Returns the row name. */
    public String text() {
        return text;
    }

    /** Returns whether only the pool size differs from {@link #SMALL}. */
    public boolean comparable() {
        return inUse == SMALL.inUse && step == SMALL.step;
    }

    /** Returns the number of IPs that are initially in use. */
    int inUse() {
        return inUse;
    }

    /** Returns the distance between the IPs in use. With 2, every other IP is free. */
    int step() {
        return step;
    }

    /** Returns the IP families of all Services. */
    Families families() {
        return families;
    }

    Pool pool() {
        IpRange range = new Cidr(IpAddress.parse(base), prefixLength).range();
        return new Pool("bench", Map.of(), List.of(range), true, false, Optional.empty());
    }
}
