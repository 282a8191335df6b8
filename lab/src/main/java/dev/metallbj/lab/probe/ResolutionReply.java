package dev.metallbj.lab.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;

/**
 * A reply to an ARP request or neighbor solicitation.
 *
 * @param mac the MAC to which the reply resolves the IP
 * @param latency from just before the request was sent until the reply passed the interface
 */
public record ResolutionReply(MacAddress mac, Duration latency) {}
