package dev.metallbj.lab.simulation.network;

/** The kinds of traffic that an {@link Impairment} can select. */
public enum Traffic {
    /** ARP, NDP and the clients' connections. */
    CLIENT,
    /** Connections that a node forwards to a Pod on another node. */
    POD,
    GOSSIP_UDP,
    GOSSIP_TCP,
    API
}
