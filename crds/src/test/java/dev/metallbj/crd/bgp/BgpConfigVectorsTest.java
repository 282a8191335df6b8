package dev.metallbj.crd.bgp;

import static dev.metallbj.crd.VectorResources.objects;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.CommunityValue;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.vectors.Vectors;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Compares validation with MetalLB's FRR mode ({@code bgp-config.json}). The constants list the intended differences.
 */
class BgpConfigVectorsTest {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    /**
     * These are accepted here, because sessions are independent of each other and well-known communities have names.
     */
    private static final Set<String> ACCEPTED_HERE = Set.of(
            "two peers with one address and different sources",
            "two peers with one address and different ports",
            "two peers with different router IDs",
            "two peers with different local ASNs",
            "a well-known name");

    /** MetalLB treats these as 0 or lets them overflow. */
    private static final Set<String> BAD_HOLD_TIMES = Set.of("hold time under a second", "hold time above 16 bits");

    private record Case(JsonNode json, BgpObjects objects, List<Pool> pools, List<Map<String, String>> nodes) {
        String note() {
            return json.get("note").asText();
        }

        @Override
        public String toString() {
            return json.get("id").asText() + " (" + note() + ")";
        }
    }

    @Test
    void speakersAcceptAndRejectTheSameObjectsAsMetalLb() {
        List<Case> cases = cases();
        List<Map<String, String>> anyNodes =
                cases.stream().flatMap(one -> one.nodes().stream()).distinct().toList();
        assertAll(cases.stream().map(one -> () -> checkSpeakers(one, anyNodes)));
    }

    @Test
    void webhooksRejectTheSameObjectsAsMetalLb() {
        assertAll(cases().stream().map(one -> () -> checkWebhooks(one)));
    }

    private static void checkSpeakers(Case one, List<Map<String, String>> anyNodes) {
        List<ParsedBgp> parsed = parse(one, one.nodes());
        List<ConfigProblem> problems = problems(parsed);
        JsonNode verdict = one.json().at("/expect/frr");
        if (BAD_HOLD_TIMES.contains(one.note())) {
            assertNamed(one, problems, "BGPPeer ", "holdTime");
        } else if (verdict.get("accepted").asBoolean()) {
            assertEquals(List.of(), problems, one::toString);
            parsed.forEach(each -> checkMeaning(one, each.config()));
        } else if (ACCEPTED_HERE.contains(one.note())) {
            assertEquals(List.of(), problems, one::toString);
        } else {
            if (problems.isEmpty() && !one.note().startsWith("two ")) {
                // The invalid object selects none of the case's nodes, so it is reported only with more nodes.
                problems = problems(parse(one, anyNodes));
            }
            // Which of two conflicting objects is reported depends on their order.
            String name =
                    one.note().startsWith("two ") ? "" : verdict.path("name").asText();
            assertNamed(
                    one,
                    problems,
                    verdict.get("kind").asText() + " " + name,
                    verdict.path("field").asText());
        }
    }

    private static List<ParsedBgp> parse(Case one, List<Map<String, String>> nodes) {
        return nodes.stream()
                .map(labels -> BgpParser.parse(one.objects(), one.pools(), labels, BgpConfig.EMPTY))
                .toList();
    }

    private static List<ConfigProblem> problems(List<ParsedBgp> parsed) {
        return parsed.stream().flatMap(each -> each.problems().stream()).toList();
    }

    private static void assertNamed(Case one, List<ConfigProblem> problems, String object, String field) {
        assertTrue(
                problems.stream()
                        .anyMatch(problem -> problem.object().startsWith(object)
                                && List.of(problem.field().split("\\W")).contains(field)),
                () -> one + ": " + object + " " + field + " is not in " + problems);
    }

    private static void checkMeaning(Case one, BgpConfig config) {
        JsonNode expected = one.json().at("/expect/parsed");
        for (Peer peer : config.peers()) {
            JsonNode times = expected.get("peers").get(peer.name());
            assertEquals(times.path("holdTime").asLong(90), peer.timers().hold().toSeconds(), one::toString);
            assertEquals(
                    times.path("keepaliveTime").asLong(30),
                    peer.timers().keepalive().toSeconds(),
                    one::toString);
        }
        for (Advertisement advertisement : config.advertisements()) {
            for (Pool pool : one.pools()) {
                assertEquals(
                        texts(expected.get("pools").path(pool.name())).contains(advertisement.name()),
                        advertisement.pools().contains(pool.name()),
                        one::toString);
            }
            if (!advertisement.pools().isEmpty()) {
                assertEquals(
                        texts(expected.get("communities").get(advertisement.name())),
                        advertisement.communities().stream()
                                .map(CommunityValue::toString)
                                .collect(Collectors.toSet()),
                        one::toString);
            }
        }
    }

    private static void checkWebhooks(Case one) {
        Set<String> expected = texts(one.json().at("/expect/webhookRefuses/frr"));
        if (BAD_HOLD_TIMES.contains(one.note()) || one.note().equals("password and Secret")) {
            expected = Set.of("BGPPeer");
        } else if (ACCEPTED_HERE.contains(one.note())) {
            expected = Set.of();
        }
        BgpObjects all = one.objects();
        List<BgpReview> reviews = new ArrayList<>();
        all.peers().forEach(peer -> reviews.add(BgpReview.of(peer, all.peers())));
        all.communities().forEach(community -> reviews.add(BgpReview.of(community, all.communities())));
        all.advertisements()
                .forEach(each -> reviews.add(BgpReview.of(each, all.advertisements(), one.pools(), all.communities())));
        Set<String> rejecting = reviews.stream()
                .flatMap(review -> review.problemsOn(one.nodes()).stream())
                .map(problem -> problem.object().split(" ", 2)[0])
                .collect(Collectors.toSet());
        assertEquals(expected, rejecting, one::toString);
    }

    private static List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (JsonNode json : Vectors.cases("bgp-config.json")) {
            Map<String, BgpObjects.PasswordSecret> secrets = new HashMap<>();
            for (JsonNode secret : json.path("secrets")) {
                secrets.put(
                        secret.get("name").asText(),
                        new BgpObjects.PasswordSecret(
                                secret.path("type").asText(),
                                Optional.ofNullable(secret.at("/data/password").textValue())));
            }
            BgpObjects objects = new BgpObjects(
                    objects(json, "bgpPeers", BGPPeer.class),
                    objects(json, "bgpAdvertisements", BGPAdvertisement.class),
                    objects(json, "communities", Community.class),
                    objects(json, "bfdProfiles", BFDProfile.class),
                    secrets);
            ParsedConfig.Valid pools = assertInstanceOf(
                    ParsedConfig.Valid.class,
                    ConfigParser.parse(objects(json, "ipAddressPools", IPAddressPool.class), List.of()));
            List<Map<String, String>> nodes = new ArrayList<>();
            json.get("nodes")
                    .forEach(node -> nodes.add(
                            SERIALIZATION.convertValue(node, ObjectMeta.class).getLabels()));
            cases.add(new Case(json, objects, pools.config().pools(), nodes));
        }
        assertFalse(cases.isEmpty(), "no cases");
        return cases;
    }

    private static Set<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }
}
