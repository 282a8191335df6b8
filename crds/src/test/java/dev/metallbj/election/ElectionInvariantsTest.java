package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Operator;
import dev.metallbj.config.LabelSelector.Requirement;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Layer2Advertisement.PreferredNodes;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Checks the invariants of the election on seeded random clusters. */
final class ElectionInvariantsTest {
    private static final int CLUSTERS = 3000;
    private static final List<RuleSet> RULES = List.of(RuleSet.values());

    /** The inputs of one election. */
    private record Cluster(
            List<NodeView> nodes,
            Set<String> live,
            Map<String, Interfaces> up,
            RuleSet rules,
            List<Layer2Advertisement> advertisements,
            ServiceView service) {
        Decision decide() {
            return decide(order());
        }

        NodeOrder order() {
            return NodeOrder.of(
                    service.rankingIp(), nodes.stream().map(NodeView::name).toList());
        }

        Decision decide(NodeOrder order) {
            Map<String, NodeReachability> reach = new HashMap<>();
            nodes.forEach(node -> reach.put(node.name(), reach(node.name())));
            NodeSnapshot snapshot = new NodeSnapshot(nodes, Members.of(live), false, rules)
                    .withInterfacesUp(up)
                    .withReach(reach);
            return Election.decide(service, new Placement("pool", advertisements), snapshot, order);
        }

        Cluster withNodes(List<NodeView> others) {
            return new Cluster(others, live, up, rules, advertisements, service);
        }

        Cluster withEndpointsOn(Set<String> serving) {
            ServiceView moved = new ServiceView(
                    service.namespace(),
                    service.name(),
                    service.labels(),
                    service.trafficPolicy(),
                    service.sharesIp(),
                    service.ips(),
                    new Endpoints(true, serving),
                    service.home());
            return new Cluster(nodes, live, up, rules, advertisements, moved);
        }

        Cluster under(RuleSet others) {
            return new Cluster(nodes, live, up, others, advertisements, service);
        }

        /** Derives the report from the node's name, so that it does not depend on other inputs. */
        NodeReachability reach(String node) {
            Random random = new Random(node.hashCode());
            List<NodeReachability.ReachableInterface> places = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                Set<IpFamily> families = random.nextInt(4) == 0 ? Set.of(IpFamily.IPV6) : Set.of(IpFamily.IPV4);
                List<NetworkDigest> networks = random.nextInt(3) > 0
                        ? List.of()
                        : List.of(NetworkDigest.containing(service.rankingIp(), 24 - 8 * random.nextInt(2)));
                places.add(new NodeReachability.ReachableInterface("eth" + i, families, networks));
            }
            return new NodeReachability(random.nextInt(4) == 0, random.nextInt(8) > 0, places);
        }

        boolean isHome(String node) {
            return service.home().map(home -> home.name().equals(node)).orElse(false);
        }

        /** Returns whether the node has no ready endpoint for a Service with a local traffic policy. */
        boolean isEnding(String node) {
            return service.trafficPolicy() == TrafficPolicy.LOCAL
                    && !service.endpoints().readyNodes().contains(node);
        }

        int preference(String name) {
            NodeView node = nodes.stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            return advertisements.stream()
                    .filter(one -> one.selectsService(service.labels()) && one.selectsNode(node.labels()))
                    .mapToInt(one -> one.preference(node.labels()))
                    .sum();
        }

        /** An independent implementation of the criteria of behaviour 5.7. A higher value ranks first. */
        int rank(String name) {
            NodeView node = nodes.stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            Set<String> allowed = new HashSet<>();
            advertisements.stream()
                    .filter(one -> one.selectsService(service.labels()) && one.selectsNode(node.labels()))
                    .forEach(one -> allowed.addAll(
                            one.interfaces().isEmpty() ? List.of("eth0", "eth1", "eth2") : one.interfaces()));
            NodeReachability reach = reach(name);
            boolean isAnyInNetwork = nodes.stream()
                    .flatMap(one -> reach(one.name()).interfaces().stream())
                    .anyMatch(place -> !place.networks().isEmpty());
            boolean canReply = !reach.isComplete();
            boolean isInside = !reach.isComplete() && isAnyInNetwork;
            for (NodeReachability.ReachableInterface place :
                    reach.isComplete() ? reach.interfaces() : List.<NodeReachability.ReachableInterface>of()) {
                if (allowed.contains(place.interfaceName()) && place.families().contains(IpFamily.IPV4)) {
                    canReply = true;
                    isInside |= !place.networks().isEmpty();
                }
            }
            return (isInside ? 4 : 0) + (reach.isStarting() ? 0 : 2) + (canReply ? 1 : 0);
        }

        /** An independent implementation of the interface rule. */
        boolean hasInterface(String name) {
            NodeView node = nodes.stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            if (!(up.get(name) instanceof Interfaces.Named(Set<String> names))) {
                return true;
            }
            return advertisements.stream()
                    .filter(one -> one.selectsService(service.labels()) && one.selectsNode(node.labels()))
                    .anyMatch(one -> one.interfaces().isEmpty()
                            ? !names.isEmpty()
                            : one.interfaces().stream().anyMatch(names::contains));
        }

