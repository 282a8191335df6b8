package dev.metallbj.lab.bench.measure;

import java.io.PrintStream;
import java.util.Locale;

/** Prints progress messages with the elapsed time. */
public final class Progress {
    private final PrintStream out;
    private final long begin = System.nanoTime();

    public Progress(PrintStream out) {
        this.out = out;
    }

    public void step(String what) {
        out.printf(Locale.ROOT, "%7.1f s  %s%n", (System.nanoTime() - begin) / 1e9, what);
    }
}
