package dev.metallbj.lab.probe;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The results of a series of ARP or NDP requests for one IP. Immutable. Times are from {@link System#nanoTime}.
 *
 * @param requests the requests, in the order in which they were sent
 */
public record ResolutionReport(List<Request> requests) {
    /**
     * One request.
     *
     * @param sentAt when it passed the client's interface
     * @param answers all replies, in order of arrival
     */
    public record Request(long sentAt, List<Reply> answers) {
        public Request {
            answers = List.copyOf(answers);
        }

        /** Returns the MACs in the replies. */
        Set<MacAddress> macs() {
            Set<MacAddress> macs = new LinkedHashSet<>();
            answers.forEach(answer -> macs.add(answer.mac));
            return macs;
        }
    }

    /**
     * One reply.
     *
     * @param mac the MAC to which the reply resolves the IP
     * @param at when it passed the client's interface
     */
    public record Reply(MacAddress mac, long at) {}

    /**
     * The requests to which several nodes replied.
     *
     * @param count the number of such requests
     * @param duration the time from the first to the last; zero if there is none
     */
    public record Duplicates(int count, Duration duration) {}

    public ResolutionReport {
        requests = List.copyOf(requests);
    }

    /** Returns the requests that were sent from {@code from} (inclusive) to {@code until} (exclusive). */
    public ResolutionReport between(long from, long until) {
        return new ResolutionReport(requests.stream()
                .filter(question -> question.sentAt - from >= 0 && question.sentAt - until < 0)
                .toList());
    }

    public int sent() {
        return requests.size();
    }

    /** Returns the number of requests without a reply. */
    public int unanswered() {
        return (int) requests.stream().filter(q -> q.answers.isEmpty()).count();
    }

    /** Returns the number of requests that got a reply with this MAC, whether or not there were other replies. */
    public int answeredBy(MacAddress mac) {
        return (int) requests.stream().filter(q -> q.macs().contains(mac)).count();
    }

    /** Returns the MACs in all replies. */
    public Set<MacAddress> replyMacs() {
        Set<MacAddress> all = new TreeSet<>();
        requests.forEach(question -> all.addAll(question.macs()));
        return all;
    }

    /** Returns the requests with replies from several nodes. Use {@link #between} first to select a single move. */
    public Duplicates duplicates() {
        List<Request> doubled =
                requests.stream().filter(q -> q.macs().size() > 1).toList();
        return doubled.isEmpty()
                ? new Duplicates(0, Duration.ZERO)
                : new Duplicates(
                        doubled.size(), Duration.ofNanos(doubled.getLast().sentAt - doubled.getFirst().sentAt));
    }

    /** Returns the longest period in which several nodes replied to every request; zero for fewer than two requests. */
    public Duration longestOverlap() {
        long longest = 0;
        long begin = 0;
        boolean isDoubled = false;
        for (Request question : requests) {
            boolean wasDoubled = isDoubled;
            isDoubled = question.macs().size() > 1;
            begin = wasDoubled ? begin : question.sentAt;
            longest = isDoubled ? Math.max(longest, question.sentAt - begin) : longest;
        }
        return Duration.ofNanos(longest);
    }

    /** Returns the longest period without a reply, including at the start and the end; zero if there was none. */
    public Duration longestSilence() {
        if (requests.isEmpty()) {
            return Duration.ZERO;
        }
        long last = requests.getFirst().sentAt;
        long longest = 0;
        for (Request question : requests) {
            if (!question.answers.isEmpty()) {
                longest = Math.max(longest, question.sentAt - last);
                last = question.sentAt;
            }
        }
        return Duration.ofNanos(Math.max(longest, requests.getLast().sentAt - last));
    }

    /** Returns the longest time between two requests, which shows how long the client itself stalled. */
    public Duration largestGap() {
        long largest = 0;
        for (int i = 1; i < requests.size(); i++) {
            largest = Math.max(largest, requests.get(i).sentAt - requests.get(i - 1).sentAt);
        }
        return Duration.ofNanos(largest);
    }

    /** Returns the periods in which one MAC replied alone. Requests with no reply or several do not end a period. */
    public List<OwnershipPeriod<MacAddress>> owners() {
        List<OwnershipPeriod<MacAddress>> owners = new ArrayList<>();
        for (Request question : requests) {
            Set<MacAddress> macs = question.macs();
            if (macs.size() != 1) {
                continue;
            }
            MacAddress mac = macs.iterator().next();
            if (!owners.isEmpty() && owners.getLast().owner().equals(mac)) {
                owners.set(owners.size() - 1, owners.getLast().extendedTo(question.sentAt));
            } else {
                owners.add(new OwnershipPeriod<>(mac, question.sentAt, question.sentAt, 1));
            }
        }
        return owners;
    }

    /**
     * Formats a timeline of the replies, such as {@code 0-35 ms 02:..., 40-55 ms no reply, ...}.
     *
     * @param begin the time that is shown as 0
     */
    public String timeline(long begin) {
        List<OwnershipPeriod<String>> parts = new ArrayList<>();
        for (Request question : requests) {
            String who = question.answers.isEmpty()
                    ? "no reply"
                    : question.macs().stream()
                            .sorted()
                            .map(MacAddress::toString)
                            .collect(Collectors.joining(" and "));
            if (!parts.isEmpty() && parts.getLast().owner().equals(who)) {
                parts.set(parts.size() - 1, parts.getLast().extendedTo(question.sentAt));
            } else {
                parts.add(new OwnershipPeriod<>(who, question.sentAt, question.sentAt, 1));
            }
        }
        return parts.stream()
                .map(part -> millis(part.from() - begin) + "-" + millis(part.until() - begin) + " ms " + part.owner())
                .collect(Collectors.joining(", "));
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }

    /** Returns a summary for failure messages. */
    @Override
    public String toString() {
        Duplicates doubled = duplicates();
        return sent() + " requests, " + unanswered() + " unanswered, " + doubled.count
                + " with duplicate replies within "
                + doubled.duration.toMillis() + " ms, largest client-side gap "
                + largestGap().toMillis() + " ms, replies from "
                + replyMacs();
    }
}
