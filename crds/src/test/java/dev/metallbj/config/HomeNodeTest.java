package dev.metallbj.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HomeNodeTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final long SEED = Long.getLong("fuzz.seed", 518);
    private static final String MUTATION_CHARACTERS = "az09@@.-+ _/A\t\u00a0\u200b\u0663\uff11\u00e9\u0000";

    @ParameterizedTest
    @CsvSource({
        "node-1@4711,          node-1,          4711",
        "node-1.example.com@0, node-1.example.com, 0",
        "node-1,               node-1,          5000",
        "' node-1@7\t',        node-1,          7",
        "node-1@0007,          node-1,          7",
    })
    void parsesTheNodeAndRevision(String annotation, String name, long revision) {
        assertEquals(Optional.of(new HomeNode(name, revision)), HomeNode.parse(annotation, 5000));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "  ",
                "@",
                "@17",
                "node@",
                "node@x",
                "node@-1",
                "node@+1",
                "node@1 7",
                "node@1@2",
                "node@\u0663",
                "node@9223372036854775808",
                "Node@1",
                "-node@1",
                "a node@1",
                "a/b@1"
            })
    void rejectsMalformedValues(String annotation) {
        assertEquals(Optional.empty(), HomeNode.parse(annotation, 5000));
    }

    @Test
    void capsTheRevisionAtTheServicesResourceVersion() {
        assertEquals(Optional.of(new HomeNode("a", 5000)), HomeNode.parse("a@900000", 5000));
        assertEquals(Optional.of(new HomeNode("a", 900_000)), HomeNode.parse("a@900000", 0));
        assertEquals(Optional.of(new HomeNode("a", 0)), HomeNode.parse("a", 0));
    }

    @Test
    void theCanonicalFormIncludesAUsableRevision() {
        assertEquals("a@17", HomeNode.parse("a@17", 5000).orElseThrow().text());
        assertEquals("a@5000", HomeNode.parse("a", 5000).orElseThrow().text());
        assertEquals("a@5000", HomeNode.parse("a@900000", 5000).orElseThrow().text());
    }

    @Test
    void parsedValuesSurviveARoundTrip() {
        Random random = new Random(SEED);
        int named = 0;
        for (int i = 0; i < INPUTS; i++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "node-1.example@4711" : "n2");
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, Math.min(text.length(), at + random.nextInt(3)), "");
                text.insert(
                        Math.min(at, text.length()),
                        MUTATION_CHARACTERS.charAt(random.nextInt(MUTATION_CHARACTERS.length())));
            }
            long revision = random.nextInt(3) * 3000L;
            Optional<HomeNode> home = HomeNode.parse(text.toString(), revision);
            if (home.isPresent()) {
                named++;
                assertTrue(home.get().revision() >= 0);
                assertTrue(revision == 0 || home.get().revision() <= revision);
                assertEquals(home, HomeNode.parse(home.get().text(), revision));
            }
        }
        assertTrue(named > INPUTS / 10 && named < INPUTS, named + " of " + INPUTS + " inputs named a node");
    }
}
