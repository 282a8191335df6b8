package dev.metallbj.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.runtime.report.Move.Cause;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveTest {
    @Test
    void annotationsRoundTrip() {
        for (Cause cause : Cause.values()) {
            Move known = new Move(Optional.of("node-a"), cause, Optional.of(Duration.ofMillis(312)));
            Move unknown = new Move(Optional.empty(), cause, Optional.empty());
            assertEquals(Optional.of(known), Move.of(known.annotations()));
            assertEquals(Optional.of(unknown), Move.of(unknown.annotations()));
        }
    }

    @Test
    void unrelatedAnnotationsAreIgnored() {
        assertEquals(Optional.empty(), Move.of(Map.of("metallb.io/silent-millis", "7")));
        assertEquals(
                Optional.of(new Move(Optional.empty(), Cause.RULES, Optional.of(Duration.ZERO))),
                Move.of(Map.of("metallb.io/move-cause", "<b>whim</b>", "metallb.io/silent-millis", "-1")));
    }
}
