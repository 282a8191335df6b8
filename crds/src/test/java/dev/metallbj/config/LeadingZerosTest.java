package dev.metallbj.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeadingZerosTest {
    @ParameterizedTest
    @CsvSource({"192.0.2.010, 192.0.2.10", "192.000.002.100, 192.0.2.100", "::ffff:0192.0.2.1, ::ffff:192.0.2.1"})
    void suggestsTheAddressWithoutThem(String text, String corrected) {
        assertEquals(
                Optional.of("has a leading zero, which some programs read as an octal number; use " + corrected),
                LeadingZeros.explain(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.100", "2001:0db8::1", "192.0.2.0300", "router.01", ""})
    void explainsNothingElse(String text) {
        assertEquals(Optional.empty(), LeadingZeros.explain(text));
    }
}
