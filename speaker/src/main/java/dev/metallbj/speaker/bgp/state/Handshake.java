package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.config.bgp.Peer.RemoteAsn;
import dev.metallbj.speaker.bgp.wire.BadMessageException;
import dev.metallbj.speaker.bgp.wire.Capability;
import dev.metallbj.speaker.bgp.wire.ErrorCode;
import dev.metallbj.speaker.bgp.wire.Notification;
import dev.metallbj.speaker.bgp.wire.Open;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Builds the OPEN for one connection and validates the router's OPEN (RFC 4271 section 6.2). */
record Handshake(Peer peer, LocalEndpoint local, Open ours) {
    /**
     * Builds the local OPEN.
     *
     * @param nodeIdentifier the BGP identifier to use if the interface has no stable IPv4 address
     */
    static Handshake of(Peer peer, LocalEndpoint local, int nodeIdentifier, List<Capability> capabilities) {
        int identifier = peer.routerId()
                .filter(id -> id.isV4() && id.v4Bits() != 0)
                .or(local::routerId)
                .map(IpAddress::v4Bits)
                .orElse(nodeIdentifier);
        return new Handshake(
                peer,
                local,
                new Open(peer.localAsn(), (int) peer.timers().hold().toSeconds(), identifier, capabilities));
    }

    static List<Capability> capabilities(Peer peer, LocalEndpoint local, List<IpFamily> families, boolean restarted) {
        List<Capability> all = new ArrayList<>();
        for (IpFamily family : families) {
            all.add(new Capability.Multiprotocol(Optional.of(family)));
        }
        all.add(new Capability.FourOctetAsn(peer.localAsn()));
        all.add(new Capability.RouteRefresh());
        if (!local.address().isV4() && peer.carries(IpFamily.IPV4)) {
            all.add(new Capability.ExtendedNextHop());
        }
        if (peer.gracefulRestart()) {
            all.add(new Capability.GracefulRestart(restarted, (int) Session.RESTART_TIME.toSeconds()));
        }
        return all;
    }

    NegotiatedParameters accept(Open theirs) throws BadMessageException {
        boolean internal = theirs.asn() == ours.asn();
        checkAsn(theirs.asn(), internal);
        if (theirs.identifier() == 0 || internal && theirs.identifier() == ours.identifier()) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.BAD_IDENTIFIER),
                    "the router's ID is "
                            + IpAddress.ofV4(theirs.identifier())
                            + ": it must not be zero or equal to this node's routerID");
        }
        if (theirs.holdSeconds() == 1 || theirs.holdSeconds() == 2) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.BAD_HOLD_TIME),
                    "the router offers a hold time of "
                            + theirs.holdSeconds()
                            + " s: set it to at least 3 s on the router");
        }
        return negotiate(theirs);
    }

    /** Returns what both OPEN messages have in common, with next hops from the current local addresses. */
    NegotiatedParameters negotiate(Open theirs) {
        boolean internal = theirs.asn() == ours.asn();
        Predicate<Class<? extends Capability>> both = kind -> ours.has(kind) && theirs.has(kind);
        List<IpFamily> families = Arrays.stream(IpFamily.values())
                .filter(one -> ours.offers(one) && theirs.offers(one))
                .toList();
        Map<IpFamily, UpdateWriter> writers = new EnumMap<>(IpFamily.class);
        for (IpFamily family : families) {
            List<IpAddress> nextHop = local.nextHop(family, both.test(Capability.ExtendedNextHop.class));
            if (!nextHop.isEmpty()) {
                writers.put(
                        family,
                        new UpdateWriter(
                                family, ours.asn(), internal, both.test(Capability.FourOctetAsn.class), nextHop));
            }
        }
        return new NegotiatedParameters(
                Duration.ofSeconds(Math.min(ours.holdSeconds(), theirs.holdSeconds())),
                families,
                writers,
                both.test(Capability.GracefulRestart.class));
    }

    private void checkAsn(long asn, boolean internal) throws BadMessageException {
        String setting = switch (peer.remoteAsn()) {
            case RemoteAsn.Exactly(long expected) -> asn == expected ? "" : "peerASN is " + expected;
            case RemoteAsn.Dynamic.INTERNAL ->
                internal ? "" : "dynamicASN is internal and the local ASN is " + ours.asn();
            case RemoteAsn.Dynamic.EXTERNAL ->
                !internal && asn != 0 ? "" : "dynamicASN is external and the local ASN is " + ours.asn();
        };
        if (!setting.isEmpty()) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.BAD_ASN),
                    setting + ", but the router reports ASN " + asn + ": change one of them");
        }
    }

    private String capabilityRemedy() {
        if (peer.families().size() > 1) {
            return "enable both IPv4 and IPv6 unicast for this neighbor on the router, or use one BGPPeer for each family";
        }
        return "enable " + peer.families().getFirst() + " unicast for this neighbor on the router"
                + (peer.disableMp()
                        ? ", and remove disableMP if the router requires both families"
                        : "; the speaker tries both with and without the other family");
    }

    /** Explains a NOTIFICATION from the router and suggests a fix. */
    String explain(Notification notification, int routes) {
        String meaning = switch (notification.error()) {
            case BAD_ASN ->
                "the router does not expect ASN "
                        + ours.asn()
                        + " from this node: change myASN (or localASN), or the neighbor's ASN on the router";
            case BAD_IDENTIFIER ->
                "the router rejected the router ID "
                        + IpAddress.ofV4(ours.identifier())
                        + ": give each node a unique routerID, or omit the field";
            case BAD_HOLD_TIME -> "the router rejected a hold time of " + ours.holdSeconds() + " s: increase holdTime";
            case UNSUPPORTED_PARAMETER ->
                "the router does not support capabilities; the next attempt omits them and carries only"
                        + " IPv4 routes";
            case UNSUPPORTED_CAPABILITY ->
                "the router rejected the capabilities in the OPEN message: " + capabilityRemedy();
            case HOLD_TIMER_EXPIRED ->
                "the router received nothing from this node within the hold time: check the link, or"
                        + " increase holdTime";
            case PREFIX_LIMIT ->
                "the router's prefix limit is lower than the "
                        + routes
                        + " that this node sends: raise the limit, or set aggregationLength for pools in which no"
                        + " Service has externalTrafficPolicy: Local";
            case SHUTDOWN -> "the session was shut down on the router";
            case DECONFIGURED ->
                "the router is shutting down, or " + local.address() + " is no longer configured as a neighbor";
            case RESET, CONFIGURATION_CHANGED -> "the router reset the session";
            case REJECTED, COLLISION ->
                "the router rejected a session from "
                        + local.address()
                        + ": add that address as a neighbor; if another BGP daemon on this node, such as the"
                        + " network plugin, already has a session, use a different sourceAddress";
            case BFD_DOWN ->
                "BFD on the router detected a path failure: check the link, or increase the intervals in"
                        + " the BFDProfile";
            default -> "the router closed the session: see the router's log for the reason";
        };
        String text = notification.text();
        return meaning + " (NOTIFICATION " + notification + (text.isEmpty() ? "" : ", \"" + text + "\"") + ")";
    }
}
