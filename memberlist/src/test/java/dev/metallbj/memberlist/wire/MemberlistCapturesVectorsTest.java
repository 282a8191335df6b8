package dev.metallbj.memberlist.wire;

import dev.metallbj.memberlist.VectorCases;
import org.junit.jupiter.api.Test;

/** Decodes captured hashicorp/memberlist traffic, and encodes it again bit for bit. */
final class MemberlistCapturesVectorsTest {
    @Test
    void decodesCapturedTraffic() {
        VectorCases.of("memberlist-captures.json").forEach(c -> WireVectorChecks.decodes(new WireVector(c)));
    }

    @Test
    void reproducesCapturedTraffic() {
        VectorCases.of("memberlist-captures.json").forEach(c -> {
            WireVector vector = new WireVector(c);
            if (!vector.isRefused()) {
                WireVectorChecks.encodesTheSameBytes(vector);
            }
        });
    }
}
