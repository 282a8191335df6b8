package dev.metallbj.lab.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.probe.AnswerReport.Answer;
import dev.metallbj.lab.probe.AnswerReport.Question;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AnswerReportTest {
    private static final long MILLI = 1_000_000;
    private static final MacAddress A = MacAddress.parse("02:00:5e:10:00:0a");
    private static final MacAddress B = MacAddress.parse("02:00:5e:10:00:0b");

    /** Builds a report with one request every 5 ms. Each word lists the hosts that replied; {@code -} means none. */
    private static AnswerReport every5ms(String answers) {
        List<Question> requests = new ArrayList<>();
        for (String word : answers.split(" ")) {
            long at = requests.size() * 5L * MILLI;
            List<Answer> all = word.chars()
                    .filter(c -> c != '-')
                    .mapToObj(c -> new Answer(c == 'a' ? A : B, at + MILLI))
                    .toList();
            requests.add(new Question(at, all));
        }
        return new AnswerReport(requests);
    }

    @Test
    void duplicatesLastFromTheFirstToTheLastDuplicateReply() {
        AnswerReport report = every5ms("a a ab a ba b b");
        assertEquals(new AnswerReport.Doubled(2, Duration.ofMillis(10)), report.doubled());
        assertEquals(0, report.unanswered());
    }

    @Test
    void aSingleDuplicateHasNoDuration() {
        assertEquals(
                new AnswerReport.Doubled(1, Duration.ZERO), every5ms("a ab b").doubled());
        assertEquals(new AnswerReport.Doubled(0, Duration.ZERO), every5ms("a b").doubled());
    }

    @Test
    void theLongestOverlapCoversOnlyOneMove() {
        assertEquals(Duration.ofMillis(5), every5ms("a ab ab b b ab a").longestDoubled());
        assertEquals(Duration.ZERO, every5ms("a ab b").longestDoubled());
    }

    @Test
    void aRepeatedReplyFromOneHostIsNotADuplicate() {
        assertEquals(0, every5ms("aa a").doubled().count());
    }

    @Test
    void requestsWithoutAReplyAreCounted() {
        assertEquals(2, every5ms("a - - b").unanswered());
    }

    @Test
    void ownersAreThePeriodsInWhichOneHostReplied() {
        assertEquals(
                List.of(new Tenure<>(A, 0, 10 * MILLI, 2), new Tenure<>(B, 20 * MILLI, 25 * MILLI, 2)),
                every5ms("a - a ab b b").owners());
    }

    @Test
    void theTimelineListsTheRepliersOfEachPeriod() {
        assertEquals(
                "-5-0 ms " + A + ", 5-5 ms no reply, 10-10 ms " + A + " and " + B + ", 15-15 ms " + B,
                every5ms("a a - ab b").story(5 * MILLI));
    }

    @Test
    void eachHostIsCountedOncePerRequest() {
        AnswerReport report = every5ms("a ab bb");
        assertEquals(Set.of(A, B), report.answerers());
        assertEquals(2, report.answeredBy(A));
        assertEquals(2, report.answeredBy(B));
    }

    @Test
    void anIntervalContainsTheRequestsSentDuringIt() {
        AnswerReport part = every5ms("a ab ab b").between(5 * MILLI, 10 * MILLI);
        assertEquals(1, part.sent());
        assertEquals(1, part.doubled().count());
        assertEquals(
                Duration.ofMillis(15),
                every5ms("a ab ab b").between(0, 99 * MILLI).largestGap().multipliedBy(3));
    }
}
