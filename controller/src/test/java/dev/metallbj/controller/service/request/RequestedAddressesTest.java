package dev.metallbj.controller.service.request;

import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.service.request.RequestedAddresses.Invalid;
import dev.metallbj.controller.service.request.RequestedAddresses.Specific;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of requested IPs, including typical typing and pasting mistakes. */
class RequestedAddressesTest {
    private static final String ANNOTATION = "metallb.io/loadBalancerIPs";
    private static final String WHITESPACE = " \t\n\u00a0\u2007\u2009\u202f\u3000\u200b\ufeff";

    private static RequestedAddresses list(String text) {
        return RequestedAddresses.of(
                svc("web").annotated(Map.of(ANNOTATION, text)).view());
    }

    private static RequestedAddresses single(String text) {
        return RequestedAddresses.of(svc("web").requests(text).view());
    }

    private static Specific these(String... addresses) {
        return new Specific(List.of(addresses).stream().map(IpAddress::parse).toList());
    }

    @Test
    void ignoresAllKindsOfWhitespace() {
        Random random = new Random(1123);
        for (int i = 0; i < 5_000; i++) {
            String one = randomWhitespace(random) + "192.0.2.7" + randomWhitespace(random);
            String two = randomWhitespace(random) + "2001:db8::7" + randomWhitespace(random);
            assertEquals(these("192.0.2.7"), single(one));
            assertEquals(these("192.0.2.7"), list(one));
            assertEquals(these("192.0.2.7", "2001:db8::7"), list(one + "," + two));
        }
    }

    private static String randomWhitespace(Random random) {
        StringBuilder whitespace = new StringBuilder();
        for (int length = random.nextInt(3); length > 0; length--) {
            whitespace.append(WHITESPACE.charAt(random.nextInt(WHITESPACE.length())));
        }
        return whitespace.toString();
    }

    @ParameterizedTest
    @CsvSource(
            ignoreLeadingAndTrailingWhitespace = false,
            delimiter = '|',
            value = {
                " |an address is missing; specify one address, or two separated by a comma",
                "192.0.2.7,|an address is missing; specify one address, or two separated by a comma",
                "192.0.2.7\u00a0192.0.2.8|\"192.0.2.7\u00a0192.0.2.8\" contains spaces; separate addresses with a comma",
                "192.0.2.\uff17|\"192.0.2.\uff17\" has U+FF17 (FULLWIDTH DIGIT SEVEN) after \"192.0.2.\", instead of \"7\"; use 192.0.2.7",
                "192.0.\u200b2.7|\"192.0.\u200b2.7\" has U+200B (ZERO WIDTH SPACE) after \"192.0.\", which is invisible; use 192.0.2.7",
                "192.0.2.7\u2013192.0.2.9|\"192.0.2.7\u2013192.0.2.9\" is not an IPv4 or IPv6 address",
            })
    void explainsInvalidRequests(String text, String problem) {
        assertEquals(new Invalid("invalid metallb.io/loadBalancerIPs: \"" + text + "\": " + problem), list(text));
        if (!text.endsWith(",")) {
            assertEquals(new Invalid("invalid spec.loadBalancerIP \"" + text + "\": " + problem), single(text));
        }
    }

    @Test
    void randomInputIsParsedOrExplained() {
        String alphabet = "0129af.:,/%- \u00a0\u2013\uff11\u200b\ud83d\ude00\u0000";
        Random random = new Random(4291);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder("192.0.2.7");
            for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
                text.insert(random.nextInt(text.length()), alphabet.charAt(random.nextInt(alphabet.length())));
            }
            if (!(list(text.toString()) instanceof Specific)) {
                Invalid invalid = assertInstanceOf(Invalid.class, list(text.toString()));
                assertFalse(invalid.problem().isBlank());
            }
        }
    }
}
