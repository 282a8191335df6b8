package dev.metallbj.runtime.kubernetes.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ResponseParserFuzzTest {

    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final String TELLING = "|\n\r :;-09fF";
    private static final List<String> SEEDS = List.of(
            "HTTP/1.1 200 OK|Content-Length: 12|Connection: close||hello, world",
            "HTTP/1.1 100 Continue||HTTP/1.1 200 OK|Transfer-Encoding: chunked||5;a=b|hello|a|0123456789|0|T: v||");

    @Test
    void anyInputMeansTheSameInPiecesOfAnySize() {
        Random random = new Random(9112);
        for (int i = 0; i < INPUTS; i++) {
            StringBuilder text = new StringBuilder(SEEDS.get(i % SEEDS.size()));
            for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                char next = random.nextBoolean()
                        ? (char) random.nextInt(256)
                        : TELLING.charAt(random.nextInt(TELLING.length()));
                text.replace(at, at + random.nextInt(3), String.valueOf(next).repeat(random.nextInt(3)));
            }
            String input = text.toString();
            assertEquals(Parsed.of("GET", input, 1_000), Parsed.of("GET", input, 1 + random.nextInt(9)), input);
        }
    }
}
