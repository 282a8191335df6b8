package dev.metallbj.config.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A {@code BGPPeer}: a router, and how the nodes talk to it.
 *
 * @param name of the custom resource
 * @param localAsn what the router is shown: {@code spec.localASN}, or else {@code spec.myASN}; 1 to 2^32-1
 * @param routerId the BGP identifier; empty = chosen for the node
 * @param nodeSelectors nodes that have a session with it, ORed; empty = every node
 * @param multiHop {@code ebgpMultiHop}; chooses the kind of BFD
 * @param dualStack both families on this session, whatever the family of its address
 * @param disableMp whether the OPEN message must never offer a family that the session does not carry
 */
public record Peer(
        String name,
        long localAsn,
        RemoteAsn remoteAsn,
        Transport transport,
        Timers timers,
        Optional<IpAddress> routerId,
        List<LabelSelector> nodeSelectors,
        Optional<BfdProfile> bfd,
        boolean gracefulRestart,
        boolean multiHop,
        boolean dualStack,
        boolean disableMp) {
    /** The ASN that the router must have. */
    public sealed interface RemoteAsn {
        /** {@code peerASN}, 1 to 2^32-1. */
        record Exactly(long asn) implements RemoteAsn {}

        /** {@code dynamicASN}: ours, or any other. */
        enum Dynamic implements RemoteAsn {
            INTERNAL,
            EXTERNAL
        }
    }

    /**
     * The TCP connection.
     *
     * @param address of the router; empty for an unnumbered session
     * @param link name of the interface of an unnumbered session; else empty
     * @param vrf name of the VRF device; empty = the default one
     * @param password for TCP MD5 (RFC 2385), at most 80 bytes of UTF-8; empty = none
     */
    public record Transport(
            Optional<IpAddress> address,
            String link,
            int port,
            Optional<IpAddress> source,
            String vrf,
            String password) {
        /** The address, or else the interface. */
        public String router() {
            return address.map(IpAddress::toString).orElse(link);
        }

        /** Router and port, as metrics name a peer; never the password. */
        @Override
        public String toString() {
            return (address.filter(ip -> !ip.isV4()).isPresent() ? "[" + router() + "]" : router()) + ":" + port;
        }
    }

    /**
     * The timers of RFC 4271 section 10.
     *
     * @param hold whole seconds: 0 (no keepalives, no time-out), or 3 to 65535
     * @param connect the longest pause between two attempts
     */
    public record Timers(Duration hold, Duration keepalive, Duration connect) {
        public static final Timers DEFAULT =
                new Timers(Duration.ofSeconds(90), Duration.ofSeconds(30), Duration.ofSeconds(30));
    }

    public Peer {
        nodeSelectors = List.copyOf(nodeSelectors);
    }

    /** Returns whether the session is iBGP. */
    public boolean isInternal() {
        return remoteAsn == RemoteAsn.Dynamic.INTERNAL || remoteAsn.equals(new RemoteAsn.Exactly(localAsn));
    }

    /** Returns the families whose routes are sent on the session. */
    public List<IpFamily> families() {
        return Arrays.stream(IpFamily.values()).filter(this::carries).toList();
    }

    /** Whether routes of this family are sent on the session. */
    public boolean carries(IpFamily family) {
        return dualStack || transport.address().map(ip -> ip.family() == family).orElse(true);
    }
}
