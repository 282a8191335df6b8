package dev.metallbj.speaker;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.netlink.HardwareDetector;
import dev.metallbj.text.GoDuration;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the failover time of a speaker that has no {@code --failover-time} (behaviour 7.8). A snapshot or a live
 * migration pauses a virtual machine, and a scan interrupts Wi-Fi. A failover would then reset connections that only
 * stall otherwise. Used once, at startup.
 */
final class DefaultFailoverTime {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultFailoverTime.class);

    private DefaultFailoverTime() {}

    /** Returns the default for this node, and logs it with the reason. */
    static Duration choose(IpAddress gossipAddress) {
        try {
            HardwareDetector hardware = HardwareDetector.read();
            Optional<String> reason = hardware.findVirtualMachineEvidence()
                    .map(evidence -> "the node is a virtual machine (" + evidence + ")")
                    .or(() -> hardware.findWirelessInterface(gossipAddress)
                            .map(name -> "gossip uses Wi-Fi (" + name + ")"));
            return reason.isPresent()
                    ? log(FailoverTime.TOLERANT_DEFAULT, reason.get())
                    : log(FailoverTime.DEFAULT, "neither a virtual machine nor Wi-Fi was detected");
        } catch (IOException e) {
            return log(FailoverTime.DEFAULT, "the node's hardware cannot be detected (" + e + ")");
        }
    }

    private static Duration log(Duration time, String reason) {
        LOG.atInfo()
                .addKeyValue("failoverMillis", time.toMillis())
                .log("the failover time defaults to " + GoDuration.print(time) + " because " + reason
                        + "; set speaker.failoverTime (--failover-time) to change it");
        return time;
    }
}
