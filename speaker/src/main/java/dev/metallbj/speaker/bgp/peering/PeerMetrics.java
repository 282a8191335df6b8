package dev.metallbj.speaker.bgp.peering;

import static java.util.Objects.requireNonNull;

import dev.metallbj.config.bgp.Peer;
import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.bgp.wire.MessageType;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The series about sessions, under MetalLB's names. Those of a peer that is gone disappear. On the sessions' thread. */
public final class PeerMetrics {
    enum Count {
        UPDATES_SENT("metallb_bgp_updates_total", "BGP UPDATE messages sent"),
        UPDATES_RECEIVED("metallb_bgp_updates_total_received", "BGP UPDATE messages received"),
        OPENS_SENT("metallb_bgp_opens_sent", "BGP OPEN messages sent"),
        OPENS_RECEIVED("metallb_bgp_opens_received", "BGP OPEN messages received"),
        KEEPALIVES_SENT("metallb_bgp_keepalives_sent", "BGP KEEPALIVE messages sent"),
        KEEPALIVES_RECEIVED("metallb_bgp_keepalives_received", "BGP KEEPALIVE messages received"),
        NOTIFICATIONS_SENT("metallb_bgp_notifications_sent", "BGP NOTIFICATION messages sent"),
        ALL_SENT("metallb_bgp_total_sent", "BGP messages sent"),
        ALL_RECEIVED("metallb_bgp_total_received", "BGP messages received"),
        BFD_RECEIVED("metallb_bfd_control_packet_input", "BFD control packets received"),
        BFD_SENT("metallb_bfd_control_packet_output", "BFD control packets sent"),
        BFD_UPS("metallb_bfd_session_up_events", "Times that the BFD session came up"),
        BFD_DOWNS("metallb_bfd_session_down_events", "Times that the BFD session went down");

        private final String family;
        private final String help;

        Count(String family, String help) {
            this.family = family;
            this.help = help;
        }
    }

    private final Map<Count, CounterFamily> counters = new EnumMap<>(Count.class);
    private final GaugeFamily up;
    private final GaugeFamily announced;
    private final GaugeFamily pending;
    private final GaugeFamily bfdUp;

    /** Declares the families. */
    public PeerMetrics(Metrics metrics) {
        for (Count count : Count.values()) {
            counters.put(count, metrics.counter(count.family, count.help, "peer", "vrf"));
        }
        up = metrics.gauge("metallb_bgp_session_up", "1 if the BGP session is established, else 0", "peer", "vrf");
        announced = metrics.gauge(
                "metallb_bgp_announced_prefixes_total", "Prefixes that the BGP session carries now", "peer", "vrf");
        pending = metrics.gauge(
                "metallb_bgp_pending_prefixes_total", "Prefixes that the BGP session should carry", "peer", "vrf");
        bfdUp = metrics.gauge("metallb_bfd_session_up", "1 if the BFD session is up, else 0", "peer", "vrf");
    }

    void show(PeerStatus status) {
        String[] labels = labels(status.peer().transport());
        up.set(status.isUp() ? 1 : 0, labels);
        announced.set(status.announced(), labels);
        pending.set(status.wanted(), labels);
        if (status.peer().bfd().isPresent()) {
            bfdUp.set(status.bfdUp() ? 1 : 0, bfdLabels(status.peer().transport()));
        } else {
            bfdUp.remove(bfdLabels(status.peer().transport()));
        }
    }

    void message(Peer.Transport peer, MessageType type, boolean sent) {
        String[] labels = labels(peer);
        counter(sent ? Count.ALL_SENT : Count.ALL_RECEIVED, labels).increment();
        Optional<Count> ofType = switch (type) {
            case OPEN -> Optional.of(sent ? Count.OPENS_SENT : Count.OPENS_RECEIVED);
            case UPDATE -> Optional.of(sent ? Count.UPDATES_SENT : Count.UPDATES_RECEIVED);
            case KEEPALIVE -> Optional.of(sent ? Count.KEEPALIVES_SENT : Count.KEEPALIVES_RECEIVED);
            case NOTIFICATION -> sent ? Optional.of(Count.NOTIFICATIONS_SENT) : Optional.empty();
            case ROUTE_REFRESH -> Optional.empty();
        };
        ofType.ifPresent(count -> counter(count, labels).increment());
    }

    Counter bfd(Count count, Peer.Transport peer) {
        return counter(count, bfdLabels(peer));
    }

    /** Whether both have the same series. */
    static boolean areAlike(Peer.Transport one, Peer.Transport other) {
        return Arrays.equals(labels(one), labels(other));
    }

    void forget(Peer.Transport peer) {
        for (String[] labels : List.of(labels(peer), bfdLabels(peer))) {
            counters.values().forEach(family -> family.remove(labels));
            List.of(up, announced, pending, bfdUp).forEach(family -> family.remove(labels));
        }
    }

    private Counter counter(Count count, String[] labels) {
        return requireNonNull(counters.get(count)).series(labels);
    }

    private static String[] labels(Peer.Transport peer) {
        return new String[] {peer.toString(), peer.vrf()};
    }

    private static String[] bfdLabels(Peer.Transport peer) {
        return new String[] {peer.router(), peer.vrf()};
    }
}
