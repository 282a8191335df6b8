package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a speaker does differently while the gossip group contains MetalLB speakers. */
class MetalLbSpeakersTest {
    private final AnnouncerFixture bench = new AnnouncerFixture();

    @Test
    void gossipsChangedInterfacesOnlyOnceAMinute() {
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.advance(Duration.ofSeconds(1));
        Link eth0 = bench.links.all().getFirst();

        bench.links = new Links(List.of(eth0, AnnouncerFixture.link(3, "br-1", "02:00:5e:10:00:03")), Map.of());
        bench.advance(Duration.ofSeconds(58));
        assertEquals(1, bench.gossip.metadata.orElseThrow().interfaces().size());

        bench.advance(Duration.ofSeconds(3));
        assertEquals(2, bench.gossip.metadata.orElseThrow().interfaces().size());
    }

    @Test
    void emitsOneEventEachTimeMetalLbSpeakersAppear() {
        bench.iterate();
        assertEquals(List.of(), bench.speakerEvents);

        bench.cluster.pods = List.of(new SpeakerPod("node-2", List.of(IpAddress.parse("192.0.2.12")), "v0.15.2"));
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.iterate();
        assertEquals(1, bench.speakerEvents.size(), bench.speakerEvents::toString);
        String event = bench.speakerEvents.getFirst();
        assertTrue(event.startsWith("OriginalSpeakers: "), event);
        assertTrue(event.contains("node node-2 (version v0.15.2)"), event);

        bench.gossip.peer("node-3", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.iterate();
        bench.iterate();
        assertEquals(1, bench.speakerEvents.size(), "a second MetalLB speaker is only logged");

        bench.peer(2).status(Status.ALIVE);
        bench.peer(3).status(Status.ALIVE);
        bench.iterate();
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.iterate();
        assertEquals(2, bench.speakerEvents.size(), bench.speakerEvents::toString);
    }
}
