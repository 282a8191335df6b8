package dev.metallbj.crd.bgp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.MetallbResource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Parses objects with seeded random values in any field, as they can be stored without a schema.
 * {@code -Dfuzz.inputs=N} sets the number of objects.
 */
class BgpParserFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 5_000);
    private static final long SEED = Long.getLong("fuzz.seed", 4271);
    private static final String PASSWORD = "hunter2";
    private static final List<Class<? extends MetallbResource>> KINDS =
            List.of(BGPPeer.class, BGPAdvertisement.class, Community.class, BFDProfile.class);
    private static final JsonNode SPECS = yaml("""
    - {myASN: 1, peerASN: 2, peerAddress: "2001:db8::1", peerPort: 179, holdTime: 1m30s, keepaliveTime: 1.5s, connectTime: 2s, vrf: red,
       routerID: 192.0.2.7, password: hunter2, passwordSecret: {}, bfdProfile: x, ebgpMultiHop: true,
       nodeSelectors: [{matchLabels: {rack: a}, matchExpressions: [{key: rack, operator: In, values: [a]}]}]}
    - {ipAddressPools: [main], aggregationLength: 24, aggregationLengthV6: 64, localPref: 5, asPathPrepend: 3, peers: [x], communities: [one, "1:2"]}
    - {communities: [{name: one, value: "large:1:2:4294967295"}]}
    - {receiveInterval: 10, detectMultiplier: 2, echoMode: true, minimumTtl: 1}
    """);
    private static final JsonNode VALUES = yaml("""
    [null, true, 0, -1, 33, 4294967296, 99999999999999999999, 1.5, 1.0e+300, "", " ", "0s", "2562047h", "9999999999h", "0.1ns", "::",
     [], [null], [[]], [1], {}, {name: x}, {password: hunter2}, [{}]]
    """);
    private static final String TYPED = "0123456789:.-smh% é";

    private final Random random = new Random(SEED);

    @Test
    void malformedObjectsNeverThrowLeakPasswordsOrAffectOtherPeers() {
        ParserFixture cluster = new ParserFixture();
        cluster.apply(BGPPeer.class, "good", "{myASN: 1, peerASN: 2, peerAddress: 192.0.2.1}");
        Peer good = cluster.parse().config().peers().getFirst();
        int rejected = 0;
        for (int i = 0; i < INPUTS; i++) {
            int kind = random.nextInt(KINDS.size());
            JsonNode spec = mutated(SPECS.get(kind));
            String json = "{\"metadata\": {\"name\": \"x\"}, \"spec\": " + spec + "}";
            cluster.put(ParserFixture.SERIALIZATION.unmarshal(json, KINDS.get(kind)));
            ParsedBgp parsed = cluster.parse();
            assertTrue(parsed.config().peers().contains(good), json);
            assertFalse(parsed.toString().contains(PASSWORD), json);
            assertEquals(parsed, cluster.parse(), json);
            rejected += parsed.problems().isEmpty() ? 0 : 1;
        }
        assertTrue(rejected > 0 && rejected < INPUTS, rejected + " objects were rejected");
    }

    private JsonNode mutated(JsonNode json) {
        int choice = random.nextInt(25);
        if (choice == 0) {
            return VALUES.get(random.nextInt(VALUES.size()));
        }
        if (json.isObject()) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            json.properties()
                    .forEach(field -> object.set(
                            choice == 1 ? mistyped(field.getKey()) : field.getKey(), mutated(field.getValue())));
            return object;
        }
        if (json.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(json.valueStream().map(this::mutated).toList());
        }
        return choice == 1 ? JsonNodeFactory.instance.textNode(mistyped(json.asText())) : json;
    }

    private String mistyped(String text) {
        return new StringBuilder(text)
                .insert(random.nextInt(text.length() + 1), TYPED.charAt(random.nextInt(TYPED.length())))
                .toString();
    }

    private static JsonNode yaml(String list) {
        return ParserFixture.SERIALIZATION
                .unmarshal("list:\n" + list.indent(2), JsonNode.class)
                .get("list");
    }
}
