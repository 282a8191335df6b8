package dev.metallbj.controller.bootstrap.conflict;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConflictingControllerTest {
    /** The suggested command depends on what owns the Pod. */
    @ParameterizedTest
    @CsvSource({
        "one, controller, false, kubectl -n lb delete deployment/controller (",
        "'', controller, false, kubectl -n lb delete deployment/controller (",
        "one, ours, false, kubectl -n lb rollout status deployment/ours",
        "one, '', false, kubectl -n lb delete pod/one",
        "one, controller, true, kubectl -n lb delete pod/one --force",
    })
    void messageEndsWithTheCommandThatFixesTheConflict(
            String pod, String deployment, boolean beingDeleted, String command) {
        String message = new ConflictingController(pod, deployment, "v0.15.2", beingDeleted).message("lb", "ours");
        assertTrue(message.contains(command), message);
        assertTrue(message.contains("MetalLB v0.15.2"), message);
        assertTrue(message.contains("assigns no IPs"), message);
    }
}
