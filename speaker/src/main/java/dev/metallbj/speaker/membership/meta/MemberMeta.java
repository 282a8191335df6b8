package dev.metallbj.speaker.membership.meta;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.RuleSet;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The metadata that a speaker gossips about itself. A MetalLB speaker is recognized by having none.
 *
 * @param newestRules the highest rule set that it supports, 1 to 255
 * @param rulesInUse the rule set that it uses, from 0 (classic) to {@code newestRules}
 * @param announcedAlone whether it started to announce without contact with any peer, so that clients may cache its MAC
 *     address for other nodes' IPs
 * @param interfaces the interfaces on which it can announce, as many as fit
 * @param truncated whether interfaces were omitted, in which case a missing interface means nothing
 * @param starting whether its Node has not been Ready since it started
 * @param servicesFirst the Node addresses that a Service had first, as digests from {@link NetworkDigest#of}
 * @param isReplaced whether it is exiting and another speaker will follow on its node (behaviour 6.9)
 * @param takeovers what other speakers need to take over its IPs
 * @param gateways the addresses in pools that belong to routers
 */
public record MemberMeta(
        int newestRules,
        int rulesInUse,
        boolean announcedAlone,
        List<Interface> interfaces,
        boolean truncated,
        boolean starting,
        Set<Integer> servicesFirst,
        boolean isReplaced,
        Takeovers takeovers,
        GatewayDigests gateways) {
    /**
     * What a speaker reports so that other speakers can take over its IPs.
     *
     * @param isLeaving whether it is exiting, and stays a member only to learn when its IPs have been taken over
     * @param failoverMillis how long it may be silent before it is declared dead; 0 for the default
     * @param isBusyStarting whether it has not finished its startup work, and may respond slowly
     * @param isBooting whether its node has just booted. That ranks like {@link MemberMeta#starting}
     */
    public record Takeovers(boolean isLeaving, long failoverMillis, boolean isBusyStarting, boolean isBooting) {
        public static final Takeovers NONE = new Takeovers(false, 0, false, false);
    }

    /**
     * The gateway addresses that a speaker knows first-hand, as digests from {@link NetworkDigest#of}.
     *
     * @param nextHops the next hops of its node's routes
     * @param claimed the addresses that need a probe: the next hops that are not default gateways, and the IPv6
     *     addresses that a router has advertised as its own
     */
    public record GatewayDigests(Set<Integer> nextHops, Set<Integer> claimed) {
        public static final GatewayDigests NONE = new GatewayDigests(Set.of(), Set.of());

        public GatewayDigests {
            nextHops = Set.copyOf(nextHops);
            claimed = Set.copyOf(claimed);
        }
    }

    /**
     * One interface.
     *
     * @param name at most 15 bytes of UTF-8, as in Linux
     * @param reach which IPs it can announce; empty if that is not reported
     * @param address one of its own addresses, which other speakers probe; empty if it is not reported
     * @param hasFailed whether it has carrier, but no host replies on it any more (behaviour 7.6)
     */
    public record Interface(
            String name, MacAddress mac, Optional<Reach> reach, Optional<IpAddress> address, boolean hasFailed) {
        /** Creates an interface of which only the name and MAC address are known. */
        public Interface(String name, MacAddress mac) {
            this(name, mac, Optional.empty(), Optional.empty(), false);
        }
    }

    /**
     * The IPs that an interface can announce.
     *
     * @param families the IP families for which it replies
     * @param networks the subnets of its own addresses
     */
    public record Reach(Set<IpFamily> families, List<NetworkDigest> networks) {
        /** @throws IllegalArgumentException if a network is a single IPv6 address, which cannot be encoded */
        public Reach {
            for (NetworkDigest network : networks) {
                if (network.prefixLength() == 128) {
                    throw new IllegalArgumentException(
                            "a prefix length of 128 is that of an address, not of a network");
                }
            }
            families = Set.copyOf(families);
            networks = List.copyOf(networks);
        }
    }

    /**
     * @throws IllegalArgumentException if a rule set number is out of range, because other speakers would misread it
     */
    public MemberMeta {
        if (newestRules < 1 || newestRules > 255 || rulesInUse < 0 || rulesInUse > newestRules) {
            throw new IllegalArgumentException("rule sets " + rulesInUse + " in use and " + newestRules
                    + " as the newest; want 1 to 255 for the newest, and not more than that in use");
        }
        interfaces = List.copyOf(interfaces);
        servicesFirst = Set.copyOf(servicesFirst);
    }

    /** Returns whether the node ranks as starting under these rules. */
    public boolean isStartingUnder(RuleSet rules) {
        return starting || takeovers.isBooting && !rules.isClassic();
    }

    /** Returns whether the speaker reports any failed interface. */
    public boolean hasFailedInterface() {
        return interfaces.stream().anyMatch(Interface::hasFailed);
    }

    /** Creates metadata without the optional fields. */
    public MemberMeta(
            int newestRules, int rulesInUse, boolean announcedAlone, List<Interface> interfaces, boolean truncated) {
        this(
                newestRules,
                rulesInUse,
                announcedAlone,
                interfaces,
                truncated,
                false,
                Set.of(),
                false,
                Takeovers.NONE,
                GatewayDigests.NONE);
    }
}
