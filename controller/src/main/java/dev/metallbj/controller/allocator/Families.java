package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import java.util.List;

/** The IP families that a Service needs (behaviour 4.1). */
public enum Families {
    /** One IPv4 address. */
    IPV4,
    /** One IPv6 address. */
    IPV6,
    /** One address of each family from the same pool, or none. */
    DUAL,
    /** Both families if a pool has them, otherwise only IPv4, otherwise only IPv6. */
    PREFER_DUAL_IPV4_FIRST,
    /** Both families if a pool has them, otherwise only IPv6, otherwise only IPv4. */
    PREFER_DUAL_IPV6_FIRST,
    /**
     * Two cluster IPs with the policy {@code SingleStack}, which Kubernetes rules out. Such a Service keeps two IPs but
     * gets no new ones.
     */
    DUAL_BUT_SINGLE_STACK;

    private static final List<Families> ONLY_IPV4 = List.of(IPV4);
    private static final List<Families> ONLY_IPV6 = List.of(IPV6);
    private static final List<Families> BOTH = List.of(DUAL);
    private static final List<Families> BOTH_OR_IPV4_OR_IPV6 = List.of(DUAL, IPV4, IPV6);
    private static final List<Families> BOTH_OR_IPV6_OR_IPV4 = List.of(DUAL, IPV6, IPV4);

    /** Returns the value for one address of this family. */
    public static Families only(IpFamily family) {
        return family == IpFamily.IPV4 ? IPV4 : IPV6;
    }

    /** Returns the value for {@code PreferDualStack} with this primary family ({@code spec.ipFamilies[0]}). */
    public static Families preferDual(IpFamily primary) {
        return primary == IpFamily.IPV4 ? PREFER_DUAL_IPV4_FIRST : PREFER_DUAL_IPV6_FIRST;
    }

    /** Returns the families of one IP, or of two IPs of different families. */
    public static Families of(List<IpAddress> addresses) {
        return addresses.size() > 1 ? DUAL : only(addresses.getFirst().family());
    }

    /** Returns whether one family is acceptable if both are not available. */
    public boolean preferDual() {
        return this == PREFER_DUAL_IPV4_FIRST || this == PREFER_DUAL_IPV6_FIRST;
    }

    /** Returns the family combinations to try, in order. None of them is a preference. */
    List<Families> attempts() {
        return switch (this) {
            case IPV4 -> ONLY_IPV4;
            case IPV6 -> ONLY_IPV6;
            case DUAL -> BOTH;
            case DUAL_BUT_SINGLE_STACK -> List.of();
            case PREFER_DUAL_IPV4_FIRST -> BOTH_OR_IPV4_OR_IPV6;
            case PREFER_DUAL_IPV6_FIRST -> BOTH_OR_IPV6_OR_IPV4;
        };
    }

    /**
     * Returns the rounds for pools with a matching {@code serviceAllocation}: both families from any pool, then either
     * family from the first pool.
     */
    List<List<Families>> roundsOverPinned() {
        List<Families> attempts = attempts();
        return attempts.size() < 2
                ? List.of(attempts)
                : List.of(attempts.subList(0, 1), attempts.subList(1, attempts.size()));
    }

    /** Returns the rounds for the other pools, in which the family takes precedence over the pool order. */
    List<List<Families>> roundsOverPlain() {
        return attempts().stream().map(List::of).toList();
    }

    /** Returns whether the Service can use an IP of this family. */
    public boolean wants(IpFamily family) {
        return family == IpFamily.IPV4 ? needsV4() : needsV6();
    }

    /** Returns whether the Service requires or prefers two IPs. */
    public boolean wantsBoth() {
        return needsV4() && needsV6();
    }

    /** Returns whether both values cover the same families. */
    public boolean sameAs(Families other) {
        return needsV4() == other.needsV4() && needsV6() == other.needsV6();
    }

    boolean needsV4() {
        return this != IPV6;
    }

    boolean needsV6() {
        return this != IPV4;
    }
}
