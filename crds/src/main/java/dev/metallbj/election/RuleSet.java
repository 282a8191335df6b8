package dev.metallbj.election;

/**
 * Which rules of the election are in force; all live speakers of a segment must use the same (behaviour 5, rule sets). {@link RuleNegotiation}
 * says which. From the oldest to the newest: each has the rules of the one before it, and some more.
 */
public enum RuleSet {
    /** Beside a MetalLB speaker of 0.15.x or older: only nodes, interfaces and hashes count. */
    CLASSIC_0_15,

    /** Beside a MetalLB speaker of 0.16.0 or 0.16.1: {@code serviceSelectors} of advertisements count too. */
    CLASSIC_0_16,

    /** As MetalLB has it after 0.16.1, with preferences for nodes; also when memberlist is switched off. */
    CLASSIC,

    /** Rule set 1, of the speakers of version 0.1.0. */
    SET_1,

    /** Rule set 2: who can answer comes first. */
    SET_2,

    /** Rule set 3: an address moves only when its node goes. */
    SET_3,
    /** Rule set 4, the newest: ownership is checked continuously on the network. */
    SET_4;

    /** {@code serviceSelectors} of advertisements are looked at. */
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

    /** A cordoned node ranks behind every node that is not, before preference and hash. It still announces when no other candidate exists. */
    boolean cordonedLast() {
        return compareTo(SET_1) >= 0;
    }

    /**
     * An address of several Services is announced only by the winner of the first of them, by namespace and then name, that has one. Elections are
     * about single Services, so whoever puts them together has to see to it.
     */
    public boolean firstServiceDecides() {
        return compareTo(SET_1) >= 0;
    }

    /** A node none of whose allowed interfaces is up is no candidate; of a node that does not say which are, all count as up. */
    boolean interfacesUp() {
        return compareTo(SET_1) >= 0;
    }

    /**
     * First come the nodes with an interface in the network of the Service's address, then those that have been Ready since their speaker started, then
     * those that can answer for more of the Service's addresses: all this before cordon, preference and hash.
     */
    boolean bestReachFirst() {
        return compareTo(SET_2) >= 0;
    }

    /** An address that a Node has is announced by this node's speaker only. */
    boolean addressesOfNodes() {
        return compareTo(SET_2) >= 0;
    }

    /** Under {@code externalTrafficPolicy: Local} a node whose endpoints are all ending counts only when no node has a ready one. */
    public boolean readyEndpointsFirst() {
        return compareTo(SET_3) >= 0;
    }

    /** The home of a Service's addresses ranks before the hash. */
    public boolean homes() {
        return compareTo(SET_3) >= 0;
    }

    /** Speakers audit each other, and a node that returns leaves its IPs with the node that took them over. */
    public boolean keepsTakenOverIps() {
        return compareTo(SET_4) >= 0;
    }

    /** While a node lives and its speaker does not, another speaker answers in its name. */
    public boolean standsIn() {
        return compareTo(SET_3) >= 0;
    }

    /** The wire is asked before an address of a dead node is taken over, and for other machines that have it (behaviour 7). */
    public boolean wireCheck() {
        return compareTo(SET_1) >= 0;
    }
}
