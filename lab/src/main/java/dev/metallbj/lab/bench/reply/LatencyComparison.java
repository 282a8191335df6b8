package dev.metallbj.lab.bench.reply;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.probe.ResolutionClient;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The reply latencies of a speaker for its announced IP and of the node's kernel for its own, in alternating requests.
 *
 * @param requests the number of requests to each
 * @param speaker the latencies of the speaker's replies
 * @param kernel the latencies of the kernel's replies
 */
record LatencyComparison(int requests, Samples speaker, Samples kernel) {
    private static final double MEDIAN_LIMIT = 2.5;
    private static final double P99_LIMIT = 4;
    private static final double EPSILON = 0.001;
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(2);
    private static final int WARM_UP = 500;

    /**
     * Takes the samples. {@code request} sends a request for an IP and returns the latency, or empty without a reply.
     */
    static LatencyComparison ask(SingleIpLab one, int requests, Function<IpAddress, Optional<Duration>> request) {
        List<Duration> speaker = new ArrayList<>();
        List<Duration> kernel = new ArrayList<>();
        for (int i = -WARM_UP; i < requests; i++) {
            if (i == 0) {
                speaker.clear();
                kernel.clear();
            }
            request.apply(one.ip()).ifPresent(speaker::add);
            Await.pause(REQUEST_INTERVAL);
            request.apply(one.nodeIp()).ifPresent(kernel::add);
            Await.pause(REQUEST_INTERVAL);
        }
        return new LatencyComparison(requests, new Samples(speaker), new Samples(kernel));
    }

    /**
     * Measures the latency that a process on another host sees, from before its send call until it has read the reply.
     */
    static void measure(
            ResolutionClient requester, SingleIpLab one, int requests, Progress progress, Consumer<Row> rows) {
        progress.step(requests + " requests each to the speaker and the kernel, timed in user space");
        Map<IpAddress, byte[]> frames =
                Map.of(one.ip(), requester.buildRequest(one.ip()), one.nodeIp(), requester.buildRequest(one.nodeIp()));
        LatencyComparison latencies =
                ask(one, requests, ip -> requester.measureLatency(frames.getOrDefault(ip, new byte[0]), ip));
        rows.accept(
                latencies.row("timed in user space: speaker", latencies.speaker, Measure.NO_LIMIT, Measure.NO_LIMIT));
        rows.accept(latencies.row("timed in user space: kernel", latencies.kernel, Measure.NO_LIMIT, Measure.NO_LIMIT));
        rows.accept(latencies.ratio(
                "timed in user space: speaker / kernel, times", MEDIAN_LIMIT + EPSILON, P99_LIMIT + EPSILON));
    }

    /**
     * Summarizes the speaker's or the kernel's samples. Either limit may be {@link Measure#NO_LIMIT}.
     *
     * @param p99Limit in milliseconds
     * @param lostLimit for the number of unanswered requests
     */
    Row row(String subject, Samples samples, double p99Limit, double lostLimit) {
        return Row.of(
                subject,
                Measure.of("p50", samples.median(), "ms"),
                Measure.of("p99", samples.quantile(0.99), "ms").below(p99Limit),
                Measure.of("max", samples.max(), "ms"),
                Measure.of("unanswered", requests - samples.count(), "").below(lostLimit),
                Measure.of("requests", requests, ""));
    }

    /** Returns the ratio of the speaker's latency to the kernel's. */
    Row ratio(String subject, double medianLimit, double p99Limit) {
        return Row.of(
                subject,
                Measure.of("p50", speaker.median() / kernel.median(), "ms").below(medianLimit),
                Measure.of("p99", speaker.quantile(0.99) / kernel.quantile(0.99), "ms")
                        .below(p99Limit));
    }
}
