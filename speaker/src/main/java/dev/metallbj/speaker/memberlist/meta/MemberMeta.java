package dev.metallbj.speaker.memberlist.meta;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.packet.MacAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * What one of our speakers says about itself. An original speaker says nothing, which is how it is recognised.
 *
 * @param newestRules number of the newest rule set it knows, 1 to 255
 * @param rulesInUse number of the rule set it uses, 0 (classic) to {@code newestRules}
 * @param announcedAlone whether it began to announce without having met anybody, so that clients may hold its MAC for the addresses of others
 * @param interfaces those it can announce on, as many as fit
 * @param truncated whether there are more: then nothing follows from an interface that is not listed
 * @param starting whether its Node has not been Ready yet since it started
 * @param servicesFirst addresses of Nodes that Services had before; each as the digest of {@link NetworkDigest#of}
 * @param homes what it knows of the homes of addresses, and whether it counts as one
 * @param absence whether it is about to be absent, and for whom it stands in
 * @param takeovers what it reports about the IPs that it has taken over
 */
public record MemberMeta(
        int newestRules,
        int rulesInUse,
        boolean announcedAlone,
        List<Interface> interfaces,
        boolean truncated,
        boolean starting,
        Set<Integer> servicesFirst,
        Homes homes,
        Absence absence,
        Takeovers takeovers) {
    /**
     * What a speaker of rule set 4 reports about the IPs that it has taken over (behaviour 5.9 and 7.3).
     *
     * @param holdsIps whether it announces IPs that it took over from a failed node, and whose home it is not yet
     * @param contestRevision the newest resourceVersion that it had read when another speaker last claimed one of its IPs
     */
    public record Takeovers(boolean holdsIps, long contestRevision) {
        public static final Takeovers NONE = new Takeovers(false, 0);
    }

    /**
     * What a speaker knows about home nodes (behaviour 5.9). Both numbers are resourceVersions.
     *
     * @param since the seniority by which speakers of rule set 3 rank it. Newer speakers repeat the lowest value in the
     *     group, so that they rank equal to the most senior member
     * @param isOpen set only by speakers of rule set 3, after a power failure
     * @param seen the newest home decision that it has read; 0 if there is none
     */
    public record Homes(long since, boolean isOpen, long seen) {
        /** In {@link #since}: it has just started, and nobody has told it how it was missed. */
        public static final long UNDECIDED = -1;

        /** It has always been there, and has seen none. */
        public static final Homes NOTHING = new Homes(0, false, 0);
    }

    /**
     * About speakers that are gone while their nodes live (behaviour 6.9).
     *
     * @param isReplaced whether this speaker ends now and another one follows it on the same node
     * @param standsInFor the nodes for which this one answers, by {@link #digest}, with the seconds since their speakers went; at most {@link #MOST}
     */
    public record Absence(boolean isReplaced, Map<Integer, Integer> standsInFor) {
        /** It stays, and stands in for nobody. */
        public static final Absence NOTHING = new Absence(false, Map.of());

        /** So many nodes can be named. */
        public static final int MOST = 8;

        public Absence {
            standsInFor = Map.copyOf(standsInFor);
        }

        /** How a node is named here: the CRC-32 of its name. */
        public static int digest(String node) {
            CRC32 sum = new CRC32();
            sum.update(node.getBytes(StandardCharsets.UTF_8));
            return (int) sum.getValue();
        }
    }

    /**
     * One interface.
     *
     * @param name at most 15 bytes of UTF-8, as Linux allows
     * @param reach what can be announced there; empty if it is not said
     * @param address one of its own addresses, which a stand-in probes; empty if it is not reported
     */
    public record Interface(String name, MacAddress mac, Optional<Reach> reach, Optional<IpAddress> address) {
        /** Creates one as a speaker of rule set 2 or 3 reports it. */
        public Interface(String name, MacAddress mac, Optional<Reach> reach) {
            this(name, mac, reach, Optional.empty());
        }

        /** As a speaker says it that knows rule set 1 only. */
        public Interface(String name, MacAddress mac) {
            this(name, mac, Optional.empty());
        }
    }

    /**
     * For which addresses an interface can be used.
     *
     * @param families in which it answers
     * @param networks that it is in by its own addresses
     */
    public record Reach(Set<IpFamily> families, List<NetworkDigest> networks) {
        /** @throws IllegalArgumentException if one of the networks is a single IPv6 address, which is none and cannot be written */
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

    /** @throws IllegalArgumentException if a rule number is out of range: it would mean something else to the others */
    public MemberMeta {
        if (newestRules < 1 || newestRules > 255 || rulesInUse < 0 || rulesInUse > newestRules) {
            throw new IllegalArgumentException("rule sets " + rulesInUse + " in use and " + newestRules
                    + " as the newest; want 1 to 255 for the newest, and not more than that in use");
        }
        interfaces = List.copyOf(interfaces);
        servicesFirst = Set.copyOf(servicesFirst);
    }

    /** As a speaker says it that knows no rule set above 2. */
    public MemberMeta(
            int newestRules,
            int rulesInUse,
            boolean announcedAlone,
            List<Interface> interfaces,
            boolean truncated,
            boolean starting,
            Set<Integer> servicesFirst) {
        this(
                newestRules,
                rulesInUse,
                announcedAlone,
                interfaces,
                truncated,
                starting,
                servicesFirst,
                Homes.NOTHING,
                Absence.NOTHING,
                Takeovers.NONE);
    }

    /** As a speaker says it that knows rule set 1 only. */
    public MemberMeta(
            int newestRules, int rulesInUse, boolean announcedAlone, List<Interface> interfaces, boolean truncated) {
        this(newestRules, rulesInUse, announcedAlone, interfaces, truncated, false, Set.of());
    }
}
