package dev.metallbj.text;

/**
 * The reasons of the Kubernetes Events that the components emit, which docs/reference/events.md describes. A released
 * value never changes. Those that are not in upper camel case are MetalLB's.
 */
public enum EventReason {
    ADDITIONAL_ASSIGN_FAILED("AdditionalAssignFailed"),
    ADDRESS_CONFLICT("AddressConflict"),
    ADDRESS_FAMILY_NOT_CARRIED("AddressFamilyNotCarried"),
    ALLOCATION_FAILED("AllocationFailed"),
    ANNOTATIONS_REJECTED("AnnotationsRejected"),
    ANNOTATION_COPY_STOPPED("AnnotationCopyStopped"),
    ANNOUNCED_OUTSIDE_SUBNET("AnnouncedOutsideSubnet"),
    ANNOUNCE_FAILED("announceFailed"),
    ANOTHER_CONTROLLER("AnotherController"),
    ASSIGNMENT_DELAYED("AssignmentDelayed"),
    BFD_DOWN("BfdDown"),
    CLEAR_ASSIGNMENT("ClearAssignment"),
    CONFIGURATION_WARNING("ConfigurationWarning"),
    CONFLICTING_ADVERTISEMENTS("ConflictingAdvertisements"),
    DATA_PATH_RISK("DataPathRisk"),
    DEPRECATED_ANNOTATION("deprecatedAnnotation"),
    DUPLICATE_ANSWER("DuplicateAnswer"),
    FALSE_FAILOVER("FalseFailover"),
    FIELDS_OVERWRITTEN("FieldsOverwritten"),
    GOSSIP_ADDRESS_GONE("GossipAddressGone"),
    GOSSIP_BAD_CONFIG("GossipBadConfig"),
    GOSSIP_BIND_FAILED("GossipBindFailed"),
    GOSSIP_EXCHANGE_REFUSED("GossipExchangeRefused"),
    GOSSIP_NAME_CONFLICT("GossipNameConflict"),
    GOSSIP_NOT_ENCRYPTED("GossipNotEncrypted"),
    GOSSIP_NO_KEY("GossipNoKey"),
    GOSSIP_PEER_SILENT("GossipPeerSilent"),
    GOSSIP_STRANGERS("GossipStrangers"),
    GOSSIP_TCP_BLOCKED("GossipTcpBlocked"),
    GOSSIP_UDP_BLOCKED("GossipUdpBlocked"),
    GOSSIP_WRONG_KEY("GossipWrongKey"),
    INTERFACE_UNREACHABLE("InterfaceUnreachable"),
    IP_ALLOCATED("IPAllocated"),
    LOAD_BALANCER_FAILED("LoadBalancerFailed"),
    MEMBERLIST_SECRET_CREATED("MemberlistSecretCreated"),
    MEMBERLIST_SECRET_INVALID("MemberlistSecretInvalid"),
    NODE_ADDRESS("NodeAddress"),
    NODE_ASSIGNED("nodeAssigned"),
    NOT_ENOUGH_CLUSTER_IPS("not enough clusterips"),
    NO_CLUSTER_IPS_FAMILY("noclusterIPsIPFamily"),
    NO_IMAGE_FOR_PROCESSOR("NoImageForProcessor"),
    NO_LOAD_BALANCER_IPS_FAMILY("nolbIPsIPFamily"),
    ORIGINAL_SPEAKERS("OriginalSpeakers"),
    SESSION_DEGRADED("SessionDegraded"),
    SESSION_DOWN("SessionDown"),
    SESSION_EXISTS("SessionExists"),
    SESSION_REFUSED("SessionRefused"),
    SESSION_UP("SessionUp"),
    SPLIT_BRAIN_AVOIDED("SplitBrainAvoided"),
    STATUS_UPDATE_REJECTED("StatusUpdateRejected"),
    UNKNOWN_ANNOTATION("UnknownAnnotation"),
    UNKNOWN_HOME("UnknownHome"),
    VALUES_REFUSED("ValuesRefused");

    private final String text;

    EventReason(String text) {
        this.text = text;
    }

    /** Returns the value of the Event's {@code reason} field. */
    @Override
    public String toString() {
        return text;
    }
}
