package dev.metallbj.controller.placement.choice;

import dev.metallbj.config.Config;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Election;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.RuleSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the nodes that are eligible as home nodes: the usable nodes that the {@link Election} ranks first. An instance
 * covers one state of pools, nodes and speakers. It caches results by advertisements, so 10,000 Services cost as much
 * as one. Not thread-safe.
 */
public final class HomeCandidates {
    private final Config config;
    private final NodeSnapshot honoringExcludeLabel;
    private final NodeSnapshot ignoringExcludeLabel;
    private final Map<List<Layer2Advertisement>, List<String>> cache = new HashMap<>();

    public HomeCandidates(List<Pool> pools, Announcers announcers) {
        List<NodeView> usable = announcers.nodes().values().stream()
                .filter(NodeFacts::isUsable)
                .map(node -> new NodeView(node.name(), node.labels(), false, false))
                .toList();
        Members members = Members.of(announcers.readySpeakers());
        this.config = new Config(pools, announcers.advertisements());
        this.honoringExcludeLabel = new NodeSnapshot(usable, members, false, RuleSet.newest());
        this.ignoringExcludeLabel = new NodeSnapshot(usable, members, true, RuleSet.newest());
    }

    /** Returns the node names in no particular order; none if no advertisement selects the pool and the Service. */
    public List<String> of(String pool, Map<String, String> serviceLabels) {
        List<Layer2Advertisement> advertisements = config.advertisementsOf(pool).stream()
                .filter(advertisement -> advertisement.selectsService(serviceLabels))
                .toList();
        return cache.computeIfAbsent(advertisements, this::findBest);
    }

    // Nodes with the exclusion label are a last resort, because the speakers may run with --ignore-exclude-lb.
    private List<String> findBest(List<Layer2Advertisement> advertisements) {
        List<String> best = Election.bestCandidates(advertisements, honoringExcludeLabel);
        return best.isEmpty() ? Election.bestCandidates(advertisements, ignoringExcludeLabel) : best;
    }
}
