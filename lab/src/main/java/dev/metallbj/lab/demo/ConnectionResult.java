package dev.metallbj.lab.demo;

import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;

/**
 * The result of successfully connecting to a Service: exactly one node replied to ARP, the client's neighbor table has
 * its MAC, and the same node served the connection.
 *
 * @param node the announcing node
 * @param port the interface that replied
 * @param mac the MAC of that interface
 * @param arpLatency the time from the ARP request to the reply
 */
record ConnectionResult(Target target, LabNode node, SegmentPort port, MacAddress mac, Duration arpLatency) {
    /** A Service with its external IP and port. */
    record Target(String name, String ip, int port) {
        @Override
        public String toString() {
            return ip + ":" + port + " (" + name + ")";
        }
    }

    /** Returns an empty table for {@link #addTo}. */
    static Table table() {
        return new Table("SERVICE", "ADDRESS", "ANNOUNCED BY", "MAC", "ARP");
    }

    /** Adds this result as a row. */
    void addTo(Table table) {
        table.row(
                target.name,
                target.ip + ":" + target.port,
                node.name() + ", " + port.interfaceName(),
                mac.toString(),
                Durations.millis(arpLatency));
    }
}
