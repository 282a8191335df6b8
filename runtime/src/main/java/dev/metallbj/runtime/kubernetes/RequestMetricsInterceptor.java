package dev.metallbj.runtime.kubernetes;

import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.HistogramFamily;
import dev.metallbj.runtime.metrics.Metrics;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Measures the time until each response begins, and counts failed requests. Thread-safe. */
final class RequestMetricsInterceptor implements Interceptor {

    private static final List<Duration> BUCKETS = List.of(
            Duration.ofMillis(5),
            Duration.ofMillis(25),
            Duration.ofMillis(100),
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ofMillis(2_500),
            Duration.ofSeconds(10),
            Duration.ofSeconds(60));

    /** More start times than this are left over from requests that were aborted, which no callback reports. */
    private static final int MAX_PENDING = 128;

    private record Families(HistogramFamily durations, CounterFamily failures) {}

    private final Map<UUID, Long> startTimes = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, Long> eldest) {
            return size() > MAX_PENDING;
        }
    });

    private volatile Optional<Families> families = Optional.empty();

    /** Registers the metrics. Earlier requests are not counted. */
    void exportTo(Metrics metrics) {
        HistogramFamily durations = metrics.histogram(
                "metallb_k8s_client_request_duration_seconds",
                "Time from sending a request to the API server until its response begins",
                BUCKETS,
                "resource",
                "verb");
        CounterFamily failures = metrics.counter(
                "metallb_k8s_client_request_failures_total",
                "Number of failed requests to the API server, excluding Not Found and Conflict responses",
                "reason");
        // The series start at 0, so that increase() sees the first failure.
        List.of("unauthorized", "forbidden", "throttled", "server_error", "unreachable")
                .forEach(failures::series);
        families = Optional.of(new Families(durations, failures));
    }

    /** This is the last callback before a request is sent, and the only one that gets its final ID. */
    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        if (families.isPresent()) {
            startTimes.put(request.id(), System.nanoTime());
        }
        return consumer;
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        Long start = startTimes.remove(request.id());
        if (start == null) {
            return;
        }
        long duration = System.nanoTime() - start;
        RequestName name = RequestName.of(request.method(), request.uri());
        families.orElseThrow().durations().series(name.resource(), name.verb()).observe(duration);
        failureReason(response.code()).ifPresent(this::countFailure);
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) {
        startTimes.remove(request.id());
        countFailure("unreachable");
    }

    private void countFailure(String reason) {
        families.ifPresent(registered -> registered.failures().series(reason).increment());
    }

    /** Responses such as Not Found and Conflict are part of normal operation. */
    private static Optional<String> failureReason(int code) {
        return switch (code) {
            case 401 -> Optional.of("unauthorized");
            case 403 -> Optional.of("forbidden");
            case 429 -> Optional.of("throttled");
            default -> code >= 500 ? Optional.of("server_error") : Optional.empty();
        };
    }
}
