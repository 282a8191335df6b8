package dev.metallbj.speaker.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.status.ProblemSource;
import dev.metallbj.speaker.status.StatusReporter;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.ProblemFormats;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about Service IPs whose address family no session of this node carries: with an Event on each Service, and with
 * one log line and one node problem for each pool. Runs on the {@code bgp-routes} thread.
 */
final class UncarriedFamilyReporter {
    private static final Logger LOG = LoggerFactory.getLogger(UncarriedFamilyReporter.class);

    private record PoolFamily(String pool, IpFamily family) {
        String remedy() {
            return "Add a BGPPeer with the router's " + family
                    + " address, or set dualStackAddressFamily: true, which restarts the peer's sessions";
        }

        Problem problem() {
            return new Problem(
                    Severity.WARNING,
                    EventReason.ADDRESS_FAMILY_NOT_CARRIED.toString(),
                    ProblemFormats.formatPoolFamily(pool, family == IpFamily.IPV6),
                    "Services have such addresses, but no BGP session of this node carries " + family
                            + " routes for them",
                    remedy());
        }
    }

    private final String node;
    private final ServiceEvents events;
    private final StatusReporter reports;
    private final Map<String, PoolFamily> services = new HashMap<>();
    private final Map<PoolFamily, Integer> serviceCounts = new HashMap<>();

    UncarriedFamilyReporter(String node, ServiceEvents events, StatusReporter reports) {
        this.node = node;
        this.events = events;
        this.reports = reports;
    }

    /** Records that an IP of the Service has no route. */
    void add(String service, String pool, IpAddress ip) {
        PoolFamily key = new PoolFamily(pool, ip.family());
        if (key.equals(services.get(service))) {
            return;
        }
        remove(service);
        services.put(service, key);
        String message =
                "node \"" + node + "\" does not advertise " + ip + ", because none of its BGP sessions for pool " + pool
                        + " carries " + ip.family() + " routes. " + key.remedy();
        events.warning(service, EventReason.ADDRESS_FAMILY_NOT_CARRIED, message);
        if (serviceCounts.merge(key, 1, Integer::sum) == 1) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.ADDRESS_FAMILY_NOT_CARRIED)
                    .addKeyValue("service", service)
                    .log(message);
            publish();
        }
    }

    /** Records that the Service is not affected. */
    void remove(String service) {
        PoolFamily key = services.remove(service);
        if (key != null && serviceCounts.merge(key, -1, Integer::sum) == 0) {
            serviceCounts.remove(key);
            publish();
        }
    }

    private void publish() {
        reports.problems(
                ProblemSource.BGP_ROUTES,
                serviceCounts.keySet().stream().map(PoolFamily::problem).toList());
    }
}
