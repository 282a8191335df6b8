package dev.metallbj.runtime.report;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.runtime.kubernetes.model.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The election inputs that only a speaker knows, as conditions of its ConfigurationState. The controller passes them to
 * the election code to explain placement. Immutable.
 *
 * @param ruleSet the number of the rule set in use; 0 for MetalLB's rules
 * @param ignoreExcludeLabel the value of {@code --ignore-exclude-lb}
 * @param gossipPort 0 if gossip is disabled
 * @param starting whether the Node has not been Ready since the speaker started
 * @param complete whether {@code interfaces} lists every interface that the speaker can announce on
 * @param deadPeers the nodes that gossip declared dead, with the time of the declaration
 * @param standInFor the nodes for which the speaker stands in
 * @param heartbeat a recent time, while the speaker is cut off from the group; it shows that the node is up
 * @param failoverTime how long the node may be silent before others take over; empty without gossip
 */
public record ElectionReport(
        int ruleSet,
        boolean ignoreExcludeLabel,
        int gossipPort,
        boolean starting,
        boolean complete,
        List<UsableInterface> interfaces,
        Map<String, Instant> deadPeers,
        Set<String> standInFor,
        Optional<Instant> heartbeat,
        Optional<Duration> failoverTime) {
    /** How long a heartbeat is valid. It is written about every three seconds. */
    public static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

    private static final String SETTINGS_TYPE = "electionSettings";
    private static final String DEAD_PEERS_TYPE = "deadPeers";
    private static final String HEARTBEAT_TYPE = "gossipIsolated";

    /** Keeps the message within the condition's limit of 32,768 characters, even with the longest node names. */
    private static final int MAX_DEAD_PEERS = 100;

    private static final Pattern SETTINGS = Pattern.compile(
            "ruleSet=(\\d{1,3}) ignoreExcludeLB=(\\w+) gossipPort=(\\d{1,5}) starting=(\\w+) complete=(\\w+)"
                    + "(?: standInFor=(\\S*))?(?: failoverMillis=(\\d{1,9}))?");
    private static final Pattern INTERFACE = Pattern.compile("\n(\\S+) families=(\\S*) networks=(\\S*)");
    private static final Pattern NETWORK = Pattern.compile("(IPV[46])/(\\d{1,3})/(\\p{XDigit}{1,8})");
    private static final Pattern DEAD_PEER = Pattern.compile("([^\\s,]+) since ([^\\s,]+)");

    /** An interface that the speaker can announce on, with its address families and its subnets. */
    public record UsableInterface(String name, Set<IpFamily> families, List<NetworkDigest> networks) {
        private String line() {
            return "\n" + name + " families="
                    + families.stream().sorted().map(IpFamily::name).collect(Collectors.joining(","))
                    + " networks="
                    + networks.stream()
                            .map(network -> network.family().name() + "/" + network.prefixLength() + "/"
                                    + Integer.toHexString(network.digest()))
                            .collect(Collectors.joining(","));
        }
    }

    /** Returns the report of a speaker that runs without gossip. */
    public static ElectionReport withoutGossip(boolean ignoreExcludeLabel) {
        return new ElectionReport(
                0,
                ignoreExcludeLabel,
                0,
                false,
                false,
                List.of(),
                Map.of(),
                Set.of(),
                Optional.empty(),
                Optional.empty());
    }

    List<DesiredCondition> statements() {
        DesiredCondition settings = NodeReport.reported(
                SETTINGS_TYPE,
                "ruleSet=" + ruleSet + " ignoreExcludeLB=" + ignoreExcludeLabel + " gossipPort=" + gossipPort
                        + " starting=" + starting + " complete=" + complete
                        + " standInFor=" + String.join(",", new TreeSet<>(standInFor))
                        + failoverTime
                                .map(time -> " failoverMillis=" + time.toMillis())
                                .orElse("")
                        + interfaces.stream().map(UsableInterface::line).collect(Collectors.joining()));
        String dead = new TreeMap<>(deadPeers)
                .entrySet().stream()
                        .limit(MAX_DEAD_PEERS)
                        .map(peer -> peer.getKey() + " since " + peer.getValue())
                        .collect(Collectors.joining(", "));
        List<DesiredCondition> all = new ArrayList<>(List.of(settings));
        if (!dead.isEmpty()) {
            all.add(NodeReport.reported(DEAD_PEERS_TYPE, dead));
        }
        heartbeat.ifPresent(time -> all.add(NodeReport.reported(HEARTBEAT_TYPE, time.toString())));
        return all;
    }

    /**
     * Parses the conditions. Returns empty if they are missing, as with a MetalLB speaker, or malformed.
     *
     * @param messages the message of each condition, by type
     */
    static Optional<ElectionReport> parse(Map<String, String> messages) {
        String text = messages.getOrDefault(SETTINGS_TYPE, "");
        Matcher settings = SETTINGS.matcher(text);
        if (!settings.lookingAt()) {
            return Optional.empty();
        }
        Map<String, Instant> dead = new TreeMap<>();
        DEAD_PEER
                .matcher(messages.getOrDefault(DEAD_PEERS_TYPE, ""))
                .results()
                .forEach(peer -> dead.put(peer.group(1), Times.parse(peer.group(2))));
        try {
            return Optional.of(new ElectionReport(
                    Integer.parseInt(settings.group(1)),
                    Boolean.parseBoolean(settings.group(2)),
                    Integer.parseInt(settings.group(3)),
                    Boolean.parseBoolean(settings.group(4)),
                    Boolean.parseBoolean(settings.group(5)),
                    INTERFACE
                            .matcher(text)
                            .results()
                            .map(line -> parseInterface(line.group(1), line.group(2), line.group(3)))
                            .toList(),
                    dead,
                    Optional.ofNullable(settings.group(6))
                            .filter(nodes -> !nodes.isEmpty())
                            .map(nodes -> Set.copyOf(List.of(nodes.split(","))))
                            .orElse(Set.of()),
                    Optional.ofNullable(messages.get(HEARTBEAT_TYPE)).map(Times::parse),
                    Optional.ofNullable(settings.group(7)).map(millis -> Duration.ofMillis(Long.parseLong(millis)))));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a prefix length is out of range
        }
    }

    private static UsableInterface parseInterface(String name, String families, String networks) {
        return new UsableInterface(
                name,
                Stream.of(IpFamily.values())
                        .filter(family -> families.contains(family.name()))
                        .collect(Collectors.toUnmodifiableSet()),
                NETWORK.matcher(networks)
                        .results()
                        .map(network -> new NetworkDigest(
                                IpFamily.valueOf(network.group(1)),
                                Integer.parseInt(network.group(2)),
                                Integer.parseUnsignedInt(network.group(3), 16)))
                        .toList());
    }
}
