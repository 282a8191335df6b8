package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.cluster.SpeakerProcess;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Traffic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which owners each speaker process had the chance to hear on the clients' segment. It counts the chance rather
 * than actual replies, so that a speaker that never probes is not excused.
 */
final class AudibleOwners {
    /** How long a speaker may take to get a first reply from an owner. */
    static final int DISCOVERY_SECONDS = 5;

    private record Pair(SpeakerProcess listener, Node owner) {}

    private final Map<Pair, Integer> audibleSeconds = new HashMap<>();

    /** Called once a second with the nodes that announce any IP. */
    void countSecond(List<Node> nodes, Set<Node> owners) {
        for (Node node : nodes) {
            node.speaker().filter(SpeakerProcess::isActive).ifPresent(speaker -> {
                for (Node owner : owners) {
                    Port port = node.servicePort();
                    if (port.segment().connects(port, owner.servicePort(), Traffic.CLIENT)) {
                        audibleSeconds.merge(new Pair(speaker, owner), 1, Integer::sum);
                    }
                }
            });
        }
    }

    boolean couldKnow(SpeakerProcess listener, Node owner) {
        return audibleSeconds.getOrDefault(new Pair(listener, owner), 0) >= DISCOVERY_SECONDS;
    }
}
