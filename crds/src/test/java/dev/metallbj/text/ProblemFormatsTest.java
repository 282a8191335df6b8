package dev.metallbj.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.text.ProblemFormats.ConflictingHost;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProblemFormatsTest {
    @ParameterizedTest
    @ValueSource(strings = {"eth0", "bond0.100", "odd)name"})
    void aConflictSurvivesARoundTrip(String interfaceName) {
        ConflictingHost host = new ConflictingHost("02:00:00:00:00:99", interfaceName);
        String message = ProblemFormats.formatConflict(host);
        assertEquals(Optional.of(host), ProblemFormats.parseConflict(message));
        assertEquals(Optional.of(host), ProblemFormats.parseConflict(message + ", so it is not announced"));
    }

    @Test
    void aPeerSurvivesARoundTrip() {
        assertEquals(Optional.of("tor"), ProblemFormats.parsePeer(ProblemFormats.formatPeer("tor")));
    }

    @Test
    void otherStringsAreNotParsed() {
        assertEquals(Optional.empty(), ProblemFormats.parseConflict(""));
        assertEquals(Optional.empty(), ProblemFormats.parsePeer("eth0"));
    }
}
