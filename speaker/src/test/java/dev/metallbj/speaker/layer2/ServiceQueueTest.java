package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
}
