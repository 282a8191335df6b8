package dev.metallbj.lab.simulation.check;

/** What every history must satisfy. */
public enum Invariant {
    /** If an eligible node can serve a client, a node replies to that client with a MAC address that serves. */
    AVAILABLE,
    /** Of the nodes that can gossip or hear each other, only one announces an IP. */
    UNIQUE,
    /** Clients end up with the MAC address of a node that can serve. */
    CORRECT_CACHES,
    /** A client's entry leaves a node only if that node had a fault or the API asked for the move. */
    STABLE,
    /** An IP is not unreachable for longer than with MetalLB. */
    DOWNTIME,
    /** An IP does not have two announcers for longer than with MetalLB. */
    DUPLICATE_TIME,
    /** An IP does not leave healthy nodes more often than with MetalLB. */
    MOVES,
    /** Every Warning Event describes an injected fault. */
    TRUE_WARNINGS,
    /** A speaker's own ARP or NDP traffic stays below the limits of ARP inspection. */
    FRAME_BUDGET,
    /** No speaker logs an error, throws an exception or loops without sleeping. */
    NO_ERRORS,
    /** The additional expectation of a test. */
    EXPECTATION
}
