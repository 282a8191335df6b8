package dev.metallbj.memberlist.wire;

import dev.metallbj.vectors.Vectors;
import org.junit.jupiter.api.Test;

/** Decodes captured hashicorp/memberlist traffic, and encodes it again bit for bit. */
final class MemberlistCapturesVectorsTest {
    @Test
    void decodesCapturedTraffic() {
        Vectors.cases("memberlist-captures.json").forEach(c -> WireVectorChecks.decodes(new WireVector(c)));
    }

    @Test
    void reproducesCapturedTraffic() {
        Vectors.cases("memberlist-captures.json").forEach(c -> {
            WireVector vector = new WireVector(c);
            if (!vector.isRefused()) {
                WireVectorChecks.encodesTheSameBytes(vector);
            }
        });
    }
}
