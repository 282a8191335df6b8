package dev.metallbj.speaker;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.SelectorText;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.speaker.memberlist.config.GossipSettings;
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

    /** What routers are told about a cordoned node. */
    enum OnCordon {
        DEPREFER,
        IGNORE
    }

    /** An IP address, or empty text for none. */
    private static final ValueType<Optional<IpAddress>> ADDRESS_OR_NONE = new ValueType<>(
            "ADDRESS",
            "an IP address",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(IpAddress.parse(text)),
            address -> address.map(IpAddress::toString).orElse(""),
            false);

    /** Checked here, because the API server would refuse it again and again while the speaker waits. */
    private static final ValueType<String> SELECTOR = new ValueType<>(
            "SELECTOR",
            "a label selector such as app=metallb,component in (speaker)",
            SpeakerFlags::selector,
            text -> text,
            false);

    static final Flag<String> NODE_NAME = Flag.of(
                    "node-name", ValueType.text("NAME"), "", "Name of the Node this program runs on; required.")
            .orElseFrom("METALLB_NODE_NAME");
    static final Flag<Optional<IpAddress>> ML_BIND_ADDRESS = Flag.of(
                    "ml-bindaddr",
                    ADDRESS_OR_NONE,
                    Optional.empty(),
                    "Address that gossip listens on; empty: no gossip, and the nodes with a ready speaker Pod are members.")
            .orElseFrom("METALLB_ML_BIND_ADDR");
    static final Flag<Integer> ML_BIND_PORT = Flag.of(
                    "ml-bindport", ValueType.integer("PORT", 1, 65535), 7946, "UDP and TCP port of gossip.")
            .orElseFrom("METALLB_ML_BIND_PORT");
    static final Flag<String> ML_LABELS = Flag.of(
                    "ml-labels",
                    SELECTOR,
                    "",
                    "Label selector of the speakers' Pods; empty: all Pods of the namespace, and without gossip every node is a member.")
            .orElseFrom("METALLB_ML_LABELS");
    static final Flag<String> ML_SECRET_KEY_PATH = Flag.of(
                    "ml-secret-key-path",
                    ValueType.text("DIR"),
                    "",
                    "Directory with the file secretkey, which encrypts gossip; empty: not encrypted.")
            .orElseFrom("METALLB_ML_SECRET_KEY_PATH");
    static final Flag<String> ML_SECRET_NAME = Flag.of(
                    "ml-secret-name",
                    ValueType.text("NAME"),
                    "",
                    "Secret to read from the API server while the directory of --ml-secret-key-path has no file secretkey; empty: the file is required.")
            .orElseFrom("METALLB_ML_SECRET_NAME");
    static final Flag<String> ML_CONFIG_FILE = Flag.of(
            "ml-config-file",
            ValueType.text("FILE"),
            GossipSettings.DEFAULT_FILE.toString(),
            "File with gossip parameters; optional.");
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
    static final Flag<OnConflict> ON_CONFLICT = Flag.of(
            "on-conflict",
            ValueType.oneOf(OnConflict.class),
            OnConflict.ANNOUNCE,
            "What to do with an address that another machine uses: announce it anyway, or refuse to announce it.");

    static final Flag<Duration> STAND_IN = Flag.of(
            "stand-in",
            ValueType.duration(),
            Duration.ofMinutes(2),
            "How long other speakers answer in the name of a node that lives while its speaker is away, so that its addresses stay there; 0: they take them over at once.");

    static final Flag<Boolean> BGP = Flag.of(
            "bgp",
            ValueType.bool(),
            true,
            "Announce to the routers that BGPPeers name; false: the BGP kinds have no effect.");
    static final Flag<OnCordon> BGP_CORDON = Flag.of(
            "bgp-cordon",
            ValueType.oneOf(OnCordon.class),
            OnCordon.DEPREFER,
            "What a cordon does to this node's BGP routes: routers are asked to use them last, or nothing.");
    static final Flag<Duration> BGP_DRAIN_TIME = Flag.of(
            "bgp-drain-time",
            ValueType.duration(),
            Duration.ofSeconds(2),
            "How long a speaker that stops lets routers move traffic away before it withdraws its routes; the Pod's grace period must be 2 s longer.");
    static final Flag<Duration> BGP_LOCAL_DELAY = Flag.of(
            "bgp-local-delay",
            ValueType.duration(),
            Duration.ZERO,
            "With externalTrafficPolicy Local, how long the route waits for kube-proxy after the first endpoint on this node is ready.");

    private static final List<Flag<?>> OWN = List.of(
            NODE_NAME,
            ML_BIND_ADDRESS,
            ML_BIND_PORT,
            ML_LABELS,
            ML_SECRET_KEY_PATH,
            ML_SECRET_NAME,
            ML_CONFIG_FILE,
            ML_WAN_CONFIG,
            IGNORE_EXCLUDE_LB,
            GARP_INTERVAL,
            ON_CONFLICT,
            STAND_IN,
            BGP,
            BGP_CORDON,
            BGP_DRAIN_TIME,
            BGP_LOCAL_DELAY);

    private SpeakerFlags() {}

    private static String selector(String text) {
        try {
            SelectorText.check(text);
            return text;
        } catch (InvalidTextException wrong) {
            throw new IllegalArgumentException(wrong);
        }
    }

    static CommandLine commandLine() {
        List<Flag<?>> flags = new ArrayList<>(CommonFlags.ALL);
        flags.addAll(OWN);
        return new CommandLine(
                "metallb-speaker",
                "Announces the addresses of Services of type LoadBalancer by ARP and NDP, each from one elected node, and to routers by BGP.",
                flags,
                CommonFlags.IGNORED);
    }
}
