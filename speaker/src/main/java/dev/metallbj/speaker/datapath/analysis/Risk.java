package dev.metallbj.speaker.datapath.analysis;

/** The kinds of data path problem. */
public enum Risk {
    /** This node's kernel replies to ARP or NDP for an IP of a pool, so two nodes may reply. */
    KERNEL_ANSWERS("kernel_answers", "KernelAnswers", true),

    /** The kernel replies because kube-proxy runs in IPVS mode without strictARP. */
    IPVS_WITHOUT_STRICT_ARP("ipvs_without_strict_arp", "IpvsWithoutStrictArp", true),

    /** Packets from other subnets are dropped, because the return route uses another interface. */
    REVERSE_PATH_FILTER("reverse_path_filter", "ReversePathFilter", true),

    /** {@code rp_filter} may drop a pool's packets on an interface without an address, or outside the pool's subnet. */
    REVERSE_PATH_RISK("reverse_path_risk", "ReversePathRisk", false),
    /** The kernel does not forward a pool's packets from an interface to the Pods. */
    FORWARDING_DISABLED("forwarding_disabled", "ForwardingDisabled", false),
    /** A pool is advertised only on interfaces without an IPv4 address. */
    NO_ADDRESS("no_address", "PoolOnNoAddress", false),

    /** A pool is advertised only on interfaces outside its subnet. */
    OTHER_NETWORK("other_network", "PoolOfOtherNetwork", false),
    /** This node announces an IP of a subnet that other nodes are in, but this node is not. */
    OUTSIDE_SUBNET("outside_subnet", "AnnouncedOutsideSubnet", true);

    private final String label;
    private final String kind;
    private final boolean warning;

    Risk(String label, String kind, boolean warning) {
        this.label = label;
        this.kind = kind;
        this.warning = warning;
    }

    /** Returns the value of the metric's {@code kind} label. */
    public String label() {
        return label;
    }

    /** Returns the condition type in the speaker's ConfigurationState. */
    public String kind() {
        return kind;
    }

    /** Returns whether the risk breaks traffic. Otherwise it is a hint about a setup that may be intended. */
    public boolean isWarning() {
        return warning;
    }
}
