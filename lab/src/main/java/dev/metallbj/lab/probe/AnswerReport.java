package dev.metallbj.lab.probe;

import dev.metallbj.speaker.layer2.packet.MacAddress;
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
 * @param questions the requests, in the order in which they were sent
 */
public record AnswerReport(List<Question> questions) {
    /**
     * One request.
     *
     * @param sentAt when it passed the client's interface
     * @param answers all replies, in order of arrival
     */
    public record Question(long sentAt, List<Answer> answers) {
        public Question {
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
    public record Answer(MacAddress mac, long at) {}

    /**
     * The requests to which several nodes replied.
     *
     * @param count the number of such requests
     * @param duration the time from the first to the last; zero if there is none
     */
    public record Doubled(int count, Duration duration) {}

    public AnswerReport {
        questions = List.copyOf(questions);
    }

    /** Returns the requests that were sent from {@code from} (inclusive) to {@code until} (exclusive). */
    public AnswerReport between(long from, long until) {
        return new AnswerReport(questions.stream()
                .filter(question -> question.sentAt - from >= 0 && question.sentAt - until < 0)
                .toList());
    }

    public int sent() {
        return questions.size();
    }

    /** Returns the number of requests without a reply. */
    public int unanswered() {
        return (int) questions.stream().filter(q -> q.answers.isEmpty()).count();
    }

    /** Returns the number of requests that got a reply with this MAC, whether or not there were other replies. */
    public int answeredBy(MacAddress mac) {
        return (int) questions.stream().filter(q -> q.macs().contains(mac)).count();
    }

    /** Returns the MACs in all replies. */
    public Set<MacAddress> answerers() {
        Set<MacAddress> all = new TreeSet<>();
        questions.forEach(question -> all.addAll(question.macs()));
        return all;
    }

    /** Returns the requests with replies from several nodes. Use {@link #between} first to select a single move. */
    public Doubled doubled() {
        List<Question> doubled =
                questions.stream().filter(q -> q.macs().size() > 1).toList();
        return doubled.isEmpty()
                ? new Doubled(0, Duration.ZERO)
                : new Doubled(doubled.size(), Duration.ofNanos(doubled.getLast().sentAt - doubled.getFirst().sentAt));
    }

    /** Returns the longest period in which several nodes replied to every request; zero for fewer than two requests. */
    public Duration longestDoubled() {
        long longest = 0;
        long begin = 0;
        boolean isDoubled = false;
        for (Question question : questions) {
            boolean wasDoubled = isDoubled;
            isDoubled = question.macs().size() > 1;
            begin = wasDoubled ? begin : question.sentAt;
            longest = isDoubled ? Math.max(longest, question.sentAt - begin) : longest;
        }
        return Duration.ofNanos(longest);
    }

    /** Returns the longest period without a reply, including at the start and the end; zero if there was none. */
    public Duration longestSilence() {
        if (questions.isEmpty()) {
            return Duration.ZERO;
        }
        long last = questions.getFirst().sentAt;
        long longest = 0;
        for (Question question : questions) {
            if (!question.answers.isEmpty()) {
                longest = Math.max(longest, question.sentAt - last);
                last = question.sentAt;
            }
        }
        return Duration.ofNanos(Math.max(longest, questions.getLast().sentAt - last));
    }

    /** Returns the longest time between two requests, which shows how long the client itself stalled. */
    public Duration largestGap() {
        long largest = 0;
        for (int i = 1; i < questions.size(); i++) {
            largest = Math.max(largest, questions.get(i).sentAt - questions.get(i - 1).sentAt);
        }
        return Duration.ofNanos(largest);
    }

    /** Returns the periods in which one MAC replied alone. Requests with no reply or several do not end a period. */
    public List<Tenure<MacAddress>> owners() {
        List<Tenure<MacAddress>> owners = new ArrayList<>();
        for (Question question : questions) {
            Set<MacAddress> macs = question.macs();
            if (macs.size() != 1) {
                continue;
            }
            MacAddress mac = macs.iterator().next();
            if (!owners.isEmpty() && owners.getLast().owner().equals(mac)) {
                owners.set(owners.size() - 1, owners.getLast().extendedTo(question.sentAt));
            } else {
                owners.add(new Tenure<>(mac, question.sentAt, question.sentAt, 1));
            }
        }
        return owners;
    }

    /**
     * Formats a timeline of the replies, such as {@code 0-35 ms 02:..., 40-55 ms no reply, ...}.
     *
     * @param begin the time that is shown as 0
     */
    public String story(long begin) {
        List<Tenure<String>> parts = new ArrayList<>();
        for (Question question : questions) {
            String who = question.answers.isEmpty()
                    ? "no reply"
                    : question.macs().stream()
                            .sorted()
                            .map(MacAddress::toString)
                            .collect(Collectors.joining(" and "));
            if (!parts.isEmpty() && parts.getLast().owner().equals(who)) {
                parts.set(parts.size() - 1, parts.getLast().extendedTo(question.sentAt));
            } else {
                parts.add(new Tenure<>(who, question.sentAt, question.sentAt, 1));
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
        Doubled doubled = doubled();
        return sent() + " requests, " + unanswered() + " unanswered, " + doubled.count
                + " with duplicate replies within "
                + doubled.duration.toMillis() + " ms, largest client-side gap "
                + largestGap().toMillis() + " ms, replies from "
                + answerers();
    }
}
