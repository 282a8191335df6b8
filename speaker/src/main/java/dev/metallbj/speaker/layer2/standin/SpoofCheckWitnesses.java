package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.probe.Segments;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import java.util.List;
import java.util.stream.Stream;

/** Chooses and polls the speakers that acknowledge an urgent anti-spoofing check. Owned by the announcer's loop thread. */
final class SpoofCheckWitnesses implements SpoofChecker.Witnesses {
    private static final int MAX_WITNESSES = 3;

    private final Segments segments;
    private final HoldingSync sync;

    SpoofCheckWitnesses(Segments segments, HoldingSync sync) {
        this.segments = segments;
        this.sync = sync;
    }

    /** Returns the MAC addresses to which the interface's check is sent. */
    List<MacAddress> on(String interfaceName) {
        return nodes(interfaceName)
                .flatMap(node -> segments.mac(node, interfaceName).stream())
                .toList();
    }

    @Override
    public void poll(String interfaceName) {
        nodes(interfaceName).forEach(sync::poll);
    }

    @Override
    public long respondedAt() {
        return sync.respondedAt();
    }

    /** A suspect may hang, so its silence would not show that the switch drops frames. */
    private Stream<String> nodes(String interfaceName) {
        return segments.group().aliveAfter("").stream()
                .filter(node -> segments.mac(node, interfaceName).isPresent())
                .limit(MAX_WITNESSES);
    }
}
