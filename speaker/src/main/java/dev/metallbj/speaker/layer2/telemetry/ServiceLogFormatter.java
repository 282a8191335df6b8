package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.log.LogEvent;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Formats the messages for an announced or withdrawn Service, for both protocols (behaviour 10). Thread-safe.
 *
 * @param protocol {@code layer2} or {@code bgp}
 */
public record ServiceLogFormatter(Logger log, String protocol, String node) {
    public void announced(String service, String pool, List<IpAddress> ips) {
        addresses(log.atInfo().addKeyValue("event", LogEvent.SERVICE_ANNOUNCED), ips)
                .addKeyValue("pool", pool)
                .addKeyValue("service", service)
                .addKeyValue("node", node)
                .log("service has IP, announcing");
    }

    public void withdrawn(String service, List<IpAddress> ips, String reason) {
        addresses(log.atInfo().addKeyValue("event", LogEvent.SERVICE_WITHDRAWN), ips)
                .addKeyValue("reason", reason)
                .addKeyValue("service", service)
                .addKeyValue("node", node)
                .log("withdrawing service announcement");
    }

    /** Returns the message of the {@code nodeAssigned} Event. */
    public String assigned() {
        return "announcing from node \"" + node + "\" with protocol \"" + protocol + "\"";
    }

    // Adds the keys event, ips and protocol. They must stay adjacent and in this order, because users search for that.
    private LoggingEventBuilder addresses(LoggingEventBuilder line, List<IpAddress> ips) {
        return line.addKeyValue("ips", ips.stream().map(IpAddress::toString).toList())
                .addKeyValue("protocol", protocol)
                .addKeyValue("ip", ips.getFirst().toString());
    }
}
