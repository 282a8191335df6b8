package dev.metallbj.lab.page;

import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Picture;
import dev.metallbj.controller.overview.row.Health;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.PoolRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.watch.LiveCluster;
import dev.metallbj.controller.overview.watch.Moment;
import dev.metallbj.controller.overview.watch.Wanted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What the status page is told of a cluster of any size, of which one Service after the other moves. Any thread. */
final class ManyRows implements LiveCluster {
    private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");
    private static final Picture.Gone NOTHING = new Picture.Gone(List.of(), List.of(), List.of(), List.of(), List.of());

    private final int nodes;
    private final List<ServiceRow> services = new ArrayList<>();
    private final List<ServiceRow> changes = new ArrayList<>();

    /** @param waiting so many of the Services have no address, all for the same reason */
    ManyRows(int nodes, int services, int waiting) {
        this.nodes = nodes;
        for (int i = 0; i < services; i++) {
            this.services.add(i < waiting ? waiting(i) : announced(i, i % nodes));
        }
    }

    private static String name(int i) {
        return "team-" + i % 50 + "/service-" + i;
    }

    private static ServiceRow waiting(int i) {
        return row(i, Level.ERROR, ServiceRow.State.WAITING, "", "no IP is left in the pool \"home\".");
    }

    private static ServiceRow announced(int i, int node) {
        return row(i, Level.OK, ServiceRow.State.ANNOUNCED, "node-" + node, "");
    }

    private static ServiceRow row(int i, Level level, ServiceRow.State state, String node, String text) {
        List<String> addresses = node.isEmpty() ? List.of() : List.of("198.18." + i / 256 + "." + i % 256);
        String remedy = text.isEmpty() ? "" : "Add addresses to it.";
        return new ServiceRow(
                name(i),
                level,
                state,
                addresses,
                "home",
                node,
                List.of(),
                Optional.of(START),
                node,
                List.of(),
                text,
                remedy);
    }

    /** The Service of this number goes to another node; returns its name. */
    synchronized String move(int i, int node) {
        ServiceRow moved = announced(i, node);
        services.set(i, moved);
        changes.add(moved);
        return moved.name();
    }

    @Override
    public synchronized Picture since(String revision) {
        boolean isWhole = revision.isEmpty();
        return new Picture(
                Integer.toString(changes.size()),
                isWhole,
                new Health(Level.ERROR, "Some Services wait for an address."),
                isWhole ? IntStream.range(0, nodes).mapToObj(ManyRows::node).toList() : List.of(),
                isWhole
                        ? List.of(new PoolRow(
                                "home",
                                Level.OK,
                                List.of("198.18.0.0/16"),
                                Optional.of(new PoolRow.Use(services.size(), 0)),
                                Optional.empty(),
                                ""))
                        : List.of(),
                List.of(),
                List.copyOf(isWhole ? services : changes.subList(Integer.parseInt(revision), changes.size())),
                List.of(),
                List.of(),
                NOTHING);
    }

    private static NodeRow node(int i) {
        return new NodeRow(
                "node-" + i, Level.OK, NodeRow.State.ANNOUNCES, "", 1, List.of(), Optional.empty(), List.of());
    }

    @Override
    public Moment now(Wanted wanted) {
        throw new UnsupportedOperationException("only the page's own questions are answered here");
    }
}
