package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects that the node has lost its gossip address, for example because DHCP assigned another one. No other speaker
 * can reach this one after that. Owned by the announcer's loop thread.
 */
public final class GossipAddress {
    /** An address can disappear briefly, when a DHCP lease is renewed late or an interface is reconfigured. */
    private static final long GRACE_PERIOD = Duration.ofSeconds(5).toNanos();

    private static final long REPEAT_INTERVAL = Duration.ofMinutes(10).toNanos();

    private final Optional<IpAddress> address;
    private final AnnouncementLog log;
    private boolean wasPresent;
    private boolean isGone;
    private boolean isReported;

    /** When the address disappeared, or when to report that again. */
    private long since;

    /** @param address {@code --ml-bindaddr}; empty without gossip */
    public GossipAddress(Optional<IpAddress> address, AnnouncementLog log) {
        this.address = address;
        this.log = log;
    }

    /** Checks the address in each iteration. Gossip itself reports an address that never existed. */
    public void check(Links links, long now) {
        if (address.isEmpty()) {
            return;
        }
        if (links.local().containsKey(address.get())) {
            if (isReported) {
                log.gossipAddressBack(address.get());
            }
            wasPresent = true;
            isGone = false;
            isReported = false;
        } else if (wasPresent && !isGone) {
            isGone = true;
            since = now;
        } else if (isGone && now - since >= (isReported ? REPEAT_INTERVAL : GRACE_PERIOD)) {
            isReported = true;
            since = now;
            log.gossipAddressGone(address.get());
        }
    }
}
