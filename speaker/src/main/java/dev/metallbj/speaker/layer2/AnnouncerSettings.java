package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The announcer's command-line settings.
 *
 * @param node this node's name
 * @param gossipAddress {@code --ml-bindaddr}; empty without gossip
 * @param ignoreExcludeLabel {@code --ignore-exclude-lb}
 * @param refresh {@code --garp-interval}; zero turns it off
 * @param refuseConflicts {@code --on-conflict refuse}: do not announce an IP that another host uses
 * @param standIn {@code --stand-in}: how long to stand in for a speaker whose node is up; zero turns it off
 * @param sendsProbes {@code --layer2-probes}: whether to send any frame that MetalLB does not send
 * @param failoverTime {@code --failover-time}
 * @param bootDelay {@code --boot-delay} if the machine has just booted, otherwise zero
 */
public record AnnouncerSettings(
        String node,
        Optional<IpAddress> gossipAddress,
        boolean ignoreExcludeLabel,
        Duration refresh,
        boolean refuseConflicts,
        Duration standIn,
        boolean sendsProbes,
        Duration failoverTime,
        Duration bootDelay) {}
