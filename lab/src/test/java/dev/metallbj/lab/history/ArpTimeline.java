package dev.metallbj.lab.history;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import java.util.ArrayList;
import java.util.List;

/** Records which nodes reply to a client's ARP requests for one IP. Times are in epoch milliseconds. Thread-safe. */
final class ArpTimeline implements AutoCloseable {
    /** A period in which the same nodes replied to each request. There may be none, or two during a handover. */
    record Period(long from, long until, List<String> nodes) {}

    /** A node has begun to reply alone, after another node or after a silence. */
    record Change(long time, String from, String to, long silentMillis) {}

    private final Lab lab;
    private final ResolutionProbe probe;
    private final long clockOffset = System.currentTimeMillis() - System.nanoTime() / 1_000_000;

    ArpTimeline(Lab lab, String ip) {
        this.lab = lab;
        this.probe = ResolutionProbe.start(lab.client(), ip);
    }

    List<Period> periods() {
        List<Period> periods = new ArrayList<>();
        for (ResolutionReport.Request request : probe.report().requests()) {
            long time = clockOffset + request.sentAt() / 1_000_000;
            List<String> nodes = request.answers().stream()
                    .map(reply -> lab.nodeWithMac(reply.mac()).orElseThrow().name())
                    .distinct()
                    .sorted()
                    .toList();
            boolean continues = !periods.isEmpty() && periods.getLast().nodes.equals(nodes);
            periods.add(new Period(continues ? periods.removeLast().from : time, time, nodes));
        }
        return periods;
    }

    static List<Change> changes(List<Period> periods) {
        List<Change> changes = new ArrayList<>();
        String node = "";
        long silence = 0;
        for (Period period : periods) {
            if (period.nodes.isEmpty()) {
                silence = period.until - period.from;
            } else if (period.nodes.size() == 1) {
                changes.add(new Change(period.from, node, period.nodes.getFirst(), silence));
                node = period.nodes.getFirst();
                silence = 0;
            }
        }
        return changes;
    }

    /** Returns the replies to the requests between two times. */
    static List<List<String>> replies(List<Period> periods, long from, long until) {
        return periods.stream()
                .filter(period -> period.until >= from && period.from <= until)
                .map(Period::nodes)
                .toList();
    }

    @Override
    public void close() {
        probe.close();
    }
}
