package dev.metallbj.lab.simulation;

/** What every history must satisfy. */
enum Invariant {
    /** If an eligible node can serve a client, a node replies to that client with a MAC address that serves. */
    AVAILABLE,
    /** Of the nodes that can hear each other, only one announces an IP. */
    UNIQUE,
    /** Clients end up with the MAC address of a node that can serve. */
    CORRECT_CACHES,
    /** In the end, an IP has left its node only if that node had a fault or the API asked for the move. */
    STABLE,
    /** No speaker logs an error, throws an exception or loops without sleeping. */
    NO_ERRORS,
    /** The additional expectation of a scripted scenario. */
    SCENARIO
}
