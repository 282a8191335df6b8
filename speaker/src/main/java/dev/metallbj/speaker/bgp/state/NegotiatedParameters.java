package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The session parameters that result from both OPEN messages.
 *
 * @param hold the hold time; zero disables keepalives and the timeout
 * @param families the families that both sides offer
 * @param writers a writer for each of those families for which this node has a next hop
 */
record NegotiatedParameters(
        Duration hold, List<IpFamily> families, Map<IpFamily, UpdateWriter> writers, boolean gracefulRestart) {
    static final NegotiatedParameters NONE = new NegotiatedParameters(Duration.ZERO, List.of(), Map.of(), false);
}
