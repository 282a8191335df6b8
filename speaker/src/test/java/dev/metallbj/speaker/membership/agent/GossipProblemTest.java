package dev.metallbj.speaker.membership.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.Problem;
import org.junit.jupiter.api.Test;

class GossipProblemTest {
    @Test
    void everyAgentProblemHasAnEventReason() {
        for (Problem problem : Problem.values()) {
            assertEquals(problem.name(), GossipProblem.of(problem).name());
        }
    }

    @Test
    void aMessageIncludesTheSuggestedFix() {
        String message = GossipProblem.WRONG_KEY.message("packets are dropped");
        assertTrue(message.startsWith("packets are dropped. ") && message.contains("secretkey"), message);
        assertEquals("UDP is blocked", GossipProblem.UDP_BLOCKED.message("UDP is blocked"));
    }
}
