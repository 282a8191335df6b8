package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationError.AddressLocation;
import dev.metallbj.controller.allocator.AllocationError.PoolObstacle;
import dev.metallbj.controller.allocator.AllocationError.PoolReason;
import dev.metallbj.text.NonAsciiCharacter;
import dev.metallbj.text.Truncation;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Formats allocation failures. Each message starts with MetalLB's wording, which users search for, and continues with
 * the cause and a suggested fix.
 */
public final class FailureMessages {
    // An Event has room for 1,024 characters. A name can take 253, and more text surrounds the list.
    private static final int MAX_LIST_LENGTH = 600;

    private static final int MAX_LISTED_POOLS = 5;

    private static final Pattern FULL_POOL = Pattern.compile("no IP left in the pool \"([^\"]+)\"(?! for this)");

    private static final Pattern RELEASE = Pattern.compile("Assigned IP [^;]+; the service releases ");

    private FailureMessages() {}

    /** Returns whether a message reports that the Service is about to release an IP, because its request is not met. */
    public static boolean announcesRelease(String message) {
        return RELEASE.matcher(message).lookingAt();
    }

    /** Returns the first pool that a message reports as full. A pool that lacks the Service's family is not full. */
    public static Optional<String> findFullPool(String message) {
        return FULL_POOL.matcher(message).results().map(match -> match.group(1)).findFirst();
    }

    static String formatServices(List<ServiceKey> services) {
        List<String> first = new ArrayList<>();
        int length = -1;
        for (ServiceKey service : services) {
            String name = service.toString();
            if (length + name.length() > MAX_LIST_LENGTH / 2) {
                break;
            }
            first.add(name);
            length += name.length() + 1;
        }
        return Truncation.list(first, services.size(), ",");
    }

    static String family(Families families) {
        return switch (families) {
            case IPV4 -> "ipv4";
            case IPV6 -> "ipv6";
            case DUAL, DUAL_BUT_SINGLE_STACK, PREFER_DUAL_IPV4_FIRST, PREFER_DUAL_IPV6_FIRST -> "dual";
        };
    }

    static String notInAnyPool(List<AddressLocation> places) {
        List<IpAddress> addresses = new ArrayList<>();
        List<String> where = new ArrayList<>();
        boolean allInPools = true;
        for (AddressLocation place : places) {
            addresses.add(place.address());
            where.add(describeLocation(place));
            allInPools &= place.pool().isPresent() && !place.avoided();
        }
        String text = Truncation.quoteAll(addresses) + " is not allowed in config: " + String.join(", ", where);
        return allInPools
                ? SuggestedFix.REQUEST_FROM_ONE_POOL.appendTo(
                        text + "; all addresses of a service must be from one pool")
                : text;
    }

    private static String describeLocation(AddressLocation place) {
        return place.pool()
                .map(pool -> place.address() + " is in the pool \"" + pool + "\""
                        + (place.avoided() ? ", which excludes it because avoidBuggyIPs is set" : ""))
                .orElse(place.address() + " is not in any pool");
    }

    /** Explains why a pool's {@code serviceAllocation} excludes a Service of this namespace. */
    static String describeExclusion(PoolObstacle obstacle, String namespace) {
        return obstacle == PoolObstacle.NOT_FOR_NAMESPACE
                ? "its serviceAllocation does not allow the namespace \"" + namespace + "\""
                : "none of the serviceSelectors in its serviceAllocation match the service's labels";
    }

    /** Describes what prevents two Services from sharing an IP. */
    static String describeSharingConflict(AllocationError.AddressInUse conflict) {
        // Any user who knows a key can use the IP, and this Service's users may not be allowed to read other
        // namespaces.
        boolean mayShowKey = conflict.theirs().hasSameKey(conflict.own())
                || conflict.users().stream()
                        .allMatch(user ->
                                user.namespace().equals(conflict.service().namespace()));
        return describeKeys(conflict.address(), conflict.theirs(), conflict.own(), mayShowKey)
                + conflict.commonPort()
                        .map(port -> "; port " + port + " is also in use")
                        .orElse("");
    }

    private static String describeKeys(IpAddress address, SharingKey theirs, SharingKey own, boolean mayShowKey) {
        if (theirs.key().isEmpty()) {
            return address
                    + " is not shared: the service that uses it has no metallb.io/allow-shared-ip annotation"
                    + (own.key().isEmpty() ? ", and neither does this service" : "");
        }
        String shared = address + " is shared with "
                + (mayShowKey
                        ? "the sharing key " + Truncation.quote(theirs.key())
                        : "a sharing key of another namespace");
        if (own.key().isEmpty()) {
            return shared + ", but this service has no metallb.io/allow-shared-ip annotation";
        }
        if (!own.key().equals(theirs.key())) {
            return shared
                    + ", but this service has the key "
                    + Truncation.quote(own.key())
                    + (normalize(own.key()).equals(normalize(theirs.key()))
                            ? ", which looks the same but contains different characters"
                            : "");
        }
        String difference = shared + " by services with " + describePolicy(theirs) + ", but this service has "
                + describePolicy(own);
        if (own.allowsMixedBackends()) {
            return difference + ", and not all of them allow mixed backends";
        }
        return theirs.allowsMixedBackends() ? difference + " and does not allow mixed backends" : difference;
    }

