package dev.metallbj.controller.service.request;

/** Why a Service lacks something that it requests. The condition, the metric and the log share this fixed set. */
public enum PendingReason {
    /** Every pool that is open to it is full, or has no addresses of its family. */
    EXHAUSTED("Exhausted"),
    /** It has an address, and none of the other family that it prefers to have too. */
    SECOND_FAMILY_MISSING("SecondFamilyMissing"),
    /** Another Service has the requested IP, or one of the ports on it. */
    ADDRESS_IN_USE("AddressInUse"),
    /** The requested pool does not exist. */
    UNKNOWN_POOL("UnknownPool"),
    /** No pool may give it the requested IP, or it may use no pool. */
    NOT_ALLOWED("NotAllowed"),
    /** The request is invalid, regardless of the pools. */
    INVALID("Invalid"),
    /** There is no pool at all. */
    NO_POOLS("NoPools");

    private final String condition;

    PendingReason(String condition) {
        this.condition = condition;
    }

    /** The {@code reason} of the condition, in camel case. */
    public String condition() {
        return condition;
    }

    /** The same with a small first letter, for metrics and logs. */
    public String label() {
        return Character.toLowerCase(condition.charAt(0)) + condition.substring(1);
    }
}
