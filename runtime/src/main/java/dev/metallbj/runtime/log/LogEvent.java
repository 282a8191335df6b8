package dev.metallbj.runtime.log;

/**
 * The values of the log key {@code event}, which docs/reference/events.md describes. Users search for them, so a released
 * value never changes.
 */
public enum LogEvent {
    ADDRESS_CLAIMED("addressClaimed"),
    ADDRESS_CONFLICT("addressConflict"),
    ADDRESS_CONFLICT_OVER("addressConflictOver"),
    ADDRESS_FAMILY_NOT_CARRIED("addressFamilyNotCarried"),
    ADMISSION_REFUSED("admissionRefused"),
    ALLOCATION_FAILED("allocationFailed"),
    ANNOUNCE_FAILED("announceFailed"),
    ANOTHER_CONTROLLER("anotherController"),
    AOT_CACHE_IGNORED("aotCacheIgnored"),
    API_CERTIFICATES_INVALID("apiCertificatesInvalid"),
    API_CERTIFICATES_RELOADED("apiCertificatesReloaded"),
    CACHES_CURRENT("cachesCurrent"),
    CACHES_STALE("cachesStale"),
    CA_BUNDLE_WRITTEN("caBundleWritten"),
    CONFIGURATION("configuration"),
    CONFIG_LOADED("configLoaded"),
    CONFIG_STALE("configStale"),
    CONFIG_WARNING("configWarning"),
    DATA_PATH_RISK("dataPathRisk"),
    DATA_PATH_RISK_GONE("dataPathRiskGone"),
    DUPLICATE_ANSWER("duplicateAnswer"),
    ELECTION_RULES("electionRules"),
    FAILOVER("failover"),
    FAILOVER_TIME_RAISED("failoverTimeRaised"),
    FALSE_FAILOVER("falseFailover"),
    GOSSIP_ADDRESS_BACK("gossipAddressBack"),
    GOSSIP_ADDRESS_CHANGED("gossipAddressChanged"),
    GOSSIP_ADDRESS_GONE("gossipAddressGone"),
    GOSSIP_BAD_CONFIG("GossipBadConfig"),
    GRATUITOUS_BURST("gratuitousBurst"),
    HOME_CHANGED("homeChanged"),
    INTERFACE_REACHABLE("interfaceReachable"),
    INTERFACE_UNREACHABLE("interfaceUnreachable"),
    IP_ALLOCATED("ipAllocated"),
    JVM("jvm"),
    LARGE_OBJECTS("largeObjects"),
    LEADER_ACQUIRED("leaderAcquired"),
    LEADER_CHANGED("leaderChanged"),
    LEADER_LOST("leaderLost"),
    MAIN_LINK_FAILED("mainLinkFailed"),
    MAIN_LINK_RECOVERED("mainLinkRecovered"),
    MEMBERLIST_SECRET_CREATED("memberlistSecretCreated"),
    MEMBERLIST_SECRET_INVALID("memberlistSecretInvalid"),
    MEMBERS("members"),
    MISSING_METADATA("missingMetadata"),
    NOT_ALLOWED("notAllowed"),
    NO_IMAGE_FOR_PROCESSOR("noImageForProcessor"),
    NO_STATUS_PAGE("noStatusPage"),
    ORIGINAL_SPEAKERS("originalSpeakers"),
    OWNERSHIP("ownership"),
    PEER_ADDED("peerAdded"),
    PEER_NOTIFICATION("peerNotification"),
    PEER_REMOVED("peerRemoved"),
    PENDING("pending"),
    POOL_CHOSEN("poolChosen"),
    SERVICES_MISSED("servicesMissed"),
    SERVICE_ANNOUNCED("serviceAnnounced"),
    SERVICE_UPDATED("serviceUpdated"),
    SERVICE_WITHDRAWN("serviceWithdrawn"),
    SESSION_DEGRADED("sessionDegraded"),
    SESSION_DOWN("sessionDown"),
    SESSION_EXISTS("sessionExists"),
    SESSION_REFUSED("sessionRefused"),
    SESSION_STATE("sessionState"),
    SESSION_UP("sessionUp"),
    SPLIT_BRAIN_AVOIDED("splitBrainAvoided"),
    STANDBY("standby"),
    STAND_IN("standIn"),
    STAND_IN_OVER("standInOver"),
    STARTED("started"),
    STORE_WENT_BACK("storeWentBack"),
    UPDATED_ADVERTISEMENTS("updatedAdvertisements"),
    VALUES_OBJECT_PRUNED("valuesObjectPruned"),
    WAITING("waiting"),
    WAITING_FOR_SECRET("waitingForSecret"),
    WEBHOOK_SECRET_WRITTEN("webhookSecretWritten"),
    WRITE_FAILED("writeFailed");

    private final String text;

    LogEvent(String text) {
        this.text = text;
    }

    /** Returns the value in the log. */
    @Override
    public String toString() {
        return text;
    }
}
