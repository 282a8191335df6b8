package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures the effect of each JVM flag in the start scripts on the memory and CPU usage of both components. Each run
 * resets one flag to the JVM's default through {@code JAVA_OPTS}, which overrides the script. There are no Services.
 *
 * <p>With some flags the JVM rejects the AOT cache, which costs more than the flag saves. Such a row is marked, and
 * must be compared with the row that only disables the cache.
 */
public final class JvmFlagsBenchmark implements Measurement {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(8);
    /** Marks a row that is comparable only with the row "the same". */
    private static final String NO_CACHE = ", no AOT cache";

    private static final double MIB = 1 << 20;
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * A change to the flags.
     *
     * @param subject the row name
     * @param options JVM options that override those of the start script
     */
    private record Variant(String subject, String options) {}

    private static final List<Variant> VARIANTS = List.of(
            new Variant("as in the start scripts", ""),
            new Variant("the same", "-XX:AOTMode=off"),
            new Variant("G1 instead of `UseSerialGC`", "-XX:-UseSerialGC -XX:+UseG1GC"),
            // The JVM's defaults on a machine with 24 GiB and no container limit.
            new Variant("heap sizes of the JVM", "-Xms384m -Xmx6g -Xmn128m"),
            new Variant("heap free ratios of the JVM", "-XX:MinHeapFreeRatio=40 -XX:MaxHeapFreeRatio=70"),
            new Variant("`-Xss1m`", "-Xss1m"),
            new Variant("without `UseCompactObjectHeaders`", "-XX:-UseCompactObjectHeaders"),
            new Variant("with the C2 compiler", "-XX:TieredStopAtLevel=4"),
            new Variant("`C1MaxInlineSize=35`", "-XX:C1MaxInlineSize=35"),
            new Variant("`ReservedCodeCacheSize=240m`", "-XX:ReservedCodeCacheSize=240m"),
            new Variant("with `UsePerfData`", "-XX:+UsePerfData"),
            new Variant("without `TrimNativeHeapInterval`", "-XX:TrimNativeHeapInterval=0"),
            new Variant("without `ArchiveRelocationMode=0`", "-XX:ArchiveRelocationMode=1"));

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            for (Variant variant : VARIANTS) {
                progress.step(variant.subject);
                rows.accept(measure(lab, variant));
            }
        }
    }

    private static Row measure(Lab lab, Variant variant) {
        Map<String, String> environment = Map.of("JAVA_OPTS", variant.options);
        ComponentProcess controller = lab.startController(List.of(), environment, Optional.empty());
        ComponentProcess speaker = lab.startSpeaker(lab.nodes().getFirst(), List.of(), environment, Optional.empty());
        controller.awaitReady(TIMEOUT);
        speaker.awaitReady(TIMEOUT);
        boolean cached = usesCache(controller) && usesCache(speaker);
        Await.pause(SETTLE_TIME);
        List<Measure> measures = new ArrayList<>(measures("controller", controller));
        measures.addAll(measures("speaker", speaker));
        controller.stop();
        speaker.stop();
        return new Row(variant.subject + (cached ? "" : NO_CACHE), measures);
    }

    /** Reads from the startup log whether the JVM accepted the AOT cache. */
    private static boolean usesCache(ComponentProcess component) {
        return component
                .awaitLog(line -> line.event().equals("jvm"), TIMEOUT)
                .json()
                .path("aotCache")
                .asBoolean();
    }

    private static List<Measure> measures(String name, ComponentProcess component) {
        ProcessUsage usage = ProcessUsage.of(component.process().pid());
        return List.of(
                Measure.of(name + " RSS", usage.residentBytes() / MIB, "MiB"),
                Measure.of(name + " anonymous", usage.anonymousBytes() / MIB, "MiB"),
                Measure.of(name + " CPU", usage.cpu().toNanos() / NANOS_PER_SECOND, "s"));
    }
}
