package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What follows from both OPENs.
 *
 * @param hold zero = no keepalives and no time-out
 * @param families that both sides offer
 * @param writers for those of them that this node has a next hop for
 */
record NegotiatedParameters(
        Duration hold, List<IpFamily> families, Map<IpFamily, UpdateWriter> writers, boolean gracefulRestart) {
    static final NegotiatedParameters NONE = new NegotiatedParameters(Duration.ZERO, List.of(), Map.of(), false);
}
