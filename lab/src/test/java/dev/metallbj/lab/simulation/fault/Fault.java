package dev.metallbj.lab.simulation.fault;

import dev.metallbj.lab.simulation.network.FrameRule.Trait;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;

/**
 * One fault with all its parameters. As text, it is a period in seconds, a kind, and the parameters that the kind needs:
 * {@code 15..20.5 SLOW n1 eth0 150}, {@code 15.. KERNEL_REPLIES n2} or {@code always DROP eth1 request broadcast}.
 *
 * @param start nanoseconds since the history began
 * @param end nanoseconds since the history began, or {@link #FOREVER}
 * @param node counted from 1, or {@link #ALL_NODES}
 * @param value see {@link FaultKind}
 * @param traits the frames that a rule applies to
 */
public record Fault(long start, long end, FaultKind kind, int node, Network network, int value, Set<Trait> traits) {
    static final long FOREVER = Long.MAX_VALUE / 2;
    static final int ALL_NODES = 0;

    /** The time that a node with {@link FaultKind#LATE_PLUGIN} needs until its speaker starts. */
    static final long BOOT_TIME = 4 * Scheduler.SECOND;

    private static final int NANOSECOND_DIGITS = 9;

    public Fault {
        node = kind.needsNode() ? node : ALL_NODES;
        network = kind.needsNetwork() ? network : Network.ETH0;
    }

    static Fault parse(String text) {
        String[] words = text.strip().split("\\s+", -1);
        String[] period = (words[0].equals("always") ? "0.." : words[0]).split("\\.\\.", -1);
        if (words.length < 2 || period.length != 2) {
            throw new IllegalArgumentException("\"" + text + "\" is not a fault such as \"15..20 KILL n1\"");
        }
        int node = ALL_NODES;
        Network network = Network.ETH0;
        int value = 0;
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        for (int i = 2; i < words.length; i++) {
            String word = words[i].toUpperCase(Locale.ROOT);
            if (word.matches("N\\d+")) {
                node = Integer.parseInt(word.substring(1));
            } else if (word.matches("\\d+")) {
                value = Integer.parseInt(word);
            } else if (word.matches("\\D+\\d")) {
                network = Network.valueOf(word);
            } else {
                traits.add(Trait.valueOf(word));
            }
        }
        long end = period[1].isEmpty() ? FOREVER : nanos(period[1]);
        return new Fault(nanos(period[0]), end, FaultKind.valueOf(words[1]), node, network, value, traits);
    }

    private static long nanos(String seconds) {
        return new BigDecimal(seconds).movePointRight(NANOSECOND_DIGITS).longValueExact();
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, NANOSECOND_DIGITS).stripTrailingZeros().toPlainString();
    }

    /** When the fault is over, including the time to boot. */
    public long recovery() {
        return end
                + switch (kind) {
                    case REBOOT, POWER_CUT, CONTROL_PLANE_OUTAGE -> value * Scheduler.MILLISECOND;
                    case LATE_PLUGIN -> BOOT_TIME + value * Scheduler.MILLISECOND;
                    default -> 0;
                };
    }

    /** Whether the fault applies to the node with this number, out of that many nodes. */
    public boolean hits(int number, int nodes) {
        return node == ALL_NODES
                || node == number
                || (kind == FaultKind.PARTITION && Math.floorMod(number - node, nodes) < value)
                || (kind == FaultKind.PAIR_BLOCKED && value == number);
    }

    /** Whether the fault drops or delays frames on the network, for the nodes that it hits. */
    public boolean impairs(Network any) {
        return switch (kind) {
            case REBOOT, LATE_PLUGIN, FREEZE, ISOLATE, POWER_CUT -> true;
            case CABLE, DEAD_PORT, DEAF, MUTE, PAIR_BLOCKED, SLOW, PARTITION, LOSS, SWITCH_STALL, SWITCH_OFF ->
                network == any || (network == Network.ETH0 && any == Network.VXLAN0);
            default -> false;
        };
    }

    /** Whether the fault blocks the connections to the API server but not ARP, for the nodes that it hits. */
    public boolean blocksApi() {
        return kind == FaultKind.API_BLOCKED || kind == FaultKind.FIREWALL || kind == FaultKind.CONTROL_PLANE_OUTAGE;
    }

    public boolean impairsGossip() {
        return kind == FaultKind.GOSSIP_BLOCKED
                || kind == FaultKind.FIREWALL
                || kind.blocksOnlyUdp()
                || impairs(Network.ETH0);
    }

    /** The text without the period. */
    public String describe() {
        StringJoiner text = new StringJoiner(" ").add(kind.name());
        if (node != ALL_NODES) {
            text.add("n" + node);
        }
        if (kind.needsNetwork()) {
            text.add(network.toString());
        }
        if (value != 0) {
            text.add(Integer.toString(value));
        }
        traits.forEach(trait -> text.add(trait.name().toLowerCase(Locale.ROOT)));
        return text.toString();
    }

    @Override
    public String toString() {
        String period = seconds(start) + ".." + (end == FOREVER ? "" : seconds(end));
        return (period.equals("0..") ? "always" : period) + " " + describe();
    }
}
