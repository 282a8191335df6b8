package dev.metallbj.controller.diagnosis.problem;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * The stable code of a problem. It appears in the JSON output and as a metric label, and each one has a section in
 * {@code docs/troubleshooting/problems.md}. Do not rename the constants.
 */
public enum ProblemCode {
    CONTROLLER_NOT_READY(Check.INSTALLATION, "Controller not ready"),
    API_UNREACHABLE(Check.INSTALLATION, "Controller cannot reach the API server"),
    ANOTHER_CONTROLLER(Check.INSTALLATION, "Conflicting controller"),
    WEBHOOK_AUTHORITY(Check.INSTALLATION, "Webhook certificate not trusted"),
    POD_SECURITY(Check.INSTALLATION, "Pod Security blocks the speakers"),
    RIGHTS(Check.INSTALLATION, "Missing RBAC permissions"),
    STATUS_UNKNOWN(Check.INSTALLATION, "Status unknown"),
    VERSIONS(Check.INSTALLATION, "Version mismatch"),
    MIGRATION(Check.INSTALLATION, "Migration in progress"),
    METALLB_PERMISSIONS(Check.INSTALLATION, "MetalLB's RBAC permissions"),
    ADDRESS_POOL(Check.INSTALLATION, "Leftover AddressPool"),

    NODE_DOWN(Check.NODES, "Node down"),
    NO_SPEAKERS(Check.NODES, "No speakers"),
    SPEAKER_MISSING(Check.NODES, "Speaker Pods missing"),
    SPEAKER_NOT_READY(Check.NODES, "Speaker not ready"),
    NO_IMAGE(Check.NODES, "Unsupported CPU architecture"),
    NO_REPORT(Check.NODES, "Speaker does not report"),

    CONFIGURATION(Check.CONFIGURATION, "Invalid pools"),
    SPEAKER_CONFIGURATION(Check.CONFIGURATION, "Speakers reject the configuration"),
    CONFIGURATION_WARNING(Check.CONFIGURATION, "Questionable setting"),
    NO_ADVERTISEMENT(Check.CONFIGURATION, "No advertisement"),
    NO_NODE(Check.CONFIGURATION, "No node selected"),
    EXCLUDED(Check.CONFIGURATION, "All nodes excluded"),
    NO_INTERFACE(Check.CONFIGURATION, "No usable interface"),
    UNKNOWN_POOL(Check.CONFIGURATION, "Advertisement names an unknown pool"),
    NODES_IN_POOL(Check.CONFIGURATION, "Pool contains node addresses"),
    GATEWAY_ADDRESS(Check.CONFIGURATION, "Pool contains a gateway"),
    BROADCAST_ADDRESS(Check.CONFIGURATION, "IP is a broadcast address"),
    NETWORK_ADDRESS(Check.CONFIGURATION, "IP is a network address"),
    NOT_ON_LINK(Check.CONFIGURATION, "IP in no node's subnet"),

    POOL_EXHAUSTED(Check.ALLOCATION, "Pool exhausted"),
    NO_POOLS(Check.ALLOCATION, "No pools"),
    REQUESTED_POOL_MISSING(Check.ALLOCATION, "Requested pool does not exist"),
    ADDRESS_IN_USE(Check.ALLOCATION, "Requested IP in use"),
    REQUEST_NOT_ALLOWED(Check.ALLOCATION, "No pool allows the request"),
    INVALID_REQUEST(Check.ALLOCATION, "Invalid IP request"),
    SECOND_FAMILY_MISSING(Check.ALLOCATION, "Second IP family missing"),
    IP_NOT_REASSIGNABLE(Check.ALLOCATION, "Service could not get its IP again"),
    NOT_ASSIGNED(Check.ALLOCATION, "Service not processed"),
    WRITE_REJECTED(Check.ALLOCATION, "Status update rejected"),
    UNKNOWN_ANNOTATION(Check.ALLOCATION, "Unknown annotation"),
    EXTERNAL_IP(Check.ALLOCATION, "Pool IP in spec.externalIPs"),
    OTHER_CLASS(Check.ALLOCATION, "Pending Service of another class"),
    UNMANAGED_IP(Check.ALLOCATION, "Service of another class has a pool IP"),

