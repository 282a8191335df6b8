package dev.metallbj.speaker;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.SelectorText;
import dev.metallbj.election.ReadinessTracker;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.speaker.datapath.ProcReader;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.config.GossipSettings;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The speaker's command line. */
final class SpeakerFlags {
    /** What to do about an address that another host uses (behaviour 7.4). */
    enum OnConflict {
        ANNOUNCE,
        REFUSE
    }

    /** What is advertised to routers for a cordoned node. */
    enum OnCordon {
        DEPREFER,
        IGNORE
    }

    /** An IP address, or the empty string for none. */
    private static final ValueType<Optional<IpAddress>> ADDRESS_OR_NONE = new ValueType<>(
            "ADDRESS",
            "an IP address",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(IpAddress.parse(text)),
            address -> address.map(IpAddress::toString).orElse(""),
            false);

    /** Validated here, because the API server would keep rejecting an invalid selector while the speaker waits. */
    private static final ValueType<String> SELECTOR = new ValueType<>(
            "SELECTOR",
            "a label selector such as app=metallb,component in (speaker)",
            SpeakerFlags::selector,
            text -> text,
            false);

    static final Flag<String> NODE_NAME = Flag.of(
                    "node-name", ValueType.text("NAME"), "", "Name of the Node that this speaker runs on. Required.")
            .orElseFrom("METALLB_NODE_NAME");
    static final Flag<Optional<String>> HOST = Flag.of(
                    "host",
                    new ValueType<Optional<String>>(
                            "HOST", "an IP address or a host name", Optional::of, host -> host.orElse(""), false),
                    Optional.empty(),
                    "Address on which metrics are served over plain HTTP, in addition to loopback. Defaults to the"
                            + " node's IPs; 0.0.0.0 means all addresses. HTTPS is served on all addresses.")
            .orElseFrom("METALLB_HOST");
    static final Flag<Optional<IpAddress>> ML_BIND_ADDRESS = Flag.of(
                    "ml-bindaddr",
                    ADDRESS_OR_NONE,
                    Optional.empty(),
                    "IP address that gossip listens on, or 0.0.0.0 or :: for all addresses. If empty, gossip is"
                            + " disabled and nodes with a ready speaker Pod count as members.")
            .orElseFrom("METALLB_ML_BIND_ADDR");

    /** Parsed only when it is needed, because MetalLB accepts any text in this variable. */
    static final Flag<String> ML_ADVERTISE_ADDRESS = Flag.of(
                    "ml-advertiseaddr",
                    ValueType.text("ADDRESS"),
                    "",
                    "IP address at which other speakers reach this one. Used only if --ml-bindaddr is 0.0.0.0 or ::.")
            .orElseFrom("METALLB_HOST");

