package dev.metallbj.lab.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Matches a probe's requests with their replies. Each request uses the next of 4,096 source MACs, none of which is the
 * client's. A late reply can therefore be matched to its request, and the client's kernel ignores it. Thread-safe.
 */
final class RequestTracker {
    private static final AtomicInteger PROBES = new AtomicInteger();
    /** A locally administered range that no host's MAC is in. */
    private static final long FIRST_MAC = 0x0200_c6a0_0000L;

    private static final long MACS = 4_096;

    private final long firstMac = FIRST_MAC + (PROBES.getAndIncrement() & 0xf) * MACS;
    private final Duration limit;
    private final List<Request> requests = new ArrayList<>();

    private static final class Request {
        private long at;
        private final List<ResolutionReport.Reply> answers = new ArrayList<>(1);

        Request(long at) {
            this.at = at;
        }
    }

    /** Creates a tracker in which a reply that takes longer than {@code limit} counts as lost. */
    RequestTracker(Duration limit) {
        this.limit = limit;
    }

    /** Returns a capture filter for all frames from or to the source MACs. */
    String filter() {
        return "(" + inRow("ether[0:4]", "ether[4:2]") + " or " + inRow("ether[6:4]", "ether[10:2]") + ")";
    }

    private String inRow(String upper, String lower) {
        return "(%s = 0x%x and %s & 0xf000 = 0x%x)".formatted(upper, firstMac >>> 16, lower, firstMac & 0xf000);
    }

    /** Records a request that is about to be sent, and returns its source MAC. */
    synchronized MacAddress next() {
        MacAddress mac = new MacAddress(firstMac + requests.size() % MACS);
        requests.add(new Request(System.nanoTime()));
        return mac;
    }

    /** Records when the latest request from this MAC passed the interface. */
    synchronized void sent(MacAddress own, long at) {
        find(own).ifPresent(request -> request.at = at);
    }

    /** Records a reply to this MAC. */
    synchronized void answered(MacAddress own, MacAddress by, long at) {
        find(own)
                .filter(request -> at - request.at <= limit.toNanos())
                .ifPresent(request -> request.answers.add(new ResolutionReport.Reply(by, at)));
    }

    private Optional<Request> find(MacAddress own) {
        int last = requests.size() - 1;
        int number = last - Math.floorMod(last - (int) (own.bits() - firstMac), (int) MACS);
        return number < 0 ? Optional.empty() : Optional.of(requests.get(number));
    }

    /** Returns the results so far, except for the latest requests, which may still get a reply. */
    synchronized ResolutionReport report() {
        int end = requests.size();
        long now = System.nanoTime();
        while (end > 0 && requests.get(end - 1).answers.isEmpty() && now - requests.get(end - 1).at < limit.toNanos()) {
            end--;
        }
        return new ResolutionReport(requests.subList(0, end).stream()
                .map(request -> new ResolutionReport.Request(request.at, request.answers))
                .toList());
    }
}
