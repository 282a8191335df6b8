package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.speaker.layer2.packet.Claim;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs other hosts' claims for IPs that this node announces, at most once per IP and MAC address in ten minutes. Owned
 * by the announcer's loop thread.
 */
public final class ClaimLog {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimLog.class);
    private static final long REPEAT_INTERVAL = 600_000_000_000L;
    private static final int MAX_ENTRIES = 1024;

    private record Claimant(Claim.Form form, String ip, long mac) {}

    private final Map<Claimant, Long> loggedAt = new LinkedHashMap<>();

    /** Records a claim at {@code now}, in monotonic nanoseconds. */
    public void claimed(Claim claim, long now) {
        Claimant claimant =
                new Claimant(claim.form(), claim.ip().toString(), claim.mac().bits());
        Long last = loggedAt.get(claimant);
        if (last != null && now - last < REPEAT_INTERVAL) {
            return;
        }
        loggedAt.remove(claimant); // Keeps the entries in the order in which they were logged.
        loggedAt.put(claimant, now);
        if (loggedAt.size() > MAX_ENTRIES) {
            loggedAt.remove(loggedAt.keySet().iterator().next());
        }
        LOG.atInfo()
                .addKeyValue("event", LogEvent.ADDRESS_CLAIMED)
                .addKeyValue("ip", claim.ip().toString())
                .addKeyValue("mac", claim.mac().toString())
                .addKeyValue("form", claim.form().name())
                .log("another host claims an IP that this node announces");
    }
}
