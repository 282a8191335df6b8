package dev.metallbj.config.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A validated {@code BGPPeer}: a router and the settings of its sessions.
 *
 * @param name the name of the custom resource
 * @param localAsn the ASN presented to the router, 1 to 2^32-1: {@code spec.localASN} if set, otherwise
 *     {@code spec.myASN}
 * @param routerId the BGP identifier; if empty, each node chooses its own
 * @param nodeSelectors a node must match one of them; if empty, all nodes match
 * @param multiHop the value of {@code ebgpMultiHop}, which selects multi-hop BFD
 * @param dualStack whether the session carries both families, regardless of the family of its address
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
        /** A fixed {@code peerASN}, 1 to 2^32-1. */
        record Exactly(long asn) implements RemoteAsn {}

        /** A {@code dynamicASN}, which requires either the local ASN or any other one. */
        enum Dynamic implements RemoteAsn {
            INTERNAL,
            EXTERNAL
        }
    }

    /**
     * The settings of the TCP connection.
     *
     * @param address the router's address, or empty for an unnumbered session
     * @param link the interface of an unnumbered session, otherwise empty
     * @param vrf the name of the VRF device, or empty for the default VRF
     * @param password the TCP MD5 password (RFC 2385) of at most 80 UTF-8 bytes, or empty for none
     */
    public record Transport(
            Optional<IpAddress> address,
            String link,
            int port,
            Optional<IpAddress> source,
            String vrf,
            String password) {
        /** Returns the router's address, or the interface of an unnumbered session. */
        public String router() {
            return address.map(IpAddress::toString).orElse(link);
        }

        /** Returns the router and port, as in the {@code peer} metric label. Never includes the password. */
        @Override
        public String toString() {
            return (address.filter(ip -> !ip.isV4()).isPresent() ? "[" + router() + "]" : router()) + ":" + port;
        }
    }

    /**
     * The timers of RFC 4271 section 10.
     *
     * @param hold 3 to 65535 whole seconds, or 0 to disable keepalives and the timeout
     * @param connect the maximum delay between two connection attempts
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

    /** Returns whether routes of this family are sent on the session. */
    public boolean carries(IpFamily family) {
        return dualStack || transport.address().map(ip -> ip.family() == family).orElse(true);
    }
}
