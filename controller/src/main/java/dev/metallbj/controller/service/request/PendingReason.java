package dev.metallbj.controller.service.request;

/** Why a Service lacks something that it requests. The condition, the metric and the log share this fixed set. */
public enum PendingReason {
    /** Every pool that the Service may use is full or has no addresses of its family. */
    EXHAUSTED("Exhausted"),
    /** The Service has an IP, but lacks the second family. */
    SECOND_FAMILY_MISSING("SecondFamilyMissing"),
    /** Another Service has the requested IP, or one of the ports on it. */
    ADDRESS_IN_USE("AddressInUse"),
    /** The requested pool does not exist. */
    UNKNOWN_POOL("UnknownPool"),
    /** No pool may assign the requested IP to the Service, or the Service may use no pool. */
    NOT_ALLOWED("NotAllowed"),
    /** The request is invalid, regardless of the pools. */
    INVALID("Invalid"),
    /** There is no pool at all. */
    NO_POOLS("NoPools"),
    /** An IPAddressPool is invalid, and the valid pools cannot satisfy the request. */
    INVALID_CONFIGURATION("InvalidConfiguration"),
    /** The previous leader may still be writing the IP that the Service would get. */
    LEADER_CHANGE("LeaderChange"),
    /** The pool from which the Service would get an IP is unsettled, or other Services go first. */
    POOL_CHANGED("PoolChanged"),
    /** The Service keeps an IP for now, although it has left the Service's pool. */
    ADDRESS_REMOVED("AddressRemoved"),
    /** The Service keeps an IP for now, although the pool no longer allows its namespace. */
    NAMESPACE_EXCLUDED("NamespaceExcluded"),
    /** The Service keeps an IP for now, although the pool's {@code serviceSelectors} no longer match it. */
    SERVICE_EXCLUDED("ServiceExcluded"),
    /** The Service keeps a shared IP for now, although its sharing key or traffic policy no longer matches. */
    SHARING_CHANGED("SharingChanged"),
    /** A restored Service waits for the pool of its previous IP. */
    PREVIOUS_POOL_MISSING("PreviousPoolMissing");

    private final String condition;

    PendingReason(String condition) {
        this.condition = condition;
    }

    /** Returns the {@code reason} of the condition, in CamelCase. */
    public String condition() {
        return condition;
    }

    /** Returns the reason with a lowercase first letter, for metrics and logs. */
    public String label() {
        return Character.toLowerCase(condition.charAt(0)) + condition.substring(1);
    }
}
