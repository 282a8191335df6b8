package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.node.LabNode;

/** The processes, one on each node, that move an IP when its node fails. Used by one thread. */
interface NodeDaemons {
    /** Starts the node's process, and returns when it runs. */
    void start(LabNode node);

    /** Stops the process at once, as a loss of power does. */
    void pause(LabNode node);

    /** Ends the process of a node that has no network. */
    void stop(LabNode node);

    /** Waits until all processes could take over. */
    void awaitGroup();
}
