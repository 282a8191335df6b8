package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Loads the code for proofs (behaviour 7.2) by exchanging them in memory. Otherwise a JVM would link it while the next
 * speaker waits for its first proof, which can take so long that the other speaker takes over. The AOT training receives
 * no frame, so this is also how that code gets into the cache. Thread-safe.
 */
public final class ProofPreloader {
    private static final Link LINK =
            new Link(1, "memory", new MacAddress(0x0200_0000_0001L), 0, true, false, false, Optional.empty(), Set.of());
    private static final Set<String> INTERFACES = Set.of(LINK.name());

    private ProofPreloader() {}

    /** Runs one request and its response, without sending a frame. Returns whether the response was accepted. */
    public static boolean run() {
        ProofTracker successor = tracker("successor", "owner");
        ProofTracker owner = tracker("owner", "successor");
        deliver(successor, owner);
        deliver(owner, successor);
        return successor.conclude(_ -> true, 0)
                && successor.proven(() -> INTERFACES, () -> true).contains("owner");
    }

    private static ProofTracker tracker(String self, String lost) {
        Segments segments = new Segments(self, _ -> List.of());
        segments.follow(
                GroupSnapshot.OFF, new OpenInterfaces(Map.of(IpFamily.IPV4, List.of(LINK))), Links.NONE, Gateways.NONE);
        MainLinkMonitor mainLink =
                new MainLinkMonitor(self, segments, new InterfaceMonitor(self, segments, (_, _) -> {}));
        ProofTracker tracker =
                new ProofTracker(self, segments, mainLink, new byte[16], new ProofClock(0, 0), FailoverTime.DEFAULT);
        tracker.follow(INTERFACES, LINK.name(), Set.of(lost), Set.of(), true, 0);
        return tracker;
    }

    private static void deliver(ProofTracker sender, ProofTracker receiver) {
        sender.collect(new FrameBudget(), 0, 0, Set.of(), 0, proof -> {
            byte[] frame = proof.signed().toBytes(LINK.mac(), 0);
            ProofFrame.read(frame, frame.length, LINK.name()).ifPresent(read -> receiver.received(read, 0, 0, 0));
        });
    }
}
