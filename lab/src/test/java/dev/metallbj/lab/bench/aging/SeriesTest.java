package dev.metallbj.lab.bench.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesTest {
    @ParameterizedTest
    @CsvSource({
        "a leak, 1 2 3 4 5 6, 2, 2",
        "a plateau, 1 4 6 6 6 6, 0, 0",
        "a sawtooth, 2 6 2 6 2 6, 0, 0",
        "a late spike, 2 2 2 2 2 9, 7, 0",
        "too few samples, 1 9, 0, 0"
    })
    void measuresTheGrowthInTheLastThird(String name, String samples, double ofPeak, double ofMedian) {
        Series series = new Series();
        Arrays.stream(samples.split(" ")).mapToDouble(Double::parseDouble).forEach(series::add);

        assertEquals(ofPeak, series.lateGrowth(), name);
        assertEquals(ofMedian, series.lateMedianGrowth(), name);
    }
}
