package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Note;
import dev.metallbj.memberlist.wire.DropReason;
import dev.metallbj.memberlist.wire.MemberStatus;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records an agent's metrics under Prometheus-style series names. */
final class TestMeter implements Meter {
    private final Map<String, Double> series = new ConcurrentHashMap<>();

    /** Returns the value of a series, or 0 if it does not exist. */
    double value(String name) {
        return series.getOrDefault(name, 0.0);
    }

    private void add(String name, double amount) {
        series.merge(name, amount, Double::sum);
    }

    private static String labelled(String name, String label, Enum<?> value) {
        return name + "{" + label + "=\"" + value.name().toLowerCase(Locale.ROOT) + "\"}";
    }

    @Override
    public void members(Map<MemberStatus, Integer> counts) {
        for (MemberStatus status : MemberStatus.values()) {
            series.put(labelled("members", "state", status), (double) counts.getOrDefault(status, 0));
        }
    }

    @Override
    public void probeAcked(long nanos) {
        add("probe_rtt_seconds_count", 1);
    }

    @Override
    public void noted(Note note) {
        add(labelled("notes_total", "note", note), 1);
    }

    @Override
    public void dropped(DropReason reason) {
        add(labelled("drops_total", "reason", reason), 1);
    }

    @Override
    public void dropped(Drop reason, int count) {
        add(labelled("drops_total", "reason", reason), count);
    }

    @Override
    public void problem(Problem problem) {
        add(labelled("problems_total", "problem", problem), 1);
    }

    @Override
    public void sent(Transport transport, int bytes) {
        add(labelled("packets_sent_total", "transport", transport), 1);
        add(labelled("bytes_sent_total", "transport", transport), bytes);
    }

    @Override
    public void received(Transport transport, int bytes) {
        add(labelled("packets_received_total", "transport", transport), 1);
        add(labelled("bytes_received_total", "transport", transport), bytes);
    }
}
