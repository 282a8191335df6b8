package dev.metallbj.lab.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results of a series of UDP probes. Immutable. Times are from {@link System#nanoTime}.
 *
 * @param probes in the order in which they were sent
 */
public record UdpReport(List<Probe> probes) {
    /**
     * One datagram.
     *
     * @param sentAt the time just before it was passed to the kernel
     * @param answeredBy the name of the node that replied; empty if no reply arrived in time
     */
    public record Probe(long sentAt, Optional<String> answeredBy) {}

    public UdpReport {
        probes = List.copyOf(probes);
    }

    /** Returns the probes that were sent from {@code from} (inclusive) to {@code until} (exclusive). */
    public UdpReport between(long from, long until) {
        return new UdpReport(probes.stream()
                .filter(probe -> probe.sentAt - from >= 0 && probe.sentAt - until < 0)
                .toList());
    }

    public int sent() {
        return probes.size();
    }

    /** Returns the number of probes without a reply. */
    public int lost() {
        return (int) probes.stream().filter(probe -> probe.answeredBy.isEmpty()).count();
    }

    /** Returns the longest time between two probes, which shows how long the client itself stalled. */
    public Duration largestGap() {
        return largestGap(0, probes.size() - 1);
    }

    /** Returns all outages, in order. */
    public List<Outage> outages() {
        List<Outage> outages = new ArrayList<>();
        int i = 0;
        while (i < probes.size()) {
            if (probes.get(i).answeredBy.isPresent()) {
                i++;
                continue;
            }
            int end = i;
            while (end < probes.size() && probes.get(end).answeredBy.isEmpty()) {
                end++;
            }
            outages.add(outage(i, end));
            i = end;
        }
        return outages;
    }

    /** Builds the outage for the lost probes from index {@code begin} (inclusive) to {@code end} (exclusive). */
    private Outage outage(int begin, int end) {
        int last = Math.max(0, begin - 1);
        int first = Math.min(end, probes.size() - 1);
        return new Outage(
                probes.get(last).sentAt,
                probes.get(first).sentAt,
                end - begin,
                largestGap(last, first),
                end < probes.size());
    }

    private Duration largestGap(int from, int to) {
        long largest = 0;
        for (int i = from + 1; i <= to; i++) {
            largest = Math.max(largest, probes.get(i).sentAt - probes.get(i - 1).sentAt);
        }
        return Duration.ofNanos(largest);
    }

    /** Returns the longest outage, or empty if no probe was lost. */
    public Optional<Outage> longestOutage() {
        return outages().stream().max((a, b) -> a.duration().compareTo(b.duration()));
    }

    /** Returns the periods in which one node replied. Lost probes do not end a period. */
    public List<OwnershipPeriod<String>> owners() {
        List<OwnershipPeriod<String>> owners = new ArrayList<>();
        for (Probe probe : probes) {
            probe.answeredBy.ifPresent(name -> {
                if (!owners.isEmpty() && owners.getLast().owner().equals(name)) {
                    owners.set(owners.size() - 1, owners.getLast().extendedTo(probe.sentAt));
                } else {
                    owners.add(new OwnershipPeriod<>(name, probe.sentAt, probe.sentAt, 1));
                }
            });
        }
        return owners;
    }

    /** Returns a summary for failure messages. */
    @Override
    public String toString() {
        return sent() + " probes, " + lost() + " lost, largest client-side gap "
                + largestGap().toMillis() + " ms, outages " + outages();
    }
}
