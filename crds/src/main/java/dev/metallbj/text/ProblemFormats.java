package dev.metallbj.text;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Formats and parses the parts of a speaker's problem report that the controller interprets. They are stored in
 * ConfigurationStates, and the two components differ in version during an upgrade, so the formats must not change.
 */
public final class ProblemFormats {
    private static final String PEER_PREFIX = "BGPPeer ";
    private static final Pattern CONFLICT = Pattern.compile("another host \\(MAC (\\S+) on interface (\\S+)\\) uses");
    private static final Pattern LOCAL_ADDRESSES = Pattern.compile(
            "the kernel itself replies on .*? for (\\S+ of pool \\S+(?:, \\S+ of pool \\S+)*), because");

    private ProblemFormats() {}

    /** A host that uses a Service's IP, and the node's interface on which the speaker saw it. */
    public record ConflictingHost(String mac, String interfaceName) {}

    /** Returns the start of the message of an {@code AddressConflict} problem. */
    public static String formatConflict(ConflictingHost host) {
        return "another host (MAC " + host.mac + " on interface " + host.interfaceName + ") uses this IP";
    }

    /** Reverses {@link #formatConflict}. Returns empty for any other message. */
    public static Optional<ConflictingHost> parseConflict(String message) {
        Matcher match = CONFLICT.matcher(message);
        return match.lookingAt() ? Optional.of(new ConflictingHost(match.group(1), match.group(2))) : Optional.empty();
    }

    /**
     * Returns the IPs in the message of a {@code KernelAnswers} problem. Returns none for any other message, and for one
     * that has no room for all the IPs of its interface.
     */
    public static List<String> parseLocalAddresses(String message) {
        Matcher match = LOCAL_ADDRESSES.matcher(message);
        return match.lookingAt()
                ? Stream.of(match.group(1).split(", ", -1))
                        .map(entry -> entry.substring(0, entry.indexOf(' ')))
                        .toList()
                : List.of();
    }

    /** Returns the subject of a problem that concerns a BGPPeer. */
    public static String formatPeer(String name) {
        return PEER_PREFIX + name;
    }

    /** Reverses {@link #formatPeer}. Returns empty for any other subject. */
    public static Optional<String> parsePeer(String subject) {
        return subject.startsWith(PEER_PREFIX)
                ? Optional.of(subject.substring(PEER_PREFIX.length()))
                : Optional.empty();
    }

    /** Returns the subject of a problem that concerns all IPv4 or all IPv6 addresses of a pool. */
    public static String formatPoolFamily(String pool, boolean isIpv6) {
        return (isIpv6 ? "IPv6" : "IPv4") + " addresses of pool " + pool;
    }
}
