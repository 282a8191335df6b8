package dev.metallbj.lab.product;

import dev.metallbj.lab.node.LabNode;

/** A node's second port on the same switch, which is up and has no address. */
final class SparePort {
    static final String NAME = "eth1";

    private SparePort() {}

    /** Removes the interface's addresses, except the link-local one. */
    static void unconfigure(LabNode node) {
        node.host().namespace().ip("addr", "flush", "dev", NAME, "scope", "global");
    }
}
