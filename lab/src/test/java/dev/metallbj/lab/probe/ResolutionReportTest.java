package dev.metallbj.lab.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.probe.ResolutionReport.Reply;
import dev.metallbj.lab.probe.ResolutionReport.Request;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResolutionReportTest {
    private static final long MILLI = 1_000_000;
    private static final MacAddress A = MacAddress.parse("02:00:5e:10:00:0a");
    private static final MacAddress B = MacAddress.parse("02:00:5e:10:00:0b");

    /** Builds a report with one request every 5 ms. Each word lists the hosts that replied; {@code -} means none. */
    private static ResolutionReport every5ms(String answers) {
        List<Request> requests = new ArrayList<>();
        for (String word : answers.split(" ")) {
            long at = requests.size() * 5L * MILLI;
            List<Reply> all = word.chars()
                    .filter(c -> c != '-')
                    .mapToObj(c -> new Reply(c == 'a' ? A : B, at + MILLI))
                    .toList();
            requests.add(new Request(at, all));
        }
        return new ResolutionReport(requests);
    }

    @Test
    void duplicatesLastFromTheFirstToTheLastDuplicateReply() {
        ResolutionReport report = every5ms("a a ab a ba b b");
        assertEquals(new ResolutionReport.Duplicates(2, Duration.ofMillis(10)), report.duplicates());
        assertEquals(0, report.unanswered());
    }

    @Test
    void aSingleDuplicateHasNoDuration() {
        assertEquals(
                new ResolutionReport.Duplicates(1, Duration.ZERO),
                every5ms("a ab b").duplicates());
        assertEquals(
                new ResolutionReport.Duplicates(0, Duration.ZERO),
                every5ms("a b").duplicates());
    }

    @Test
    void theLongestOverlapCoversOnlyOneMove() {
        assertEquals(Duration.ofMillis(5), every5ms("a ab ab b b ab a").longestOverlap());
        assertEquals(Duration.ZERO, every5ms("a ab b").longestOverlap());
    }

    @Test
    void aRepeatedReplyFromOneHostIsNotADuplicate() {
        assertEquals(0, every5ms("aa a").duplicates().count());
    }

    @Test
    void requestsWithoutAReplyAreCounted() {
        assertEquals(2, every5ms("a - - b").unanswered());
    }

    @Test
    void ownersAreThePeriodsInWhichOneHostReplied() {
        assertEquals(
                List.of(
                        new OwnershipPeriod<>(A, 0, 10 * MILLI, 2),
                        new OwnershipPeriod<>(B, 20 * MILLI, 25 * MILLI, 2)),
                every5ms("a - a ab b b").owners());
    }

    @Test
    void theTimelineListsTheRepliersOfEachPeriod() {
        assertEquals(
                "-5-0 ms " + A + ", 5-5 ms no reply, 10-10 ms " + A + " and " + B + ", 15-15 ms " + B,
                every5ms("a a - ab b").timeline(5 * MILLI));
    }

    @Test
    void eachHostIsCountedOncePerRequest() {
        ResolutionReport report = every5ms("a ab bb");
        assertEquals(Set.of(A, B), report.replyMacs());
        assertEquals(2, report.answeredBy(A));
        assertEquals(2, report.answeredBy(B));
    }

    @Test
    void anIntervalContainsTheRequestsSentDuringIt() {
        ResolutionReport part = every5ms("a ab ab b").between(5 * MILLI, 10 * MILLI);
        assertEquals(1, part.sent());
        assertEquals(1, part.duplicates().count());
        assertEquals(
                Duration.ofMillis(15),
                every5ms("a ab ab b").between(0, 99 * MILLI).largestGap().multipliedBy(3));
    }
}