    static final Flag<Integer> ML_BIND_PORT = Flag.of(
                    "ml-bindport", ValueType.integer("PORT", 1, 65535), 7946, "UDP and TCP port for gossip.")
            .orElseFrom("METALLB_ML_BIND_PORT");
    static final Flag<String> ML_LABELS = Flag.of(
                    "ml-labels",
                    SELECTOR,
                    "",
                    "Label selector for the speaker Pods. If empty, all Pods in the namespace match; if"
                            + " gossip is also disabled, every node counts as a member.")
            .orElseFrom("METALLB_ML_LABELS");
    static final Flag<String> ML_SECRET_KEY_PATH = Flag.of(
                    "ml-secret-key-path",
                    ValueType.text("DIR"),
                    "",
                    "Directory that contains the gossip key in a file named secretkey. If empty, gossip"
                            + " is not encrypted.")
            .orElseFrom("METALLB_ML_SECRET_KEY_PATH");
    static final Flag<String> ML_SECRET_NAME = Flag.of(
                    "ml-secret-name",
                    ValueType.text("NAME"),
                    "",
                    "Name of the Secret to read from the API server if the --ml-secret-key-path directory"
                            + " has no secretkey file yet. If empty, the file is required.")
            .orElseFrom("METALLB_ML_SECRET_NAME");
    static final Flag<String> ML_CONFIG_FILE = Flag.of(
            "ml-config-file",
            ValueType.text("FILE"),
            GossipSettings.DEFAULT_FILE.toString(),
            "Optional JSON file with gossip parameters.");
    static final Flag<Boolean> ML_WAN_CONFIG =
            Flag.of("ml-wan-config", ValueType.bool(), false, "Use slower gossip timing, for wide area networks.");
    static final Flag<Boolean> IGNORE_EXCLUDE_LB = Flag.of(
            "ignore-exclude-lb",
            ValueType.bool(),
            false,
            "Also announce from nodes with the label node.kubernetes.io/exclude-from-external-load-balancers.");
    static final Flag<Duration> GARP_INTERVAL = Flag.of(
            "garp-interval",
            ValueType.duration(),
            Duration.ZERO,
            "Interval for repeating gratuitous ARP for every announced address; 0 disables it.");
    static final Flag<Integer> GRATUITOUS_ARP_INTERVAL = Flag.of(
            "gratuitous-arp-interval",
            ValueType.integer("SECONDS", 0, Integer.MAX_VALUE),
            0,
            "MetalLB's form of --garp-interval, in seconds. It applies if --garp-interval is 0.");
    static final Flag<Boolean> LAYER2_PROBES = Flag.of(
            "layer2-probes",
            ValueType.bool(),
            true,
            "Probe the network with ARP and NDP. If false, the speaker sends only the ARP and NDP frames that"
                    + " MetalLB sends.");
    static final Flag<OnConflict> ON_CONFLICT = Flag.of(
            "on-conflict",
            ValueType.oneOf(OnConflict.class),
            OnConflict.ANNOUNCE,
            "What to do when another host already uses a Service's IP: announce the IP anyway, or refuse"
                    + " to announce it.");

    static final Flag<Optional<Duration>> FAILOVER_TIME = Flag.of(
            "failover-time",
            ValueType.duration(FailoverTime.MIN, FailoverTime.MAX).optional(),
            Optional.empty(),
            "How long this node may be silent before other nodes take over its IPs, from 100ms to 10s. The default is"
                    + " 3s on a virtual machine or if gossip uses Wi-Fi, and 300ms otherwise.");

    static final Flag<Duration> STAND_IN = Flag.of(
            "stand-in",
            ValueType.duration(),
            Duration.ofMinutes(2),
            "How long other speakers stand in for a live node whose speaker is down, replying with that"
                    + " node's MAC address so that its IPs do not move. With 0, they take over the IPs immediately.");

    static final Flag<Duration> BOOT_DELAY = Flag.of(
                    "boot-delay",
                    ValueType.duration(Duration.ZERO, Duration.ofHours(1)),
                    ReadinessTracker.DEFAULT_BOOT_DELAY,
                    "How long other nodes are preferred after this one has booted and become Ready, so that its network"
                            + " plugin can start. At most 1h; 0 disables it.")
            .orElseFrom("METALLB_BOOT_DELAY");

    static final Flag<Boolean> BGP = Flag.of(
            "bgp",
            ValueType.bool(),
            true,
            "Announce IPs to the routers defined by BGPPeers. If false, BGP resources have no effect.");
    static final Flag<OnCordon> BGP_CORDON = Flag.of(
            "bgp-cordon",
            ValueType.oneOf(OnCordon.class),
            OnCordon.DEPREFER,
            "How cordoning this node affects its BGP routes: deprefer asks routers to prefer other nodes,"
                    + " and ignore leaves the routes unchanged.");
    static final Flag<Duration> BGP_DRAIN_TIME = Flag.of(
            "bgp-drain-time",
            ValueType.duration(),
            Duration.ofSeconds(2),
            "How long a terminating speaker waits for routers to move traffic away before it withdraws"
                    + " its routes. The Pod's termination grace period must be 3 s longer.");
    static final Flag<Duration> BGP_LOCAL_DELAY = Flag.of(
            "bgp-local-delay",
            ValueType.duration(),
            Duration.ZERO,
            "For Services with externalTrafficPolicy Local, how long to delay the route after the first"
                    + " endpoint on this node becomes ready, so that kube-proxy can catch up.");

