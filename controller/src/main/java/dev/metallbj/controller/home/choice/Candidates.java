package dev.metallbj.controller.home.choice;

import dev.metallbj.config.Config;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.Pool;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes that are eligible as home nodes, for one state of pools, nodes and speakers. Results are cached by
 * advertisements, so 10,000 Services cost as much as one.
 */
public final class Candidates {
    private static final int NONE = 0;

    /** More than the weights of all advertisements together. */
    private static final int ABOVE_EXCLUDED = 1 << 30;

    private final Announcers announcers;
    private final Config config;
    private final Map<List<L2Advertisement>, List<String>> known = new HashMap<>();

    /** Works out nothing yet. */
    public Candidates(List<Pool> pools, Announcers announcers) {
        this.announcers = announcers;
        this.config = new Config(pools, announcers.advertisements());
    }

    /**
     * Names of the nodes, in no order; none where no advertisement is for the Service.
     *
     * @param pool that its addresses are from
     * @param labels of the Service
     */
    public List<String> of(String pool, Map<String, String> labels) {
        List<L2Advertisement> advertisements = new ArrayList<>();
        for (L2Advertisement advertisement : config.advertisementsOf(pool)) {
            if (advertisement.selectsService(labels)) {
                advertisements.add(advertisement);
            }
        }
        return known.computeIfAbsent(advertisements, this::best);
    }

    /**
     * Returns the best nodes: those without the exclusion label first, and then those that the advertisements prefer
     * most.
     */
    private List<String> best(List<L2Advertisement> advertisements) {
        List<String> best = new ArrayList<>();
        int highest = 0;
        for (String name : announcers.speaking()) {
            NodeFacts node = announcers.nodes().get(name);
            int rank = node == null || !node.isUsable() ? NONE : rank(node, advertisements);
            if (rank > highest) {
                best.clear();
                highest = rank;
            }
            if (rank == highest && rank != NONE) {
                best.add(name);
            }
        }
        return List.copyOf(best);
    }

    /** The preference as in the election (behaviour 5.5), above that of every excluded node. */
    private static int rank(NodeFacts node, List<L2Advertisement> advertisements) {
        boolean isSelected = false;
        int preference = 1;
        for (L2Advertisement advertisement : advertisements) {
            if (advertisement.selectsNode(node.labels())) {
                isSelected = true;
                preference += advertisement.preference(node.labels());
            }
        }
        if (!isSelected) {
            return NONE;
        }
        return node.isExcluded() ? preference : preference + ABOVE_EXCLUDED;
    }
}
