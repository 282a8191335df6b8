package dev.metallbj.lab.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.product.ProductFixture;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Polls the overview as an open status page does, and records each response. Thread-safe. */
final class OpenPage implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** An overview, and its time in epoch milliseconds. */
    record View(long time, JsonNode overview) {}

    private final Lab lab;
    private final Queue<View> views = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    OpenPage(Lab lab) {
        this.lab = lab;
        var _ = thread.scheduleWithFixedDelay(this::poll, 0, 250, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            JsonNode overview = get("/overview");
            views.add(new View(System.currentTimeMillis(), overview));
        } catch (UncheckedIOException | IllegalStateException e) {
            // The controller is being replaced.
        }
    }

    JsonNode get(String path) {
        try {
            return JSON.readTree(ProductFixture.statusPage(lab, path));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes and returns the responses up to a time. */
    List<View> takeViewsUntil(long time) {
        List<View> taken = new ArrayList<>();
        while (!views.isEmpty() && views.element().time <= time) {
            taken.add(views.remove());
        }
        return taken;
    }

    @Override
    public void close() {
        thread.close();
    }
}
