package dev.metallbj.runtime.kubernetes.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Evaluates seeded random entries of NO_PROXY. {@code -Dfuzz.inputs=N} sets the count. */
class NoProxyListFuzzTest {

    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final List<String> HOSTS = List.of("api.example.com", "192.0.2.1", "2001:db8::1");
    private static final List<String> PARTS = List.of(
            "api.example.com example.com 192.0.2.1 2001:db8::1 ::ffff: * . : :443 / /0 /24 /120 /999 [ ] % _ ä \t"
                    .split(" "));

    private final Random random = new Random(Long.getLong("fuzz.seed", 3128));

    @Test
    void noEntryAffectsAnother() {
        int matches = 0;
        for (int i = 0; i < INPUTS; i++) {
            String host = HOSTS.get(random.nextInt(HOSTS.size()));
            String first = entry();
            String second = entry();
            boolean expected = NoProxyList.exempts(first, host, 443) || NoProxyList.exempts(second, host, 443);
            assertEquals(expected, NoProxyList.exempts(first + ", " + second, host, 443), first + ", " + second);
            assertTrue(NoProxyList.exempts(first + "," + host, host, 443), first);
            matches += expected ? 1 : 0;
        }
        assertTrue(matches > 0 && matches < INPUTS / 2, matches + " of " + INPUTS + " lists matched");
    }

    private String entry() {
        StringBuilder entry = new StringBuilder();
        for (int parts = random.nextInt(5); parts > 0; parts--) {
            entry.append(PARTS.get(random.nextInt(PARTS.size())));
        }
        return entry.toString();
    }
}
