package dev.metallbj.memberlist;

import dev.metallbj.memberlist.StreamEvents.Failure;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Output.Way;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Notices ports that a firewall blocks: peers that never answer by TCP, and members that never answer by UDP. For the gossip thread. */
final class BlockedPortDetector {
    /** A process that starts, or a host that boots, is given so long. */
    private static final long TCP_PATIENCE = Duration.ofSeconds(30).toNanos();

    /** A member that gets too little CPU also answers by TCP first, but not for so long. */
    private static final long UDP_PATIENCE = Duration.ofSeconds(60).toNanos();

    private static final int UDP_ANSWERS = 10;

    /** A host that has died is known to be gone by then to those who keep the list of peers. */
    private static final long GONE_PATIENCE = Duration.ofSeconds(90).toNanos();

    /** Two failures with a live member that are further apart may have nothing to do with each other. */
    private static final long TOGETHER = Duration.ofMinutes(10).toNanos();

    private final ProblemLog problems;
    private final Map<Endpoint, Long> silentSince = new HashMap<>();
    private final Map<String, Detours> detours = new HashMap<>();

    /** Answers in a row that did not come straight by UDP. */
    private record Detours(long since, int answers) {}

    BlockedPortDetector(ProblemLog problems) {
        this.problems = problems;
    }

    /** Only these are looked at. */
    void peersAre(Map<String, Endpoint> peers) {
        silentSince.keySet().retainAll(Set.copyOf(peers.values()));
        detours.keySet().retainAll(peers.keySet());
        problems.onlyAbout(Problem.UDP_BLOCKED, peers.keySet());
        problems.onlyAbout(Problem.TCP_BLOCKED, peers.keySet());
    }

    /** A listed peer is a member from now on. */
    void joined(Endpoint peer) {
        silentSince.remove(peer);
    }

    /** An exchange with a peer has succeeded. */
    void reached(String node, Endpoint peer) {
        silentSince.remove(peer);
        problems.over(Problem.TCP_BLOCKED, node);
        problems.over(Problem.PEER_SILENT, node);
    }

    /** How well this member knows another one. */
    enum Acquaintance {
        /** It was never met. */
        NONE,
        /** It was, and is gone, although it ought to be there. */
        MISSED,
        /** It is a live member. */
        LIVE
    }

    /**
     * An exchange with a listed peer came to nothing.
     *
     * @param node its name
     */
    void failed(String node, Endpoint peer, Acquaintance known, Failure failure, long now) {
        Long since = silentSince.putIfAbsent(peer, now);
        if (since == null || now - since < (known == Acquaintance.MISSED ? GONE_PATIENCE : TCP_PATIENCE)) {
            return;
        }
        if (known == Acquaintance.LIVE) {
            if (now - since >= TOGETHER) {
                silentSince.put(peer, now);
                return;
            }
            problems.report(
                    Problem.TCP_BLOCKED,
                    node,
                    now,
                    () -> "member "
                            + node
                            + " responds over UDP but not over TCP; firewalls must allow TCP to "
                            + peer);
            return;
        }
        problems.over(Problem.TCP_BLOCKED, node);
        problems.report(
                Problem.PEER_SILENT,
                node,
                now,
                () -> "member "
                        + node
                        + " has been unreachable for "
                        + (now - since) / 1_000_000_000
                        + " s: TCP "
                        + peer
                        + " "
                        + what(failure));
    }

    private static String what(Failure failure) {
        return switch (failure) {
            case REFUSED ->
                "refuses connections; if the member is running, a firewall rejects them or the member"
                        + " listens on a different port";
            case NOT_CONNECTED ->
                "does not respond; if the host is up, a firewall drops the packets: TCP and UDP must be"
                        + " open between all members";
            case NO_ANSWER -> "accepts connections but does not respond; the process may be paused";
            case BROKEN ->
                "closes connections; the member has a different key, or another process listens on" + " that port";
        };
    }

    /** A member has answered a probe. */
    void answered(String node, Endpoint peer, Way way, long now) {
        if (way == Way.DIRECT) {
            detours.remove(node);
            problems.over(Problem.UDP_BLOCKED, node);
            return;
        }
        Detours before = detours.getOrDefault(node, new Detours(now, 0));
        Detours after = new Detours(before.since, before.answers + 1);
        detours.put(node, after);
        if (after.answers >= UDP_ANSWERS && now - after.since >= UDP_PATIENCE) {
            problems.report(
                    Problem.UDP_BLOCKED,
                    node,
                    now,
                    () -> "member "
                            + node
                            + " responds over TCP but never over UDP; firewalls must allow UDP to "
                            + peer
                            + " and to this member's port");
        }
    }
}
