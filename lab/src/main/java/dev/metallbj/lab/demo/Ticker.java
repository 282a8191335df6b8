package dev.metallbj.lab.demo;

import dev.metallbj.lab.demo.Screen.Style;
import java.time.Duration;

/**
 * Shows the elapsed time of a running step: in place on a terminal, and otherwise in a new line every 5 s. Runs its own
 * thread until closed.
 */
final class Ticker implements AutoCloseable {
    private static final long TERMINAL_MILLIS = 200;
    private static final long FILE_MILLIS = 5_000;

    private final Screen screen;
    private final String prefix;
    private final long start = System.nanoTime();
    private final Thread thread;

    private Ticker(Screen screen, String prefix) {
        this.screen = screen;
        this.prefix = prefix;
        this.thread = Thread.ofPlatform().daemon().name("ticker").unstarted(this::run);
    }

    static Ticker start(Screen screen, String prefix) {
        Ticker ticker = new Ticker(screen, prefix);
        ticker.thread.start();
        return ticker;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(screen.isTerminal() ? TERMINAL_MILLIS : FILE_MILLIS);
                String line = prefix + Durations.seconds(Duration.ofNanos(System.nanoTime() - start));
                if (screen.isTerminal()) {
                    screen.printErasable(line);
                } else {
                    screen.print(Style.PLAIN, line);
                }
            }
        } catch (InterruptedException e) {
            // The ticker was closed.
        }
    }

    /** Stops the thread. Nothing is printed after this returns. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
