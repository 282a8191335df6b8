package dev.metallbj.controller.allocator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SuggestedFixTest {
    @ParameterizedTest
    @EnumSource(SuggestedFix.class)
    void aFixSurvivesARoundTripEvenIfASentenceFollows(SuggestedFix fix) {
        for (String rest : List.of("", " It previously had [\"192.0.2.1\"]")) {
            String message = fix.appendTo("no available IPs") + rest;
            assertEquals(Optional.of(fix), SuggestedFix.in(message));
            assertEquals("no available IPs." + rest, fix.removeFrom(message));
        }
    }

    @Test
    void anotherLastSentenceIsNotAFix() {
        assertEquals(Optional.empty(), SuggestedFix.in("unknown pool \"a\". It previously had [\"192.0.2.1\"]"));
    }
}
