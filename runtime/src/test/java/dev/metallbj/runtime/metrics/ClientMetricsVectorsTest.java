package dev.metallbj.runtime.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the series that both components export with a scrape of a freshly started MetalLB. */
class ClientMetricsVectorsTest {

    @ParameterizedTest
    @ValueSource(strings = {"metrics-controller.txt", "metrics-speaker.txt"})
    void theInitialScrapeMatchesMetalLb(String name) throws IOException {
        Path file = locate(name);
        assumeTrue(Files.exists(file), () -> "no MetalLB test vectors: " + file + " is missing; set -Dvectors=DIR");
        String[] stages = Files.readString(file).split("(?m)^### .*\n");
        ExpositionText wanted = ExpositionText.parse(stages[1]);
        assertFalse(wanted.names().isEmpty(), "stage 1 of " + file);

        Metrics metrics = new Metrics();
        declareClientSeries(metrics);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.writeTo(out);
        ExpositionText got = ExpositionText.parse(out.toString(StandardCharsets.UTF_8));
        assertEquals(List.of(), got.differencesFrom(wanted));
    }

    private static ClientMetrics declareClientSeries(Metrics metrics) {
        return new ClientMetrics(metrics);
    }

    private static Path locate(String name) {
        // Maven sets the property. An IDE does not, and runs tests in the project root or in the module.
        String parentOfRoot = Files.isDirectory(Path.of(".mvn")) ? ".." : "../..";
        return Path.of(System.getProperty("vectors", parentOfRoot + "/shared/vectors"), name)
                .toAbsolutePath();
    }
}
