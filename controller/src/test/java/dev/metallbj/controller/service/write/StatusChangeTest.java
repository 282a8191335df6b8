package dev.metallbj.controller.service.write;

import static dev.metallbj.controller.service.TestServices.fromPool;
import static dev.metallbj.controller.service.TestServices.service;
import static dev.metallbj.controller.service.TestServices.withCondition;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.text.EventReason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusChangeTest {

    private static final ServiceEvent ASSIGNED =
            ServiceEvent.normal(EventReason.IP_ALLOCATED, "Assigned IP [\"192.0.2.1\"]");
    private static final ServiceEvent CLEARED = ServiceEvent.normal(EventReason.CLEAR_ASSIGNMENT, "unassigned");
    private static final DesiredStatus GIVE =
            new DesiredStatus(List.of("192.0.2.1"), Optional.of("p"), Optional.empty());

    @Test
    void eventsOfAFailedAttemptAtTheSameWriteAreKept() {
        StatusChange first = StatusChange.of(service("web", "u1", 1), GIVE, List.of(ASSIGNED));

        StatusChange second = StatusChange.of(service("web", "u1", 2), GIVE, List.of(ASSIGNED, CLEARED))
                .after(first);

        assertEquals(List.of(ASSIGNED, CLEARED), second.events());
        assertEquals("2", second.resourceVersion());
    }

    @Test
    void eventsOfAnotherDecisionAreDropped() {
        StatusChange first = StatusChange.of(service("web", "u1", 1), GIVE, List.of(ASSIGNED));
        DesiredStatus clear = new DesiredStatus(List.of(), Optional.empty(), Optional.empty());

        assertEquals(
                List.of(CLEARED),
                StatusChange.of(service("web", "u1", 2), clear, List.of(CLEARED))
                        .after(first)
                        .events());
        assertEquals(
                List.of(),
                StatusChange.of(service("web", "u2", 2), GIVE, List.of())
                        .after(first)
                        .events(),
                "another Service of the same name");
    }

    @Test
    void aStatusIsComparedByMeaning() {
        StatusChange change = StatusChange.of(service("web", "u1", 1), GIVE, List.of());

        // The API server adds ipMode, which the Services of this test have.
        assertTrue(change.isAppliedTo(fromPool("p", service("web", "u1", 2, "192.0.2.1"))));
        assertFalse(change.isAppliedTo(service("web", "u1", 2, "192.0.2.1")), "without the annotation");
        assertFalse(change.isAppliedTo(fromPool("p", service("web", "u1", 2, "192.0.2.2"))));
        assertFalse(change.isAppliedTo(fromPool("p", service("web", "u2", 2, "192.0.2.1"))), "another Service");
    }

    @Test
    void theConditionIsPartOfTheDesiredStatus() {
        AssignedCondition full = AssignedCondition.pending(PendingReason.EXHAUSTED, "no available IPs");
        DesiredStatus pending = new DesiredStatus(List.of(), Optional.empty(), Optional.of(full));
        StatusChange change = StatusChange.of(service("web", "u1", 1), pending, List.of());

        assertFalse(change.movesAddresses(), "the addresses are not named in the patch");
        assertTrue(change.changesConditionStatus(), "it was not there");
        assertFalse(change.isAppliedTo(service("web", "u1", 2)));
        assertTrue(change.isAppliedTo(withCondition(full, service("web", "u1", 2))));

        AssignedCondition reworded = AssignedCondition.pending(PendingReason.EXHAUSTED, "none left");
        StatusChange again = StatusChange.of(
                withCondition(full, service("web", "u1", 2)),
                new DesiredStatus(List.of(), Optional.empty(), Optional.of(reworded)),
                List.of());
        assertFalse(again.changesConditionStatus(), "its time stays");
        assertFalse(again.isAppliedTo(withCondition(full, service("web", "u1", 2))));

        AssignedCondition assigned = AssignedCondition.complete("Assigned IP [\"192.0.2.1\"]");
        StatusChange give = StatusChange.of(
                withCondition(full, service("web", "u1", 2)),
                new DesiredStatus(List.of("192.0.2.1"), Optional.of("p"), Optional.of(assigned)),
                List.of());
        assertTrue(give.movesAddresses());
        assertTrue(give.changesConditionStatus());
        assertTrue(
                give.isAppliedTo(withCondition(assigned, fromPool("p", service("web", "u1", 3, "192.0.2.1")))),
                "the message of a success is not compared");
    }
}
