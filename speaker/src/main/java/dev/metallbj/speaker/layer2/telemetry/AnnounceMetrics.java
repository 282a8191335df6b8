package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Histogram;
import dev.metallbj.runtime.metrics.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The announcement metrics, with MetalLB's names and help texts (behaviour 9). A series is removed together with its
 * Service or IP.
 */
public final class AnnounceMetrics {
    private static final String LAYER2 = "layer2";

    private static final List<Duration> RECONCILE_BUCKETS = List.of(
            Duration.ofMillis(1),
            Duration.ofMillis(5),
            Duration.ofMillis(20),
            Duration.ofMillis(100),
            Duration.ofMillis(500),
            Duration.ofSeconds(2));

    private final String node;
    private final GaugeFamily announced;
    private final CounterFamily requests;
    private final CounterFamily responses;
    private final CounterFamily gratuitous;
    private final Histogram reconcileDuration;

    /**
     * Registers the metric families.
     *
     * @param node this node's name, a label of {@code metallb_speaker_announced}
     */
    public AnnounceMetrics(Metrics metrics, String node) {
        this.node = node;
        announced = metrics.gauge(
                "metallb_speaker_announced",
                "Services being announced from this node. This is desired state, it does not guarantee that the routing protocols have"
                        + " converged.",
                "ip",
                "node",
                "protocol",
                "service");
        requests = metrics.counter(
                "metallb_layer2_requests_received", "Number of layer2 requests received for owned IPs", "ip");
        responses = metrics.counter(
                "metallb_layer2_responses_sent",
                "Number of layer2 responses sent for owned IPs in response to requests",
                "ip");
        gratuitous = metrics.counter(
                "metallb_layer2_gratuitous_sent",
                "Number of gratuitous layer2 packets sent for owned IPs as a result of failovers",
                "ip");
        reconcileDuration = metrics.histogram(
                        "metallb_speaker_reconcile_duration_seconds",
                        "Time to process a batch of changed services, from the first decision until the"
                                + " last announcement frame is sent",
                        RECONCILE_BUCKETS)
                .series();
    }

    /** Records the duration of an iteration that evaluated a Service. */
    public void reconciled(long nanos) {
        reconcileDuration.observe(nanos);
    }

    /**
     * Records that the Service's IP is announced.
     *
     * @param other during a stand-in, the node that receives the traffic
     */
    public void announced(String service, IpAddress ip, Optional<String> other) {
        announced.set(1, ip.toString(), other.orElse(node), LAYER2, service);
    }

    /** Records that the IP is no longer announced. The parameters are those of {@link #announced}. */
    public void withdrawn(String service, IpAddress ip, Optional<String> other) {
        announced.remove(ip.toString(), other.orElse(node), LAYER2, service);
    }

    /** Records a change of the IPs that the Service announces by BGP. Either list may be empty. Thread-safe. */
    public void byBgp(String service, List<IpAddress> before, List<IpAddress> now) {
        before.forEach(ip -> announced.remove(ip.toString(), node, "bgp", service));
        now.forEach(ip -> announced.set(1, ip.toString(), node, "bgp", service));
    }

    /** Returns the counters of a newly announced IP. */
    public AddressCounters counters(IpAddress ip) {
        String text = ip.toString();
        return new AddressCounters(requests.series(text), responses.series(text), gratuitous.series(text));
    }

    /** Removes the series of an IP that no Service announces any longer. */
    public void forget(IpAddress ip) {
        String text = ip.toString();
        requests.remove(text);
        responses.remove(text);
        gratuitous.remove(text);
    }
}
