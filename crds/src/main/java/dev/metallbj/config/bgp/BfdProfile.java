package dev.metallbj.config.bgp;

/**
 * A validated {@code BFDProfile} (RFC 5880 section 6.8.1).
 *
 * @param receiveMillis 10 to 60,000
 * @param transmitMillis 10 to 60,000
 * @param detectMultiplier 2 to 255
 * @param passive whether the node waits for the router's first packet before it sends any
 * @param minimumTtl the lowest TTL accepted in a multi-hop session, 1 to 254
 */
public record BfdProfile(
        String name,
        int receiveMillis,
        int transmitMillis,
        int detectMultiplier,
        boolean echo,
        boolean passive,
        int minimumTtl) {}
