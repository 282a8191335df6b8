package dev.metallbj.memberlist.state;

import java.time.Duration;

/**
 * The protocol parameters, which trade detection speed against traffic and false positives. The names are those of
 * hashicorp/memberlist.
 *
 * @param tcpTimeout the timeout for a whole stream. A short one breaks the syncs of large groups on slow networks
 * @param indirectChecks how many members are asked to ping an unresponsive node. A higher number tolerates more loss,
 *     and costs more packets per missed ack
 * @param retransmitMult each broadcast is sent this many times ceil(log10(n + 1)). A higher number tolerates more loss,
 *     and increases traffic in proportion
 * @param suspicionMult a suspect has this many probe intervals times log10(n) to refute. A lower number detects
 *     failures faster, but may declare a slow node dead. A suspicion needs this number minus two confirmations to reach
 *     its minimum timeout
 * @param suspicionMaxTimeoutMult an unconfirmed suspicion lasts this many times the minimum, which protects the group
 *     from a node with a broken network
 * @param pushPullInterval the time between full state syncs, scaled up above 32 nodes. Syncs repair what gossip missed
 * @param probeTimeout the time to wait for an ack before pinging indirectly. It should exceed the usual round trip; a
 *     shorter one only costs packets
 * @param probeInterval the time between probes, and the time limit of each. On average, a dead node is probed after
 *     about n/(n-1) intervals
 * @param disableTcpPings turns off the TCP fallback ping, which distinguishes a paused process from a dead node
 * @param awarenessMaxMultiplier the largest factor by which a node with poor local health scales its probe interval
 * @param gossipNodes how many nodes receive each round of gossip
 * @param gossipInterval the time between rounds of gossip. A shorter one spreads updates faster, with more packets
 * @param gossipToTheDeadTime how long a dead node still receives gossip, so that it can refute, before it is forgotten
 * @param udpBufferSize the largest UDP payload, in bytes. Packets larger than the path MTU are fragmented
 * @param adoptVersions whether a new member adopts the versions of the first node that it contacts, so that a Serf
 *     group accepts it. hashicorp/memberlist does not; use false to compare with it
 */
public record Parameters(
        Duration tcpTimeout,
        int indirectChecks,
        int retransmitMult,
        int suspicionMult,
        int suspicionMaxTimeoutMult,
        Duration pushPullInterval,
        Duration probeTimeout,
        Duration probeInterval,
        boolean disableTcpPings,
        int awarenessMaxMultiplier,
        int gossipNodes,
        Duration gossipInterval,
        Duration gossipToTheDeadTime,
        int udpBufferSize,
        boolean adoptVersions) {
    /** hashicorp/memberlist's defaults for a LAN. In a group of three, a failure is detected in about six seconds. */
    public static final Parameters LAN = new Parameters(
            Duration.ofSeconds(10),
            3,
            4,
            4,
            6,
            Duration.ofSeconds(30),
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            false,
            8,
            3,
            Duration.ofMillis(200),
            Duration.ofSeconds(30),
            1400,
            true);

    /** hashicorp/memberlist's defaults for a WAN. */
    public static final Parameters WAN = new Parameters(
            Duration.ofSeconds(30),
            3,
            4,
            6,
            6,
            Duration.ofSeconds(60),
            Duration.ofSeconds(3),
            Duration.ofSeconds(5),
            false,
            8,
            4,
            Duration.ofMillis(500),
            Duration.ofSeconds(60),
            1400,
            true);

    /**
     * This project's profile, tuned with {@code make simulation}: in a group of three, a failure is detected in about
     * 0.3 seconds. That is safe only because TCP distinguishes a paused process from a dead node; see
     * {@link FailureEvidence}. Members that run hashicorp/memberlist get the timeouts of {@link #LAN}.
     */
    public static final Parameters FAST = new Parameters(
            Duration.ofSeconds(10),
            3,
            6,
            2,
            6,
            Duration.ofSeconds(10),
            Duration.ofMillis(40),
            Duration.ofMillis(80),
            false,
            8,
            3,
            Duration.ofMillis(40),
            Duration.ofSeconds(30),
            1400,
            true);

    public Parameters {
        requirePositive("TCPTimeout", tcpTimeout);
        requirePositive("PushPullInterval", pushPullInterval);
        requirePositive("ProbeTimeout", probeTimeout);
        requirePositive("ProbeInterval", probeInterval);
        requirePositive("GossipInterval", gossipInterval);
        requirePositive("GossipToTheDeadTime", gossipToTheDeadTime);
        requireAtLeast("IndirectChecks", indirectChecks, 0);
        requireAtLeast("RetransmitMult", retransmitMult, 1);
        requireAtLeast("SuspicionMult", suspicionMult, 1);
        requireAtLeast("SuspicionMaxTimeoutMult", suspicionMaxTimeoutMult, 1);
        requireAtLeast("AwarenessMaxMultiplier", awarenessMaxMultiplier, 1);
        requireAtLeast("GossipNodes", gossipNodes, 1);
        if (udpBufferSize < 700 || udpBufferSize > 65_507) {
            throw new IllegalArgumentException("UDPBufferSize: " + udpBufferSize
                    + " bytes; an alive message with all its metadata needs 700, and UDP carries at most 65507");
        }
        if (probeTimeout.compareTo(probeInterval) > 0) {
            throw new IllegalArgumentException(
                    "ProbeTimeout: " + probeTimeout.toMillis() + "ms is longer than ProbeInterval: "
                            + probeInterval.toMillis() + "ms; it should be about half of it");
        }
    }

    /**
     * Returns the minimum suspicion timeout for a member of this implementation, in nanoseconds.
     *
     * @param nodes the group size, at least 1
     */
    public long shortestSuspicion(int nodes) {
        // Gossip needs longer to spread a refutation in a large group. The fast profile relies on rechecks instead.
        boolean isFast = probeInterval.compareTo(FAST.probeInterval) <= 0;
        return GroupScaling.suspicionTimeout(suspicionMult, isFast ? 1 : nodes, probeInterval);
    }

    /**
     * Returns how long a member of this implementation must be unresponsive before it can be declared dead, in
     * nanoseconds: one failed probe plus the minimum suspicion timeout.
     *
     * @param nodes the group size, at least 1
     */
    public long shortestDetection(int nodes) {
        return probeInterval.toNanos() + shortestSuspicion(nodes);
    }

    private static void requirePositive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + ": " + value.toMillis() + "ms; it must be longer than 0");
        }
    }

    private static void requireAtLeast(String name, int value, int min) {
        if (value < min) {
            throw new IllegalArgumentException(name + ": " + value + "; it must be at least " + min);
        }
    }
}