    NO_ENDPOINTS(Check.ANNOUNCEMENTS, "No ready endpoints"),
    NO_FAMILY_ENDPOINTS(Check.ANNOUNCEMENTS, "IP family without endpoints"),
    SCALED_TO_ZERO(Check.ANNOUNCEMENTS, "No running Pods"),
    MISSING_PORT(Check.ANNOUNCEMENTS, "Port without endpoints"),
    SINGLE_NODE(Check.ANNOUNCEMENTS, "Only one eligible node"),
    NO_IP_FAMILY(Check.ANNOUNCEMENTS, "IP family not announced"),
    NO_LOCAL_ENDPOINT(Check.ANNOUNCEMENTS, "No endpoint on an eligible node"),
    SHARED_IP_ELSEWHERE(Check.ANNOUNCEMENTS, "Shared IP on a node without endpoints"),
    NO_ELIGIBLE_NODE(Check.ANNOUNCEMENTS, "No eligible node"),
    NOT_ANNOUNCED(Check.ANNOUNCEMENTS, "Speaker does not announce"),

    GOSSIP_BLOCKED(Check.GOSSIP, "Gossip blocked"),
    GOSSIP_FLAPPING(Check.GOSSIP, "Gossip member keeps rejoining"),
    GOSSIP_PEER_SILENT(Check.GOSSIP, "Gossip peer unreachable"),
    GOSSIP_UDP_BLOCKED(Check.GOSSIP, "Gossip over UDP blocked"),
    GOSSIP_TCP_BLOCKED(Check.GOSSIP, "Gossip over TCP blocked"),
    GOSSIP_WRONG_KEY(Check.GOSSIP, "Gossip keys differ"),
    GOSSIP_NOT_ENCRYPTED(Check.GOSSIP, "Unencrypted gossip"),
    GOSSIP_NO_KEY(Check.GOSSIP, "Gossip key missing"),
    GOSSIP_NAME_CONFLICT(Check.GOSSIP, "Duplicate node name"),
    GOSSIP_BIND_FAILED(Check.GOSSIP, "Cannot open the gossip port"),
    GOSSIP_EXCHANGE_REFUSED(Check.GOSSIP, "Incompatible gossip peer"),
    GOSSIP_STRANGERS(Check.GOSSIP, "Unknown gossip members"),
    GOSSIP_BAD_CONFIG(Check.GOSSIP, "Invalid gossip configuration"),
    GOSSIP_ADDRESS_GONE(Check.GOSSIP, "Gossip address lost"),

    ADDRESS_CONFLICT(Check.NODE_NETWORKING, "IP conflict"),
    DUPLICATE_ANSWER(Check.NODE_NETWORKING, "Two nodes reply for an IP"),
    KERNEL_ANSWERS(Check.NODE_NETWORKING, "Kernel replies for Service IPs"),
    IPVS_WITHOUT_STRICT_ARP(Check.NODE_NETWORKING, "kube-proxy runs without strictARP"),
    REVERSE_PATH_FILTER(Check.NODE_NETWORKING, "rp_filter drops client packets"),
    REVERSE_PATH_RISK(Check.NODE_NETWORKING, "rp_filter may drop client packets"),
    FORWARDING_DISABLED(Check.NODE_NETWORKING, "IP forwarding is disabled"),
    FRAMES_BLOCKED(Check.NODE_NETWORKING, "Switch drops stand-in frames"),
    INTERFACE_DOWN(Check.NODE_NETWORKING, "Interface down"),
    INTERFACE_UNREACHABLE(Check.NODE_NETWORKING, "Interface unreachable"),
    ANNOUNCED_OUTSIDE_SUBNET(Check.NODE_NETWORKING, "IP outside the node's subnets"),
    NODE_PROBLEM(Check.NODE_NETWORKING, "Node problem"),

    SESSION_DOWN(Check.BGP, "BGP session down"),
    NO_SESSION(Check.BGP, "No BGP session"),
    NO_PEER(Check.BGP, "No BGP peer"),
    NO_ROUTE(Check.BGP, "No BGP route"),
    AGGREGATE_ROUTE(Check.BGP, "Aggregate route to nodes without endpoints"),
    BFD_DOWN(Check.BGP, "BFD down"),
    SESSION_DEGRADED(Check.BGP, "BGP session degraded"),
    ADDRESS_FAMILY_NOT_CARRIED(Check.BGP, "Address family not carried");

    private final Check check;
    private final String title;

    ProblemCode(Check check, String title) {
        this.check = check;
        this.title = title;
    }

    /** Returns the code for a kind that a speaker reports, such as {@code GossipWrongKey}. */
    public static ProblemCode ofReportedKind(String kind) {
        return Stream.of(values())
                .filter(code -> code.name().replace("_", "").equalsIgnoreCase(kind))
                .findFirst()
                .orElse(NODE_PROBLEM);
    }

    public Check check() {
        return check;
    }

    public String title() {
        return title;
    }

    /** Returns the code as users see it, such as {@code no-interface}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
