package dev.metallbj.speaker.status;

import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.speaker.membership.GroupSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the peers that gossip keeps declaring dead, although they rejoin. Thread-safe. Times are monotonic nanoseconds. */
final class FlapTracker {
    private static final int MIN_DEATHS = 4;

    /** A longer time without a death ends the series, and with it the problem. */
    private static final long MAX_INTERVAL = Duration.ofSeconds(20).toNanos();

    private record Series(int deaths, long lastDeath) {}

    private final Map<String, Series> byPeer = new TreeMap<>();
    private Set<String> dead = Set.of();

    /** Counts the peers that have died since the previous snapshot. */
    synchronized void observe(GroupSnapshot group, long now) {
        expire(now);
        Set<String> before = dead;
        dead = group.peers().keySet().stream()
                .filter(peer -> group.status(peer) == GroupSnapshot.Status.DEAD)
                .collect(Collectors.toSet());
        for (String peer : dead) {
            if (!before.contains(peer)) {
                byPeer.merge(peer, new Series(1, now), (series, _) -> new Series(series.deaths + 1, now));
            }
        }
    }

    /** Returns whether the peer has recently died again after it had rejoined. */
    synchronized boolean hasDiedRepeatedly(String peer) {
        Series series = byPeer.get(peer);
        return series != null && series.deaths > 1;
    }

    /** Returns one problem for each flapping peer. */
    synchronized List<NodeReport.Problem> problems(long now) {
        expire(now);
        return byPeer.entrySet().stream()
                .filter(entry -> entry.getValue().deaths >= MIN_DEATHS)
                .map(entry -> new NodeReport.Problem(
                        NodeReport.Severity.ERROR,
                        "GossipFlapping",
                        entry.getKey(),
                        "node " + entry.getKey() + " keeps leaving and rejoining the gossip group",
                        "Check the node's network link, the speaker's CPU limit and its gossip address"))
                .toList();
    }

    private void expire(long now) {
        byPeer.values().removeIf(series -> now - series.lastDeath > MAX_INTERVAL);
    }
}
