package dev.metallbj.config.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpRange;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Parses seeded random variants of entries, as users type and paste them. {@code -Dfuzz.inputs=N} sets the count. */
class AddressEntryFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final long SEED = Long.getLong("fuzz.seed", 4632);
    private static final String[] VALID_ENTRIES = {
        "192.0.2.0/28", "192.0.2.10-192.0.2.20", "2001:db8::/120", "2001:db8::1-2001:db8::f", "192.0.2.7/32"
    };
    private static final String WHITESPACE =
            " \t\n\r\u00a0\u0085\u1680\u2002\u2007\u2009\u2028\u202f\u205f\u3000\u200b\u200e\u2060\ufeff";
    private static final String DASHES = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\ufe58\ufe63\uff0d";
    private static final String MUTATION_CHARACTERS =
            "0189afx.:/%-,; \u00a0\u2013\u2212\u200b\uff11\uff0e\u0663\u00e9\ud83d\ude00\u0000";
    private static final Pattern SUGGESTION_PATTERN = Pattern.compile("; use ([0-9a-f.:/-]+)$");

    private final Random random = new Random(SEED);

    @Test
    void ignoresWhitespaceAroundAnEntryAndItsHyphen() throws InvalidTextException {
        for (int i = 0; i < INPUTS; i++) {
            String good = VALID_ENTRIES[random.nextInt(VALID_ENTRIES.length)];
            String written = randomWhitespace()
                    + good.replace("-", randomWhitespace() + "-" + randomWhitespace())
                    + randomWhitespace();
            assertEquals(AddressEntry.parse(good), AddressEntry.parse(written), () -> escaped(written));
        }
    }

    @Test
    void namesUnicodeDashesAndSuggestsTheIntendedRange() throws InvalidTextException {
        for (int i = 0; i < INPUTS; i++) {
            char dash = DASHES.charAt(random.nextInt(DASHES.length()));
            String written = randomWhitespace() + "192.0.2.1" + randomWhitespace() + dash + randomWhitespace()
                    + "192.0.2.9" + randomWhitespace();
            String explanation = assertThrows(
                            InvalidTextException.class, () -> AddressEntry.parse(written), () -> escaped(written))
                    .explanation();
            Matcher advice = SUGGESTION_PATTERN.matcher(explanation);
            assertTrue(advice.find(), explanation);
            assertEquals(AddressEntry.parse("192.0.2.1-192.0.2.9"), AddressEntry.parse(advice.group(1)));
        }
    }

    @Test
    void explainsInvalidEntriesAndSuggestsOnlyValidOnes() throws InvalidTextException {
        int rejected = 0;
        for (int i = 0; i < INPUTS; i++) {
            String written = mutated(VALID_ENTRIES[random.nextInt(VALID_ENTRIES.length)]);
            AddressEntry.warning(written);
            try {
                IpRange range = AddressEntry.parse(written);
                assertEquals(range, AddressEntry.parse(range.toString()), () -> escaped(written));
            } catch (InvalidTextException e) {
                rejected++;
                assertFalse(e.explanation().isBlank());
                Matcher advice = SUGGESTION_PATTERN.matcher(e.explanation());
                if (advice.find()) {
                    AddressEntry.parse(advice.group(1));
                }
            }
        }
        assertTrue(rejected > INPUTS / 10 && rejected < INPUTS, rejected + " of " + INPUTS + " inputs were rejected");
    }

    private String mutated(String good) {
        StringBuilder text = new StringBuilder(good);
        for (int changes = random.nextInt(4); changes > 0; changes--) {
            int at = random.nextInt(text.length());
            char odd = MUTATION_CHARACTERS.charAt(random.nextInt(MUTATION_CHARACTERS.length()));
            switch (random.nextInt(3)) {
                case 0 -> text.insert(at, odd);
                case 1 -> text.setCharAt(at, odd);
                default -> text.insert(at, VALID_ENTRIES[random.nextInt(VALID_ENTRIES.length)]);
            }
        }
        return text.toString();
    }

    private String randomWhitespace() {
        StringBuilder randomWhitespace = new StringBuilder();
        for (int length = random.nextInt(3); length > 0; length--) {
            randomWhitespace.append(WHITESPACE.charAt(random.nextInt(WHITESPACE.length())));
        }
        return randomWhitespace.toString();
    }

    /** Escapes invisible and non-ASCII characters for failure messages. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.chars().forEach(c -> escaped.append(c > ' ' && c < 0x7f ? Character.toString(c) : "\\u%04x".formatted(c)));
        return escaped.toString();
    }
}
