package dev.metallbj.lab.bench;

/**
 * A fixed single-threaded loop of integer arithmetic and cached memory reads. Its duration shows the speed of a core.
 */
final class CalibrationLoop {
    private static final int WORDS = 1 << 12;
    private static final int STEPS = 10_000_000;
    private static final long SEED = 0x9E3779B97F4A7C15L;
    /** The expected result, which detects changes to the loop. */
    private static final long RESULT = 3424150718621835452L;

    /** The first rounds warm up the JIT compiler. */
    private static final int ROUNDS = 7;

    private static final double NANOS_PER_MILLI = 1e6;

    private CalibrationLoop() {}

    /**
     * Runs the loop several times, which takes about half a second.
     *
     * @return the shortest time in milliseconds, which is the least disturbed one
     * @throws IllegalStateException if the loop has been changed
     */
    static double millis() {
        long shortest = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            long result = loop();
            shortest = Math.min(shortest, System.nanoTime() - begin);
            if (result != RESULT) {
                throw new IllegalStateException("the calibration loop returned " + result + ", not " + RESULT);
            }
        }
        return shortest / NANOS_PER_MILLI;
    }

    /** Each step depends on the previous one, so that neither the compiler nor the CPU can parallelize them. */
    private static long loop() {
        long[] words = new long[WORDS];
        long state = SEED;
        for (int i = 0; i < WORDS; i++) {
            state = next(state);
            words[i] = state;
        }
        long sum = 0;
        for (int i = 0; i < STEPS; i++) {
            state = next(state ^ words[(int) state & WORDS - 1]);
            sum += state;
        }
        return sum;
    }

    private static long next(long state) {
        long x = state;
        x ^= x << 13;
        x ^= x >>> 7;
        x ^= x << 17;
        return x;
    }
}
