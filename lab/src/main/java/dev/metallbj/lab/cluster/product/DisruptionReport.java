package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.probe.HttpReport;
import dev.metallbj.lab.probe.ResolutionReport;
import java.time.Duration;

/**
 * What a client observed during a disruption of the cluster.
 *
 * @param http its requests to the Service, one every 10 ms
 * @param arp its ARP requests for the Service's IP, one every 10 ms
 * @param took the time from the start of the disruption until recovery
 */
public record DisruptionReport(HttpReport http, ResolutionReport arp, Duration took) {
    /** Returns whether every request succeeded. A connection that is open while its IP moves may break. */
    public boolean lostNothing() {
        return http.lost() == 0;
    }

    /** Returns the longest time without an ARP reply, including the time after the last one. */
    public Duration outage() {
        return arp.longestSilence();
    }

    @Override
    public String toString() {
        return "HTTP: " + http + "; ARP: " + arp.sent() + " requests, " + arp.unanswered()
                + " unanswered, longest time without a reply "
                + outage().toMillis() + " ms";
    }
}
