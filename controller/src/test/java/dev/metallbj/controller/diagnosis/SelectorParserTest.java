package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.diagnosis.render.RequestException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorParserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                | true
            app=web                           | true
            app == web, tier                  | true
            app!=web                          | false
            other!=web,!other                 | true
            tier=                             | true
            app in (db, web),tier notin (a,b) | true
            app notin (web)                   | false
            """)
    void matchesAsKubectlDoes(String selector, boolean matches) throws RequestException {
        assertEquals(matches, SelectorParser.parse(selector).matches(Map.of("app", "web", "tier", "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a,", "=b", "a=b=c", "a in (b", "a=<b>", "!a=b"})
    void rejectsMalformedSelectors(String selector) {
        assertThrows(RequestException.class, () -> SelectorParser.parse(selector));
    }

    @Test
    void anyTextIsParsedOrRejectedWithAMessage() {
        long seed = Long.getLong("fuzz.seed", 4_711L);
        Random random = new Random(seed);
        List<String> tokens = List.of("a", "b/c", "=", "!", ",", "(", ")", " ", " in ", " notin ", "*", "\n");
        for (int i = 0; i < 5_000; i++) {
            String text = random.ints(1 + random.nextInt(8), 0, tokens.size())
                    .mapToObj(tokens::get)
                    .collect(Collectors.joining());
            try {
                assertEquals(
                        text.isBlank(),
                        SelectorParser.parse(text).requirements().isEmpty(),
                        "seed " + seed + ": " + text);
            } catch (RequestException e) {
                assertTrue(
                        String.valueOf(e.getMessage()).startsWith("invalid label selector"),
                        "seed " + seed + ": " + text);
            }
        }
    }
}