    private static String normalize(String key) {
        return NonAsciiCharacter.replaceAll(Whitespace.trim(key));
    }

    private static String describePolicy(SharingKey key) {
        if (!key.isLocal()) {
            return "externalTrafficPolicy Cluster";
        }
        return key.backend().isEmpty()
                ? "externalTrafficPolicy Local and no selector"
                : "externalTrafficPolicy Local and the selector " + Truncation.quote(key.backend());
    }

    static String describeMorePorts(int more) {
        return switch (more) {
            case 0 -> "";
            case 1 -> "; 1 more port of this service is also in use";
            default -> "; " + more + " more ports of this service are also in use";
        };
    }

    /** Points out a character that is invalid in a name, because the name can appear correct without this hint. */
    static String describeNonAscii(String name) {
        return NonAsciiCharacter.findFirst(name)
                .map(found -> ", which has " + found)
                .orElse("");
    }

    static String listPools(List<String> pools) {
        List<String> first =
                pools.stream().limit(MAX_LISTED_POOLS).map(Truncation::quote).toList();
        return (pools.size() == 1 ? "the only pool is " : "the pools are ")
                + Truncation.list(first, pools.size(), ", ");
    }

    static String exhausted(AllocationError.Exhausted error) {
        List<PoolReason> pools = error.pools();
        if (pools.isEmpty()) {
            return "no available IPs: there is no IPAddressPool";
        }
        StringBuilder text = new StringBuilder("no available IPs");
        for (int i = 0; i < pools.size(); i++) {
            String reason = describeReason(error.service(), pools.get(i));
            if (i > 0 && text.length() + reason.length() > MAX_LIST_LENGTH) {
                text.append("; and ").append(pools.size() - i).append(" more pools");
                break;
            }
            text.append(i == 0 ? ": " : "; ").append(reason);
        }
        return help(pools, error.isRequested()).appendTo(text.toString());
    }

    private static String describeReason(ServiceKey service, PoolReason reason) {
        String pool = "\"" + reason.pool() + "\"";
        return switch (reason.obstacle()) {
            case FULL ->
                "no IP left in the pool " + pool
                        + reason.lacking()
                                .map(family -> ", where no " + family + " address is free")
                                .orElse("")
                        + reason.conflict()
                                .map(conflict -> " (" + describeConflict(conflict) + ")")
                                .orElse("");
            case NO_SUCH_FAMILY ->
                "no IP left in the pool " + pool
                        + " for this service, because the pool has no "
                        + reason.lacking().map(family -> family + " addresses").orElse("addresses of its family");
            case NOT_FOR_NAMESPACE ->
                "the pool " + pool + " does not allow the namespace \"" + service.namespace() + "\"";
            case NOT_SELECTED -> "the serviceSelectors of the pool " + pool + " do not match the service";
            case CONTRADICTION ->
                "the pool " + pool
                        + " was not tried, because the service has ipFamilyPolicy SingleStack and two cluster IPs";
            case ONLY_ON_REQUEST -> "the pool " + pool + " has autoAssign false";
            case ONLY_ON_REQUEST_AND_FULL -> "the pool " + pool + " has autoAssign false, and no IP for this service";
        };
    }

    private static String describeConflict(AllocationError conflict) {
        return conflict instanceof AllocationError.AddressInUse other
                ? describeSharingConflict(other)
                : conflict.cause();
    }

    private static SuggestedFix help(List<PoolReason> pools, boolean isRequested) {
        List<AllocationError> conflicts =
                pools.stream().flatMap(reason -> reason.conflict().stream()).toList();
        if (conflicts.stream()
                .anyMatch(one -> one instanceof AllocationError.AddressInUse use && use.isBackendConflict())) {
            return SuggestedFix.MATCH_BACKENDS;
        }
        if (conflicts.stream()
                .anyMatch(one -> one instanceof AllocationError.Skipped skipped && skipped.isNodeAddress())) {
            return SuggestedFix.REQUEST_NODE_ADDRESS;
        }
        if (any(pools, PoolObstacle.FULL)) {
            return SuggestedFix.ADD_ADDRESSES;
        }
        if (any(pools, PoolObstacle.NO_SUCH_FAMILY)) {
            return SuggestedFix.ADD_FAMILY;
        }
        if (any(pools, PoolObstacle.ONLY_ON_REQUEST)) {
            return SuggestedFix.REQUEST_POOL;
        }
        if (any(pools, PoolObstacle.CONTRADICTION)) {
            return SuggestedFix.SET_FAMILY_POLICY;
        }
        return isRequested ? SuggestedFix.REQUEST_OTHER_POOL : SuggestedFix.ADD_POOL;
    }

    private static boolean any(List<PoolReason> pools, PoolObstacle obstacle) {
        return pools.stream().anyMatch(reason -> reason.obstacle() == obstacle);
    }
}
