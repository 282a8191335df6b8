package dev.metallbj.config.bgp;

/**
 * A {@code BFDProfile} (RFC 5880 section 6.8.1).
 *
 * @param receiveMillis 10 to 60,000
 * @param transmitMillis 10 to 60,000
 * @param detectMultiplier 2 to 255
 * @param passive nothing is sent before the router has
 * @param minimumTtl of packets of a multi-hop session, 1 to 254
 */
public record BfdProfile(
        String name,
        int receiveMillis,
        int transmitMillis,
        int detectMultiplier,
        boolean echo,
        boolean passive,
        int minimumTtl) {}
