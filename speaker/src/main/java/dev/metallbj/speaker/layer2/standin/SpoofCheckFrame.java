package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;

/**
 * An anti-spoofing check: a correct claim on behalf of an IP's owner, sent to one speaker that acknowledges it.
 *
 * @param ip a Service IP
 * @param mac the MAC address of the node that owns the IP
 * @param interfaceName the sending interface
 * @param witness the MAC address of the receiving speaker
 */
public record SpoofCheckFrame(IpAddress ip, MacAddress mac, String interfaceName, MacAddress witness) {}
