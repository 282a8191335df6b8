package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.vectors.Vectors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Runs every case of {@code election.json} and {@code election-order.json}. */
final class ElectionVectorsTest {
    @Test
    void electsTheSameNodeAsMetalLb() {
        int cases = 0;
        int announced = 0;
        for (JsonNode c : Vectors.cases("election.json")) {
            ElectionCase input = ElectionCase.of(c);
            Decision decision = decide(input, RuleSet.CLASSIC);
            check(input, decision, c.get("expect"));
            cases++;
            announced += decision instanceof Announce ? 1 : 0;
        }
        System.out.println("election.json: " + cases + " cases, a node announces in " + announced);
    }

    @Test
    void ruleSet016ElectsTheSameNodeAsMetalLb0161() {
        int differing = 0;
        for (JsonNode c : Vectors.cases("election.json")) {
            ElectionCase input = ElectionCase.of(c);
            JsonNode expect = c.get("expect");
            Decision decision = decide(input, RuleSet.CLASSIC_0_16);
            assertEquals(textOrEmpty(expect.get("winner_0_16_1")), decision.winnerIfAny(), input.id());
            differing += expect.get("winner_0_16_1").equals(expect.get("winner")) ? 0 : 1;
        }
        System.out.println("election.json: a different winner under 0.16.1 in " + differing + " cases");
    }

    @Test
    void nodesAreOrderedByTheHash() {
        int cases = 0;
        for (JsonNode c : Vectors.cases("election-order.json")) {
            IpAddress ip = IpAddress.parse(c.get("ip").textValue());
            assertEquals(c.get("canonical").textValue(), ip.toString());
            List<String> order = ElectionCase.texts(c.get("order"));
            List<String> nodes = ElectionCase.texts(c.get("nodes"));
            assertEquals(order, NodeOrder.of(ip, nodes).nodes());
            assertEquals(order, orderIncrementally(ip, nodes).nodes());
            cases++;
        }
        System.out.println("election-order.json: " + cases + " cases");
    }

    /** Builds the node order incrementally, one node at a time. */
    private static NodeOrder orderIncrementally(IpAddress ip, List<String> nodes) {
        NodeOrder order = NodeOrder.of(ip, List.of());
        TreeSet<String> present = new TreeSet<>();
        for (String node : nodes) {
            present.add(node);
            order = order.withNodes(present);
        }
        return order;
    }

    private static Decision decide(ElectionCase input, RuleSet rules) {
        return Election.decide(input.service(), input.config(), input.snapshot(rules), input.order());
    }

    private static void check(ElectionCase input, Decision decision, JsonNode expect) {
        String id = input.id();
        assertEquals(textOrEmpty(expect.get("winner")), decision.winnerIfAny(), id);
        Optional<Placement> placement = Placement.of(input.config(), input.service());
        assertEquals(textOrEmpty(expect.get("pool")), placement.map(Placement::pool), id);
        if (placement.isEmpty()) {
            assertEquals(new Unannounced(Reason.IP_NOT_ALLOWED, List.of()), decision, id);
            assertEquals(expect.get("reason").textValue(), Reason.IP_NOT_ALLOWED.toString(), id);
            return;
        }
        assertEquals(expect.get("hashIP").textValue(), input.order().ip().toString(), id);
        if (decision instanceof Announce announce) {
            assertEquals(expect.get("pool").textValue(), announce.pool(), id);
            assertEquals(interfaces(expect.get("interfaces")), interfaces(announce.interfaces()), id);
        } else {
            assertTrue(expect.path("interfaces").isMissingNode(), id);
        }
        checkRoles(input, decision, placement.get(), expect);
    }

    private static void checkRoles(ElectionCase input, Decision decision, Placement placement, JsonNode expect) {
        TreeSet<String> roles = new TreeSet<>();
        for (Map.Entry<String, JsonNode> node : expect.get("perNode").properties()) {
            String role = role(node.getKey(), decision, input, placement);
            assertEquals(node.getValue().textValue(), role, input.id() + " at " + node.getKey());
            roles.add(role);
        }
        if (decision instanceof Unannounced) {
            assertEquals(ElectionCase.texts(expect.get("reasons")), new ArrayList<>(roles), input.id());
        }
    }

    /** Returns what MetalLB's speaker on the node logs: "announce", or its reason for not announcing. */
    private static String role(String name, Decision decision, ElectionCase input, Placement placement) {
        if (decision.winnerIfAny().equals(Optional.of(name))) {
            return "announce";
        }
        if (decision instanceof Unannounced failed && failed.reason() != Reason.NO_CANDIDATE) {
            return failed.reason() == Reason.NO_ENDPOINTS
                    ? "notOwner"
                    : failed.reason().toString();
        }
        boolean isSelected = input.snapshot(RuleSet.CLASSIC)
                .node(name)
                .map(node -> placement.advertisements().stream()
                        .anyMatch(
                                one -> one.selectsService(input.service().labels()) && one.selectsNode(node.labels())))
                .orElse(false);
        return isSelected ? "notOwner" : Reason.NO_MATCHING_ADVERTISEMENT.toString();
    }

    private static Optional<String> textOrEmpty(JsonNode text) {
        return Optional.ofNullable(text.textValue());
    }

    private static String interfaces(JsonNode expected) {
        return expected.isTextual()
                ? expected.textValue()
                : ElectionCase.texts(expected).toString();
    }

    private static String interfaces(Interfaces interfaces) {
        return switch (interfaces) {
            case Interfaces.All _ -> "all";
            case Interfaces.Named(var names) -> new TreeSet<>(names).toString();
        };
    }
}
