package dev.metallbj.lab.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts how often a gratuitous ARP packet points an IP to another node. Not thread-safe. */
public final class MoveCounter {
    private final PacketCapture capture;
    private final Set<String> ips;
    private final Map<String, MacAddress> owners = new HashMap<>();
    private int moves;

    /**
     * Takes the last claim of each IP in the capture as its initial node.
     *
     * @param ips the IPs that have no reason to move
     */
    public MoveCounter(PacketCapture capture, Set<String> ips) {
        this.capture = capture;
        this.ips = ips;
        update();
        moves = 0;
    }

    /** Reads and discards the captured frames. A frame that is lost in between is harmless, because claims repeat. */
    public void update() {
        List<CapturedFrame> frames = capture.frames();
        capture.clear();
        frames.stream().flatMap(frame -> GratuitousArp.of(frame).stream()).forEach(this::follow);
    }

    private void follow(GratuitousArp claim) {
        String ip = claim.ip().toString();
        if (ips.contains(ip)) {
            MacAddress previous = owners.put(ip, claim.mac());
            moves += previous == null || previous.equals(claim.mac()) ? 0 : 1;
        }
    }

    public int moves() {
        return moves;
    }
}
