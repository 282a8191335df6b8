package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.home.choice.Announcers;
import dev.metallbj.controller.home.choice.Candidates;
import dev.metallbj.controller.home.choice.HomeRule;
import dev.metallbj.controller.home.choice.HomeTable;
import dev.metallbj.controller.home.choice.NodeFacts;
import dev.metallbj.election.ServiceView;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs the controller's home placement on the simulated API. */
public final class HomeController {
    private static final long RECONCILE_INTERVAL = 200 * Scheduler.MILLISECOND;

    private final Cluster cluster;
    private int outages;

    HomeController(Cluster cluster) {
        this.cluster = cluster;
        cluster.scheduler().every(RECONCILE_INTERVAL, this::reconcile);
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
                                name,
                                node.labels(),
                                node.isExcludedByLabel(),
                                state.readyNodes().contains(name) && !node.unschedulable())));
        Config config = cluster.config();
        Candidates candidates =
                new Candidates(config.pools(), new Announcers(nodes, state.readySpeakers(), config.advertisements()));
        return table.fewest(
                        candidates.of(config.pools().getFirst().name(), service.labels()),
                        service.ips(),
                        Optional.empty())
                .map(node -> new HomeNode(node, state.revision()));
    }

    private void reconcile() {
        ApiState state = cluster.api().state();
        if (outages > 0 || !cluster.api().port().hasCarrier()) {
            return;
        }
        for (String node : state.readySpeakers()) {
            cluster.api().awayFromHome().services(node).forEach(service -> correct(service, node));
        }
    }

    private void correct(String service, String announcer) {
        Optional<String> home = cluster.api().state().service(service).home().map(HomeNode::name);
        HomeRule.Facts facts = new HomeRule.Facts(false, home, HomeRule.Request.NOTHING, home, Optional.of(announcer));
        if (HomeRule.of(facts) instanceof HomeRule.Verdict.Node(String node) && !facts.isWritten(node)) {
            cluster.setHome(service, node);
        }
    }
}
