package dev.metallbj.election;

/**
 * A version of the election rules. All live speakers must use the same one, which {@link RuleNegotiation} selects
 * (behaviour 5, rule sets). The constants are ordered by age, and each extends the previous one.
 */
public enum RuleSet {
    /** For groups with MetalLB 0.15.x or older: only nodes, interfaces and hashes count. */
    CLASSIC_0_15,

    /** For groups with MetalLB 0.16.0 or 0.16.1: advertisements' {@code serviceSelectors} also count. */
    CLASSIC_0_16,

    /** The rules of MetalLB after 0.16.1, with node preferences. Also used if gossip is off. */
    CLASSIC,

    /** Rule set 1, introduced in version 0.1.0. */
    SET_1,

    /** Rule set 2: nodes that are better able to announce the IPs rank first. */
    SET_2,

    /** Rule set 3: an IP moves only when its node can no longer announce it. */
    SET_3,
    /** Rule set 4: the ranking of set 3, without the seniority of members. */
    SET_4,
    /** Rule set 5: speakers report through gossip which IPs they announce, and which of their interfaces have failed. */
    SET_5,
    /** Rule set 6: a shared IP goes to a node that serves as many of its Services as possible. */
    SET_6,

    /** Rule set 7: nodes rank by their ability to forward traffic. */
    SET_7;

    /** Returns the last constant, which a group uses if all its speakers have this version. */
    public static RuleSet newest() {
        return RuleLevel.rules(RuleLevel.NEWEST);
    }

    /** Returns the rule set with this gossiped number, or the newest one if the number is higher. */
    public static RuleSet of(int number) {
        return RuleLevel.rules(number);
    }

    /** Returns whether the {@code serviceSelectors} of advertisements apply. */
    boolean serviceSelectors() {
        return compareTo(CLASSIC_0_16) >= 0;
    }

    /** A Service with a shared address is not announced when one of its advertisements has serviceSelectors. */
    boolean sharedIpRule() {
        return compareTo(CLASSIC) >= 0;
    }

    /** {@code preferredNodeSelectors} rank before the hash. */
    boolean preferredNodes() {
        return compareTo(CLASSIC) >= 0;
    }

    /**
     * A cordoned node ranks behind every node that is not, before preference and hash. It still announces when no other
     * candidate exists.
     */
    boolean cordonedLast() {
        return compareTo(SET_1) >= 0;
    }

    /**
     * A shared IP is announced only by the winner of the first of its Services, by namespace and name, that has one. An
     * election covers a single Service, so the caller must enforce this.
     */
    public boolean firstServiceDecides() {
        return compareTo(SET_1) >= 0;
    }

    /** The election for a shared IP considers the endpoints of all its Services; see {@link Election#withSharers}. */
    public boolean allServicesDecide() {
        return compareTo(SET_6) >= 0;
    }

    /** A node is excluded if none of its allowed interfaces is up. If it does not report them, all count as up. */
    boolean interfacesUp() {
        return compareTo(SET_1) >= 0;
    }

    /**
     * Nodes rank first by having an interface in the IP's subnet, then by having been Ready since their speaker
     * started, then by how many of the Service's IPs they can announce. These precede cordoning, preference and hash.
     */
    boolean bestReachFirst() {
        return compareTo(SET_2) >= 0;
    }

    /** All values of {@link Forwarding} rank a node, and {@code NetworkUnavailable} no longer excludes it. */
    public boolean ranksByForwarding() {
        return compareTo(SET_7) >= 0;
    }

    /** A Node's own address is announced only by that node. */
    boolean addressesOfNodes() {
        return compareTo(SET_2) >= 0;
    }

    /**
     * With {@code externalTrafficPolicy: Local}, a node with only terminating endpoints counts only if no node has a
     * ready one.
     */
    public boolean readyEndpointsFirst() {
        return compareTo(SET_3) >= 0;
    }

    /** A Service's home node ranks ahead of the hash. */
    public boolean homes() {
        return compareTo(SET_3) >= 0;
    }

    /**
     * An IP stays on the node that announces it unless the API or a failed interface asks for a move. That requires
     * every speaker to report its IPs.
     */
    public boolean reportsHoldings() {
        return compareTo(SET_5) >= 0;
    }

    /** A node that returns leaves its IPs with the node that took them over. */
    public boolean keepsTakenOverIps() {
        return compareTo(SET_4) >= 0;
    }

    /** While a node is up and its speaker is down, another speaker replies on its behalf. */
    public boolean standsIn() {
        return compareTo(SET_3) >= 0;
    }

    /** Speakers probe for address conflicts (behaviour 7.4). */
    public boolean wireCheck() {
        return compareTo(SET_1) >= 0;
    }
}
