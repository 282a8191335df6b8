package dev.metallbj.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the timing of batches and retries in virtual time. */
class BatchedWritesTest {

    /** The pending writes by object. An object stays here until its write succeeds. */
    private final Map<String, Deque<Integer>> differing = new LinkedHashMap<>();

    private final List<String> sent = new ArrayList<>();
    private final VirtualTimer agenda = new VirtualTimer();
    private final BatchedWrites writes = new BatchedWrites(
            "status of a test",
            new BatchedWrites.Scheduling(
                    Runnable::run,
                    agenda::after,
                    task -> agenda.after(Duration.ofMillis(5), task),
                    agenda::now,
                    () -> 0),
            () -> differing.keySet().stream().map(FakeWrite::new).toList());

    /**
     * The status codes of successive attempts, where 0 is no response and 1 a write that the permit denies. Attempts
     * beyond these succeed.
     */
    private final class FakeWrite implements BatchedWrites.Write {
        private final String object;

        FakeWrite(String object) {
            this.object = object;
        }

        @Override
        public String object() {
            return object;
        }

        @Override
        public boolean send(WritePermission term) {
            sent.add(object + "@" + agenda.now() / 1_000_000);
            Deque<Integer> codes = differing.get(object);
            int code = codes == null || codes.isEmpty() ? 200 : codes.removeFirst();
            if (code == 200) {
                differing.remove(object);
            } else if (code != 1) {
                throw new KubernetesClientException("no", code, null);
            }
            return code == 200;
        }
    }

    private static final class VirtualTimer {
        private record Entry(long at, long number, Runnable task) {}

        private final PriorityQueue<Entry> entries =
                new PriorityQueue<>(Comparator.comparingLong(Entry::at).thenComparingLong(Entry::number));
        private long now;
        private long number;

        long now() {
            return now;
        }

        void after(Duration delay, Runnable task) {
            entries.add(new Entry(now + delay.toNanos(), number++, task));
        }

        void runUntil(long millis) {
            while (!entries.isEmpty() && entries.element().at() <= millis * 1_000_000) {
                Entry next = entries.remove();
                now = next.at();
                next.task().run();
            }
            now = millis * 1_000_000;
        }
    }

    /** Returns a distinct permit. It never sends a request. */
    private static WritePermission term() {
        return new WritePermission() {
            @Override
            public <T> Optional<T> write(Function<KubernetesClient, T> request) {
                return Optional.empty();
            }
        };
    }

    private void differs(String object, Integer... answers) {
        differing.put(object, new ArrayDeque<>(List.of(answers)));
        writes.changed();
    }

    @Test
    void changesAreBatchedAtMostOncePerSecond() {
        writes.begin(term());
        differs("a");
        agenda.runUntil(100);
        differs("b");
        agenda.runUntil(300);
        assertEquals(List.of("a@205", "b@205"), sent);
        for (int i = 1; i <= 20; i++) {
            agenda.runUntil(300 + i * 100);
            differs("c");
        }
        agenda.runUntil(5000);
        assertEquals(List.of("a@205", "b@205", "c@1205", "c@2205", "c@3205"), sent);
    }

    @Test
    void aRevertedChangeIsNotWritten() {
        writes.begin(term());
        differs("a");
        agenda.runUntil(100);
        differing.clear();
        agenda.runUntil(5000);
        assertEquals(List.of(), sent);
    }

    @Test
    void nothingIsWrittenOutsideATerm() {
        differs("a");
        agenda.runUntil(2000);
        writes.begin(term());
        agenda.runUntil(2100);
        writes.end();
        agenda.runUntil(5000);
        assertEquals(List.of(), sent);

        writes.begin(term());
        agenda.runUntil(6000);
        assertEquals(List.of("a@5205"), sent, "it is due in the next term");
    }

    @Test
    void resultsOfAnEarlierTermAreIgnored() {
        writes.begin(term());
        differs("a", 503, 503);
        agenda.runUntil(204); // in flight
        writes.end();
        writes.begin(term());
        agenda.runUntil(1500);
        assertEquals(List.of("a@205", "a@1205"), sent, "a failure in the earlier term causes no backoff");
    }

    @Test
    void aRejectedWriteBacksOffWithoutDelayingOthers() {
        writes.begin(term());
        differs("refused", 403, 403, 422);
        differs("fine");
        agenda.runUntil(8000);
        differs("later");
        agenda.runUntil(20_000);
        assertEquals(
                List.of("refused@205", "fine@205", "refused@1410", "refused@3615", "refused@7820", "later@8820"), sent);
    }

    @Test
    void aConflictIsRetriedAfterTheNextWatchEvent() {
        writes.begin(term());
        differs("a", 409);
        agenda.runUntil(210);
        writes.changed(); // a watch event
        agenda.runUntil(5000);
        assertEquals(2, sent.size(), sent::toString);
        differs("gone", 404);
        agenda.runUntil(5300);
        differing.remove("gone");
        agenda.runUntil(60_000);
        assertEquals(3, sent.size(), sent::toString);
    }

    @Test
    void onlyOneWriteIsRetriedWhileTheApiServerIsUnreachable() {
        writes.begin(term());
        differs("a", 0, 503, 429);
        differs("b");
        agenda.runUntil(500);
        writes.changed();
        agenda.runUntil(60_000);
        assertEquals(List.of("a@205", "a@1210", "a@3215", "a@7220", "b@7220"), sent);
    }

    @Test
    void writesResumeSoonAfterALongOutage() {
        writes.begin(term());
        differs("a", 0, 0, 0, 0, 0, 0);
        agenda.runUntil(120_000);
        assertEquals(List.of("a@205", "a@1210", "a@3215", "a@7220", "a@15225", "a@23230", "a@31235"), sent);
    }

    @Test
    void anOverloadedApiServerGetsFewerAndFewerWrites() {
        writes.begin(term());
        differs("a", 429, 429, 429, 429, 429, 429, 429);
        agenda.runUntil(130_000);
        assertEquals(List.of("a@205", "a@1210", "a@3215", "a@7220", "a@15225", "a@31230", "a@63235", "a@123240"), sent);

        sent.clear();
        differs("b", 429);
        agenda.runUntil(140_000);
        assertEquals(List.of("b@130205", "b@131210"), sent, "a successful write resets the backoff");
    }

    @Test
    void oneThrottledWriteAfterALongOutageDoesNotDelayTheWritesFurther() {
        writes.begin(term());
        differs("a", 0, 0, 0, 0, 0, 0, 429);
        agenda.runUntil(120_000);
        assertEquals(List.of("a@31235", "a@39240"), sent.subList(6, sent.size()));
    }

    @Test
    void aWriteThatTheTermDoesNotAllowStaysDue() {
        writes.begin(term());
        differs("a", 1);
        agenda.runUntil(5000);
        assertEquals(List.of("a@205", "a@1205"), sent);
    }
}
