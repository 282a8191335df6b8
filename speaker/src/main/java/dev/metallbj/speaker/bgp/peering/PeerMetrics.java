package dev.metallbj.speaker.bgp.peering;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.bgp.wire.MessageType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maintains the session metrics, which use MetalLB's names. A removed peer's series are deleted. Used only on the
 * session loop.
 */
public final class PeerMetrics {
    private static final String[] LABELS = {"peer", "vrf"};

    /** The message counters for one direction. */
    private record Messages(CounterFamily all, Map<MessageType, CounterFamily> byType) {}

    private final Messages sent;
    private final Messages received;
    private final GaugeFamily up;
    private final GaugeFamily announced;
    private final GaugeFamily pending;
    private final GaugeFamily bfdUp;
    private final CounterFamily bfdSent;
    private final CounterFamily bfdReceived;
    private final CounterFamily bfdUps;
    private final CounterFamily bfdDowns;

    public PeerMetrics(Metrics metrics) {
        up = metrics.gauge("metallb_bgp_session_up", "1 if the BGP session is established, else 0", LABELS);
        announced = metrics.gauge(
                "metallb_bgp_announced_prefixes_total",
                "Number of prefixes currently advertised on the BGP session",
                LABELS);
        pending = metrics.gauge(
                "metallb_bgp_pending_prefixes_total",
                "Number of prefixes that should be advertised on the BGP session",
                LABELS);
        sent = new Messages(
                metrics.counter("metallb_bgp_total_sent", "BGP messages sent", LABELS),
                Map.of(
                        MessageType.OPEN, metrics.counter("metallb_bgp_opens_sent", "OPEN messages sent", LABELS),
                        MessageType.UPDATE,
                                metrics.counter("metallb_bgp_updates_total", "UPDATE messages sent", LABELS),
                        MessageType.KEEPALIVE,
                                metrics.counter("metallb_bgp_keepalives_sent", "KEEPALIVE messages sent", LABELS),
                        MessageType.NOTIFICATION,
                                metrics.counter(
                                        "metallb_bgp_notifications_sent", "NOTIFICATION messages sent", LABELS)));
        received = new Messages(
                metrics.counter("metallb_bgp_total_received", "BGP messages received", LABELS),
                Map.of(
                        MessageType.OPEN,
                                metrics.counter("metallb_bgp_opens_received", "OPEN messages received", LABELS),
                        MessageType.UPDATE,
                                metrics.counter(
                                        "metallb_bgp_updates_total_received", "UPDATE messages received", LABELS),
                        MessageType.KEEPALIVE,
                                metrics.counter(
                                        "metallb_bgp_keepalives_received", "KEEPALIVE messages received", LABELS)));
        bfdUp = metrics.gauge("metallb_bfd_session_up", "1 if the BFD session is up, else 0", LABELS);
        bfdSent = metrics.counter("metallb_bfd_control_packet_output", "BFD control packets sent", LABELS);
        bfdReceived = metrics.counter("metallb_bfd_control_packet_input", "BFD control packets received", LABELS);
        bfdUps = metrics.counter("metallb_bfd_session_up_events", "Number of times the BFD session came up", LABELS);
        bfdDowns =
                metrics.counter("metallb_bfd_session_down_events", "Number of times the BFD session went down", LABELS);
    }

    void publish(PeerStatus status) {
        Peer.Transport peer = status.peer().transport();
        up.set(status.isUp() ? 1 : 0, labels(peer));
        announced.set(status.announced(), labels(peer));
        pending.set(status.wanted(), labels(peer));
        // Counters start at 0, or increase() would miss their first increment.
        for (Messages messages : List.of(sent, received)) {
            messages.all().series(labels(peer));
            messages.byType().values().forEach(family -> family.series(labels(peer)));
        }
        if (status.peer().bfd().isPresent()) {
            List.of(bfdSent, bfdReceived, bfdUps, bfdDowns).forEach(family -> family.series(bfdLabels(peer)));
            bfdUp.set(status.bfdUp() ? 1 : 0, bfdLabels(peer));
        } else {
            bfdUp.remove(bfdLabels(peer));
        }
    }

    void message(Peer.Transport peer, MessageType type, boolean isSent) {
        String[] labels = labels(peer);
        Messages messages = isSent ? sent : received;
        messages.all().series(labels).increment();
        Optional.ofNullable(messages.byType().get(type))
                .ifPresent(family -> family.series(labels).increment());
    }

    Counter bfdSent(Peer.Transport peer) {
        return bfdSent.series(bfdLabels(peer));
    }

    Counter bfdReceived(Peer.Transport peer) {
        return bfdReceived.series(bfdLabels(peer));
    }

    void bfdChanged(Peer.Transport peer, boolean isUp) {
        (isUp ? bfdUps : bfdDowns).series(bfdLabels(peer)).increment();
    }

    /** Returns whether both transports map to the same series. */
    static boolean haveSameLabels(Peer.Transport one, Peer.Transport other) {
        return Arrays.equals(labels(one), labels(other));
    }

    void removeSeries(Peer.Transport peer) {
        for (Messages messages : List.of(sent, received)) {
            messages.all().remove(labels(peer));
            messages.byType().values().forEach(family -> family.remove(labels(peer)));
        }
        List.of(up, announced, pending).forEach(family -> family.remove(labels(peer)));
        List.of(bfdSent, bfdReceived, bfdUps, bfdDowns).forEach(family -> family.remove(bfdLabels(peer)));
        bfdUp.remove(bfdLabels(peer));
    }

    private static String[] labels(Peer.Transport peer) {
        return new String[] {peer.toString(), peer.vrf()};
    }

    private static String[] bfdLabels(Peer.Transport peer) {
        return new String[] {peer.router(), peer.vrf()};
    }
}
