package dev.metallbj.speaker.layer2.probe;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ProofPreloaderTest {
    /** An exchange that ended early would leave the remaining code unloaded. */
    @Test
    void theExchangeEndsWithAnAcceptedProof() {
        assertTrue(ProofPreloader.run());
    }
}
