package dev.metallbj.runtime.metrics;

import java.io.IOException;

/** Computes the series of a gauge during a scrape, so that they need no memory between scrapes. */
@FunctionalInterface
public interface GaugeSource {

    /** Writes series to the scrape's response. */
    @FunctionalInterface
    interface SeriesWriter {
        /**
         * Writes one series.
         *
         * @param labelValues in the order of the declared label names
         * @throws IOException if the client has disconnected
         */
        void write(long value, String... labelValues) throws IOException;
    }

    /** Writes each series once. Runs on the scrape's thread, and scrapes can be concurrent. */
    void writeTo(SeriesWriter writer) throws IOException;
}