        boolean isCordoned(String node) {
            return nodes.stream().anyMatch(n -> n.name().equals(node) && n.unschedulable());
        }

        Cluster without(String node) {
            return withNodes(nodes.stream().filter(n -> !n.name().equals(node)).toList());
        }
    }

    @Test
    void theWinnerDoesNotDependOnInputOrder() {
        forEachCluster((cluster, random) -> {
            List<NodeView> nodes = new ArrayList<>(cluster.nodes());
            List<Layer2Advertisement> advertisements = new ArrayList<>(cluster.advertisements());
            Collections.shuffle(nodes, random);
            Collections.shuffle(advertisements, random);
            Cluster shuffled = new Cluster(
                    nodes, cluster.live(), cluster.up(), cluster.rules(), advertisements, cluster.service());
            assertEquals(cluster.decide(), shuffled.decide());
            return cluster.decide() instanceof Announce;
        });
    }

    @Test
    void removingANodeKeepsTheOrderOfTheOthers() {
        forEachCluster((cluster, random) -> {
            List<String> ranking = ranking(cluster.decide());
            for (NodeView gone : cluster.nodes()) {
                List<String> expected = new ArrayList<>(ranking);
                expected.remove(gone.name());
                assertEquals(expected, ranking(cluster.without(gone.name()).decide()));
            }
            return ranking.size() > 2;
        });
    }

    @Test
    void aNewNodeTakesOverOrNothingMoves() {
        forEachCluster((cluster, random) -> {
            Optional<String> before = cluster.decide().winnerIfAny();
            List<NodeView> more = new ArrayList<>(cluster.nodes());
            more.add(node("new", random));
            Set<String> live = new HashSet<>(cluster.live());
            live.add("new");
            Cluster grown =
                    new Cluster(more, live, cluster.up(), cluster.rules(), cluster.advertisements(), cluster.service());
            Optional<String> after = grown.decide().winnerIfAny();
            assertTrue(after.equals(before) || after.equals(Optional.of("new")), () -> before + " -> " + after);
            return after.equals(Optional.of("new"));
        });
    }

    @Test
    void onlyEligibleNodesAreRanked() {
        forEachCluster((cluster, random) -> {
            for (String name : ranking(cluster.decide())) {
                NodeView node = cluster.nodes().stream()
                        .filter(n -> n.name().equals(name))
                        .findFirst()
                        .orElseThrow();
                assertTrue(cluster.live().contains(name));
                assertTrue(cluster.rules().isClassic() || cluster.hasInterface(name));
                assertTrue(!node.networkUnavailable() || !cluster.rules().isClassic());
                assertTrue(!node.labels().containsKey(NodeView.EXCLUDE_LABEL));
                if (cluster.service().trafficPolicy() == TrafficPolicy.LOCAL) {
                    assertTrue(cluster.service().endpoints().servingNodes().contains(name));
                }
            }
            return cluster.decide() instanceof Announce;
        });
    }

    @Test
    void setSevenRanksByReadyEndpointsReachabilityAndCordonsAndBreaksTiesByHomeNode() {
        forEachCluster((cluster, random) -> {
            List<String> before = ranking(cluster.under(RuleSet.CLASSIC).decide());
            List<String> expected = new ArrayList<>(
                    before.stream().filter(cluster::hasInterface).toList());
            expected.sort(Comparator.comparing(cluster::isEnding)
                    .thenComparing(Comparator.comparingInt(cluster::rank).reversed())
                    .thenComparing(cluster::isCordoned)
                    .thenComparing(Comparator.comparingInt(cluster::preference).reversed())
                    .thenComparing(Comparator.comparing(cluster::isHome).reversed()));
            // The classic rules exclude these nodes. ElectionTest shows where they rank.
            List<String> actual =
                    new ArrayList<>(ranking(cluster.under(RuleSet.SET_7).decide()));
            cluster.nodes().stream()
                    .filter(NodeView::networkUnavailable)
                    .map(NodeView::name)
                    .forEach(actual::remove);
            assertEquals(expected, actual);
            return !expected.equals(before);
        });
    }

    @Test
    void withoutCandidatesEveryNodeIsListedOnce() {
        forEachCluster((cluster, random) -> {
            if (!(cluster.decide() instanceof Unannounced unannounced) || unannounced.reason() != Reason.NO_CANDIDATE) {
                return false;
            }
            List<String> named = new ArrayList<>();
            for (Excluded one : unannounced.excluded()) {
                named.addAll(one.nodes());
            }
            Collections.sort(named);
            assertEquals(cluster.nodes().stream().map(NodeView::name).sorted().toList(), named);
            return true;
        });
    }

    @Test
    void aPartialRankingIsAPrefixOfTheFullRanking() {
        int shorter = 0;
        int announced = 0;
        for (int seed = 0; seed < CLUSTERS / 10; seed++) {
            Random random = new Random(seed);
            Cluster cluster = cluster(random, NodeOrder.MAX_STORED_NAMES + 1 + random.nextInt(400));
            if (seed % 3 == 0) {
                List<String> names = cluster.order().nodes();
                cluster = cluster.withEndpointsOn(Set.copyOf(names.subList(names.size() - 3, names.size())));
            }
            List<String> some = ranking(cluster.decide());
            List<String> all = ranking(cluster.decide(cluster.order().complete()));
            assertEquals(all.subList(0, some.size()), some);
            assertTrue(some.size() >= Math.min(2, all.size()), some + " of " + all);
            announced += some.isEmpty() ? 0 : 1;
            shorter += some.size() < all.size() ? 1 : 0;
        }
        assertTrue(shorter > 50 && announced > shorter + 10, announced + " announced, " + shorter + " shorter");
    }

    /** Asserts a property, and returns whether the property applied to this cluster. */
    private interface Property {
        boolean holds(Cluster cluster, Random random);
    }

    private static void forEachCluster(Property property) {
        int applicable = 0;
        for (int seed = 0; seed < CLUSTERS; seed++) {
            Random random = new Random(seed);
            applicable += property.holds(cluster(random), random) ? 1 : 0;
        }
        assertTrue(applicable > CLUSTERS / 100, "too few clusters exercise the property:" + applicable);
    }

    private static List<String> ranking(Decision decision) {
        return decision instanceof Announce announce ? announce.ranking() : List.of();
    }

    private static Cluster cluster(Random random) {
        return cluster(random, 1 + random.nextInt(8));
    }

    private static Cluster cluster(Random random, int size) {
        List<NodeView> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            nodes.add(node("node-" + i, random));
        }
        List<Layer2Advertisement> advertisements = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            advertisements.add(advertisement("adv" + i, random));
        }
        return new Cluster(
                List.copyOf(nodes),
                some(nodes, node -> random.nextInt(6) > 0),
                up(nodes, random),
                RULES.get(random.nextInt(RULES.size())),
                advertisements,
                service(nodes, random));
    }

    private static Map<String, Interfaces> up(List<NodeView> nodes, Random random) {
        Map<String, Interfaces> up = new HashMap<>();
        for (NodeView node : nodes) {
            if (random.nextInt(3) > 0) {
                up.put(node.name(), Interfaces.named(someInterfaces(random)));
            }
        }
        return up;
    }

    private static Set<String> someInterfaces(Random random) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            if (random.nextInt(3) > 0) {
                names.add("eth" + i);
            }
        }
        return names;
    }

    private static NodeView node(String name, Random random) {
        String zone = random.nextBoolean() ? "east" : "west";
        Map<String, String> labels =
                random.nextInt(10) == 0 ? Map.of("zone", zone, NodeView.EXCLUDE_LABEL, "") : Map.of("zone", zone);
        return new NodeView(name, labels, random.nextInt(10) == 0, random.nextInt(5) == 0);
    }

    private static ServiceView service(List<NodeView> nodes, Random random) {
        Set<String> serving = some(nodes, node -> random.nextBoolean());
        return new ServiceView(
                "default",
                "web",
                Map.of("app", random.nextBoolean() ? "web" : "mail"),
                random.nextInt(3) == 0 ? TrafficPolicy.LOCAL : TrafficPolicy.CLUSTER,
                random.nextInt(4) == 0,
                List.of(IpAddress.ofV4(0xc633_6400 + random.nextInt(256))),
                new Endpoints(
                        random.nextInt(8) > 0 || !serving.isEmpty(),
                        serving,
                        some(nodes, node -> serving.contains(node.name()) && random.nextBoolean())),
                random.nextInt(4) == 0
                        ? Optional.empty()
                        : Optional.of(
                                new HomeNode("node-" + random.nextInt(nodes.size()), 5 + 10 * random.nextInt(5))));
    }

    private static Layer2Advertisement advertisement(String name, Random random) {
        return new Layer2Advertisement(
                name,
                List.of(),
                List.of(),
                random.nextInt(3) == 0 ? List.of(label("zone", "east")) : List.of(),
                random.nextBoolean() ? List.of("eth" + random.nextInt(3)) : List.of(),
                random.nextInt(4) == 0 ? List.of(label("app", "web")) : List.of(),
                random.nextBoolean()
                        ? List.of(new PreferredNodes(1 + random.nextInt(100), label("zone", "west")))
                        : List.of());
    }

    private static LabelSelector label(String key, String value) {
        return new LabelSelector(List.of(new Requirement(key, Operator.IN, Set.of(value))));
    }

    private static Set<String> some(List<NodeView> nodes, Predicate<NodeView> chosen) {
        Set<String> names = new HashSet<>();
        for (NodeView node : nodes) {
            if (chosen.test(node)) {
                names.add(node.name());
            }
        }
        return names;
    }
}
