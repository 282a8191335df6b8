package dev.metallbj.speaker.bgp.wire;

import dev.metallbj.config.IpFamily;
import java.util.Optional;

/** The capabilities that this speaker sends or looks for (RFC 5492). */
public sealed interface Capability {
    /** Unicast routes of a family (RFC 4760 section 8); empty for any other kind of routes. */
    record Multiprotocol(Optional<IpFamily> family) implements Capability {}

    /** RFC 2918 section 2. */
    record RouteRefresh() implements Capability {}

    /** IPv4 routes with an IPv6 next hop (RFC 8950 section 4). */
    record ExtendedNextHop() implements Capability {}

    /**
     * RFC 4724 section 3. Ours says of both families that forwarding goes on: the kernel does it.
     *
     * @param seconds the restart time, 0 to 4095
     */
    record GracefulRestart(boolean restarted, int seconds) implements Capability {}

    /** RFC 6793 section 3. */
    record FourOctetAsn(long asn) implements Capability {}
}