    private static final List<Flag<?>> OWN = List.of(
            NODE_NAME,
            HOST,
            ML_BIND_ADDRESS,
            ML_ADVERTISE_ADDRESS,
            ML_BIND_PORT,
            ML_LABELS,
            ML_SECRET_KEY_PATH,
            ML_SECRET_NAME,
            ML_CONFIG_FILE,
            ML_WAN_CONFIG,
            IGNORE_EXCLUDE_LB,
            GARP_INTERVAL,
            GRATUITOUS_ARP_INTERVAL,
            LAYER2_PROBES,
            ON_CONFLICT,
            FAILOVER_TIME,
            STAND_IN,
            BOOT_DELAY,
            BGP,
            BGP_CORDON,
            BGP_DRAIN_TIME,
            BGP_LOCAL_DELAY);

    private SpeakerFlags() {}

    /** Returns the interval for repeating gratuitous ARP from either of its flags, or zero if it is disabled. */
    static Duration garpInterval(Arguments flags) {
        Duration interval = flags.get(GARP_INTERVAL);
        return interval.isZero() ? Duration.ofSeconds(flags.get(GRATUITOUS_ARP_INTERVAL)) : interval;
    }

    /** Returns {@code --boot-delay} if the machine has just booted, otherwise zero. */
    static Duration bootDelay(Arguments flags) {
        return new ProcReader(ProcReader.PROC)
                        .uptime()
                        .filter(ReadinessTracker::hasJustBooted)
                        .isPresent()
                ? flags.get(BOOT_DELAY)
                : Duration.ZERO;
    }

    /**
     * Returns the address at which other speakers reach this one, or empty if gossip is disabled.
     *
     * @throws UsageException if gossip listens on a wildcard and there is no address to advertise
     */
    static Optional<IpAddress> gossipAddress(Arguments flags) throws UsageException {
        Optional<IpAddress> bound = flags.get(ML_BIND_ADDRESS);
        if (bound.isEmpty() || !isWildcard(bound.get())) {
            return bound;
        }
        String text = flags.get(ML_ADVERTISE_ADDRESS);
        Optional<IpAddress> advertised = IpAddress.tryParse(text).filter(address -> !isWildcard(address));
        if (advertised.isEmpty()) {
            throw new UsageException(
                    "--ml-bindaddr is " + bound.get() + ", so --ml-advertiseaddr must be this node's IP,"
                            + " but it is \"" + text + "\"; set METALLB_HOST from the Pod's status.hostIP");
        }
        return advertised;
    }

    /** Returns the flag from which {@link #gossipAddress} takes its result. */
    static Flag<?> gossipAddressFlag(Arguments flags) {
        return flags.get(ML_BIND_ADDRESS).filter(SpeakerFlags::isWildcard).isPresent()
                ? ML_ADVERTISE_ADDRESS
                : ML_BIND_ADDRESS;
    }

    private static boolean isWildcard(IpAddress address) {
        return InetAddress.ofLiteral(address.toString()).isAnyLocalAddress();
    }

    private static String selector(String text) {
        try {
            SelectorText.check(text);
            return text;
        } catch (InvalidTextException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static CommandLine commandLine() {
        List<Flag<?>> flags = new ArrayList<>(CommonFlags.ALL);
        flags.addAll(OWN);
        return new CommandLine(
                "metallb-speaker",
                "Announces the IPs of Services of type LoadBalancer: with ARP and NDP from one elected"
                        + " node per IP, and to routers with BGP.",
                flags,
                CommonFlags.IGNORED);
    }
}
