package dev.metallbj.speaker.layer2.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.text.SpeakerFact;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AnnouncerProblemTrackerTest {
    @Test
    void aFactReplacesOnlyItsOwnSubjectsAndIsReportedOnce() {
        var tracker = new AnnouncerProblemTracker();
        tracker.setFact(SpeakerFact.INTERFACE_SILENT, Set.of("eth1"));
        tracker.setFact(SpeakerFact.NOT_READY_MEMBER, Set.of("a", "b"));
        assertEquals(3, tracker.take().size());

        tracker.setFact(SpeakerFact.NOT_READY_MEMBER, Set.of("a", "b"));
        assertFalse(tracker.haveChanged());

        tracker.setFact(SpeakerFact.NOT_READY_MEMBER, Set.of("b"));
        assertTrue(tracker.haveChanged());
        assertEquals(
                List.of("InterfaceSilent eth1", "NotReadyMember b"),
                tracker.take().stream()
                        .map(problem -> problem.kind() + " " + problem.subject())
                        .toList());
    }
}
