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
     * The rules of a group without MetalLB. Nodes also rank by their interfaces, subnets, ability to forward, ready
     * endpoints, home nodes and all Services of a shared IP. Stand-ins and tenures keep IPs from moving.
     */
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

    /** Returns whether these are MetalLB's rules, under which no gossip metadata or home node counts. */
    public boolean isClassic() {
        return level <= RuleLevel.LATER;
    }
}
