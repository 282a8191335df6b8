package dev.metallbj.speaker.bgp.wire;

import dev.metallbj.config.IpFamily;
import java.util.Optional;

/** The capabilities that the speaker sends or recognizes (RFC 5492). */
public sealed interface Capability {
    /**
     * Support for the unicast routes of a family (RFC 4760 section 8). The family is empty for any other kind of route.
     */
    record Multiprotocol(Optional<IpFamily> family) implements Capability {}

    /** Support for ROUTE-REFRESH messages (RFC 2918 section 2). */
    record RouteRefresh() implements Capability {}

    /** Support for IPv4 routes with an IPv6 next hop (RFC 8950 section 4). */
    record ExtendedNextHop() implements Capability {}

    /**
     * Support for graceful restart (RFC 4724 section 3). The speaker sets the forwarding flag for each offered family,
     * because the kernel continues to forward during a restart.
     *
     * @param seconds the restart time, 0 to 4095
     */
    record GracefulRestart(boolean restarted, int seconds) implements Capability {}

    /** Support for four-octet AS numbers (RFC 6793 section 3). */
    record FourOctetAsn(long asn) implements Capability {}
}
