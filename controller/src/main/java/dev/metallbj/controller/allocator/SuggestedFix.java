package dev.metallbj.controller.allocator;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fix for a failed allocation. It is stored as a sentence in the message of the Service's condition, from which the
 * diagnosis reads it back.
 */
public enum SuggestedFix {
    ADD_ADDRESSES("Add addresses of each needed IP family to the full pool, or release an assigned IP."),
    REQUEST_NODE_ADDRESS("If this service is meant to use the node's address, request it with the annotation"
            + " metallb.io/loadBalancerIPs. Otherwise, add addresses to the full pool, or release an assigned IP."),
    ADD_FAMILY("Add addresses of that family to the pool that lacks them."),
    REQUEST_POOL("To use a pool with autoAssign false, name it in the annotation metallb.io/address-pool."),
    SET_FAMILY_POLICY("Set ipFamilyPolicy to PreferDualStack or RequireDualStack."),
    MATCH_BACKENDS("Give all Services of the IP the same externalTrafficPolicy and, with Local, the same selector, or,"
            + " if one node has Pods of all Local ones, annotate each with metallb.io/allow-mixed-backends=true."),
    CHANGE_PORTS("Request another IP, or change the ports that are in use."),
    REQUEST_OTHER_IP("Request another IP, because Services that use the same port cannot share one."),
    REQUEST_FROM_ONE_POOL("Request both IPs from a pool that has both IP families. If there is none, first add unused"
            + " addresses of the other family to a pool."),
    ALLOW_SERVICE("Allow this service in the pool's serviceAllocation, or use another pool."
            + " The pool must then allow every namespace that has IPs from it."),
    REQUEST_OTHER_POOL(
            "Request another pool, or allow this service in the pool's serviceAllocation and add addresses for it."
                    + " The pool must then allow every namespace that has IPs from it."),
    USE_SINGLE_STACK(
            "To use only the requested IP, set ipFamilyPolicy to SingleStack. Otherwise, also request an IP of the other"
                    + " family from the same pool."),
    RESTORE_RANGE("To keep the IP, add it to a pool that this service may use."),
    RESTORE_POOL("To get the IP back, create a pool that contains it."),
    RESTORE_SHARING("To keep the IP, give all its Services the same sharing key and externalTrafficPolicy."),
    ADD_POOL("Add a pool that this service may use."),
    CREATE_POOL("Create one in the controller's namespace.");

    private final String sentence;

    SuggestedFix(String sentence) {
        this.sentence = sentence;
    }

    /** Returns the fix as a sentence. */
    public String sentence() {
        return sentence;
    }

    /** Returns the fix that a message contains. Other sentences may follow it. */
    public static Optional<SuggestedFix> in(String message) {
        return Stream.of(values())
                .filter(fix -> message.contains(". " + fix.sentence))
                .findFirst();
    }

    /** Returns the message without this fix. */
    public String removeFrom(String message) {
        return message.replace(". " + sentence, ".");
    }

    /** Appends this fix to a message that does not end with a period. */
    public String appendTo(String message) {
        return message + ". " + sentence;
    }
}
