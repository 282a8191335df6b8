package dev.metallbj.lab.bench.measure;

/** How long to measure: {@link #FULL} for published results, {@link #QUICK} for detecting regressions. */
public enum Effort {
    FULL,
    QUICK;

    /** Selects the value for this effort, such as a sample count or a number of seconds. */
    public int of(int full, int quick) {
        return this == FULL ? full : quick;
    }
}
