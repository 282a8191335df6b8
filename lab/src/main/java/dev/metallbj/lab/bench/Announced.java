package dev.metallbj.lab.bench;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.program.LogLine;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Counts the Services that speakers announce according to their logs, and those that the election assigns to them. */
public final class Announced {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private Announced() {}

    /** Returns for how many of these IPs the node wins the election when all nodes are candidates. */
    public static int share(Node node, List<Node> nodes, Collection<AddressWatch.Seen> addresses) {
        List<String> names = nodes.stream().map(Node::name).toList();
        int share = 0;
        for (AddressWatch.Seen address : addresses) {
            String first =
                    NodeOrder.of(IpAddress.parse(address.ip()), names).nodes().getFirst();
            if (first.equals(node.name())) {
                share++;
            }
        }
        return share;
    }

    /** Counts the Services that the speaker currently announces. Reads its log, which costs the speaker no CPU time. */
    public static int count(Program speaker) {
        Set<String> services = new HashSet<>();
        for (LogLine line : speaker.log()) {
            switch (line.event()) {
                case "serviceAnnounced" -> services.add(line.field("service"));
                case "serviceWithdrawn" -> services.remove(line.field("service"));
                default -> {}
            }
        }
        return services.size();
    }

    /** Counts the Services that these speakers announce in total. */
    public static int count(Collection<Program> speakers) {
        return speakers.stream().mapToInt(Announced::count).sum();
    }

    /**
     * Waits until these speakers announce {@code wanted} Services in total.
     *
     * @throws IllegalStateException on timeout; the message includes the end of a speaker's log
     */
    public static void await(int wanted, Duration limit, Collection<Program> speakers) {
        Await.require(
                POLL_INTERVAL,
                limit,
                () -> count(speakers) == wanted,
                () -> count(speakers) + " Services are announced, not " + wanted + "; the log of "
                        + speakers.stream().findFirst() + " ends with:\n"
                        + speakers.stream()
                                .findFirst()
                                .map(speaker -> speaker.process().logTail(20))
                                .orElse(""));
    }

    /** Returns the {@link System#nanoTime} at which the speaker logged its first announcement, if it has. */
    public static OptionalLong first(Program speaker) {
        return speaker.log().stream()
                .filter(line -> line.event().equals("serviceAnnounced"))
                .mapToLong(LogLine::nanoTime)
                .findFirst();
    }
}
