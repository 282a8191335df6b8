package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.placement.choice.HomeCandidates;
import dev.metallbj.controller.placement.choice.HomeMoveTracker;
import dev.metallbj.controller.placement.choice.HomeRule;
import dev.metallbj.controller.placement.choice.HomeTable;
import dev.metallbj.controller.placement.choice.NodeFacts;
import dev.metallbj.election.ServiceView;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs the controller's home placement on the simulated API. */
public final class HomeController {
    private static final long NEW_LEADER_DELAY = 30 * Scheduler.SECOND;

    private final Cluster cluster;
    private HomeMoveTracker tracker = new HomeMoveTracker();
    private long writesBeginAt;
    private int outages;

    HomeController(Cluster cluster) {
        this.cluster = cluster;
        cluster.scheduler().every(HomeMoveTracker.OBSERVATION_INTERVAL.toNanos(), this::observe);
    }

    /** Stops the controller until the returned action runs. */
    public Runnable stop() {
        outages++;
        return () -> outages--;
    }

    /** Chooses the home of a new Service. */
    Optional<HomeNode> place(ServiceView service) {
        ApiState state = cluster.api().state();
        HomeTable table = new HomeTable();
        state.services()
                .values()
                .forEach(other -> other.view()
                        .home()
                        .ifPresent(home -> table.put(other.view().ips(), home.name())));
        Map<String, NodeFacts> nodes = new HashMap<>();
        state.nodes()
                .forEach((name, node) -> nodes.put(
                        name,
                        new NodeFacts(
                                name, node.labels(), state.readyNodes().contains(name) && !node.unschedulable())));
        Config config = cluster.config();
        HomeCandidates candidates = new HomeCandidates(
                config.pools(), new Announcers(nodes, state.readySpeakers(), config.advertisements()));
        return table.leastLoaded(
                        candidates.of(config.pools().getFirst().name(), service.labels()),
                        service.ips(),
                        Optional.empty())
                .map(node -> new HomeNode(node, state.revision()));
    }

    /** Observes the reported Services, as {@code HomeMoveScheduler} does. */
    private void observe() {
        ApiServer api = cluster.api();
        long now = cluster.scheduler().now();
        if (outages > 0 || !api.isRunning()) {
            tracker = new HomeMoveTracker();
            writesBeginAt = now + NEW_LEADER_DELAY;
            return;
        }
        ApiState state = api.state();
        state.services().forEach((name, service) -> {
            ServiceKey key =
                    new ServiceKey(service.view().namespace(), service.view().name());
            Optional<String> home = service.view().home().map(HomeNode::name);
            var seen = new HomeMoveTracker.Observation(
                    home, api.awayFromHome().nodes(name), api.statuses().nodes(name));
            Optional<String> announcer = tracker.observe(key, seen, state.readySpeakers()::contains, now);
            HomeRule.Facts facts = new HomeRule.Facts(false, home, HomeRule.Request.NOTHING, home, announcer);
            if (now >= writesBeginAt
                    && HomeRule.of(facts) instanceof HomeRule.Verdict.Node(String node)
                    && !facts.isWritten(node)) {
                tracker.forget(key);
                cluster.setHome(name, node);
            }
        });
    }
}
