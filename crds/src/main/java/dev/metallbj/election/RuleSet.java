package dev.metallbj.election;

/**
 * A version of the election rules. All live speakers must use the same one, which {@link RuleNegotiation} selects
 * (behaviour 5, rule sets). The constants are ordered by age, and each extends the previous one.
 */
public enum RuleSet {
    /** For groups with MetalLB 0.15.x or older: only nodes, interfaces and hashes count. */
    CLASSIC_0_15(RuleLevel.UP_TO_0_15),

    /** For groups with MetalLB 0.16.0 or 0.16.1: advertisements' {@code serviceSelectors} also count. */
    CLASSIC_0_16(RuleLevel.UP_TO_0_16_1),

    /**
     * The rules of MetalLB 0.16.2: node preferences rank before the hash, and a shared IP is not announced if one
     * of its advertisements has {@code serviceSelectors}. Also used if gossip is off.
     */
    CLASSIC(RuleLevel.LATER),

    /**
     * The rules of the first release. Cordoned nodes rank last, nodes without a usable interface are excluded, the
     * first Service of a shared IP decides its node, and speakers probe for address conflicts.
     */
    SET_1(1),

    /**
     * Ranks nodes by their subnets, ready endpoints, home nodes and all Services of a shared IP, and ties a Node's
     * address to that node. Stand-ins and tenures keep IPs from moving. Also used if the group negotiates 2 to 5.
     */
    SET_6(6),

    /** Ranks nodes by their ability to forward traffic. */
    SET_7(7);

    /** The position on the scale of {@link RuleLevel}. */
    final int level;

    RuleSet(int level) {
        this.level = level;
    }

    /** Returns the last constant, which a group uses if all its speakers have this version. */
    public static RuleSet newest() {
        return RuleLevel.rules(RuleLevel.NEWEST);
    }

    /** Returns the rule set for this gossiped number, or the newest one if the number is higher. */
    public static RuleSet of(int number) {
        return RuleLevel.rules(number);
    }

    /** Returns whether the rules of the given set apply, because this is the same set or a later one. */
    public boolean includes(RuleSet other) {
        return level >= other.level;
    }

    /** All values of {@link Forwarding} rank a node, and {@code NetworkUnavailable} no longer excludes it. */
    public boolean ranksByForwarding() {
        return includes(SET_7);
    }
}
