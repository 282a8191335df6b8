package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServiceQueueTest {
    @Test
    void anInterruptedBatchMakesProgressAndLosesNothing() {
        List<String> services =
                IntStream.range(0, 200).mapToObj(i -> "default/s" + i).toList();
        ServiceQueue queue = new ServiceQueue();
        queue.addAll(services);
        List<String> taken = new ArrayList<>();

        queue.take(taken::add, () -> true);
        assertEquals(services.subList(0, 32), taken);

        queue.take(taken::add, () -> false);
        assertEquals(services, taken);
    }

    @Test
    void theEarliestRequestForAFullSyncApplies() {
        long deadline = Duration.ofMillis(200).toNanos();
        ServiceQueue queue = new ServiceQueue();
        queue.requestFullSync(deadline);
        queue.requestFullSync(2 * deadline);
        List<Long> syncs = new ArrayList<>();

        queue.syncIfDue(deadline - 1, _ -> syncs.add(deadline - 1));
        assertFalse(queue.isEmpty());
        assertEquals(deadline, queue.nextDue(0));

        queue.add("default/web");
        assertEquals(0, queue.nextDue(0), "a single Service does not wait");
        queue.syncIfDue(deadline, _ -> syncs.add(deadline));
        assertEquals(List.of(deadline), syncs);
    }

    @Test
    void aPassEndsAfterOneEvaluationOfEachServiceUntilItIsRestarted() {
        List<String> services =
                IntStream.range(0, 300).mapToObj(i -> "default/s" + i).toList();
        ServiceQueue queue = new ServiceQueue();
        queue.requestFullSync(0);
        queue.syncIfDue(0, services::forEach);
        queue.take(_ -> {}, () -> false);

        queue.requestFullSync(0);
        queue.syncIfDue(0, services::forEach);
        queue.addUrgent("default/s0");
        queue.take(_ -> {}, () -> false);
        assertEquals("44", queue.describePass(), "neither another full sync nor an urgent Service counts");
        assertFalse(queue.isPassComplete());

        queue.take(_ -> {}, () -> false);
        assertTrue(queue.isPassComplete());
        assertFalse(queue.isEmpty());

        queue.restartPass();
        queue.take(_ -> {}, () -> false);
        assertTrue(queue.isEmpty());
        assertFalse(queue.isPassComplete(), "the Services have not been listed again");
    }
}
