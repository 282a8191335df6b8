package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;

/**
 * An IP on one network interface. An IP may be announced on one segment and not on another.
 *
 * @param interfaceName the name of an interface of this node
 */
public record Target(IpAddress ip, String interfaceName) {}
