package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.PacketCapture;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the IPv4 addresses that a starting speaker announces. An IP counts from its first claim or its log line,
 * whichever is earlier: this speaker logs only after all its claims, and MetalLB's claims can lag behind its replies. Not
 * thread-safe.
 */
final class AnnouncedIps {
    private final PacketCapture capture;
    private final ComponentProcess speaker;
    private final Set<String> ips = new HashSet<>();
    private int framesRead;
    private int linesRead;

    /** @param capture has the ARP frames since the speaker's start, in which no other host claims an IP */
    AnnouncedIps(PacketCapture capture, ComponentProcess speaker) {
        this.capture = capture;
        this.speaker = speaker;
    }

    /** Reads only what is new, because the speaker shares the CPUs with its caller. */
    int count() {
        List<CapturedFrame> frames = capture.frames();
        for (; framesRead < frames.size(); framesRead++) {
            GratuitousArp.of(frames.get(framesRead))
                    .ifPresent(claim -> ips.add(claim.ip().toString()));
        }
        List<LogLine> lines = speaker.log();
        for (; linesRead < lines.size(); linesRead++) {
            LogLine line = lines.get(linesRead);
            if (line.event().equals("serviceAnnounced")) {
                line.json().path("ips").forEach(ip -> ips.add(ip.asText()));
            }
        }
        return ips.size();
    }
}
