package dev.metallbj.lab.demo;

import dev.metallbj.lab.demo.Screen.Style;

/**
 * Silences the screen on Ctrl-C, because the cleanup makes the running steps fail with irrelevant errors. Active until
 * closed.
 */
public final class InterruptHandler implements AutoCloseable {
    private final Thread hook;

    private InterruptHandler(Screen screen) {
        this.hook = new Thread(
                () -> {
                    screen.print(Style.PLAIN, "");
                    screen.print(Style.PLAIN, "Interrupted. Cleaning up.");
                    screen.silence();
                },
                "interrupted");
    }

    /** Registers a shutdown hook that prints one line and then silences the screen. */
    public static InterruptHandler silences(Screen screen) {
        InterruptHandler interruption = new InterruptHandler(screen);
        Runtime.getRuntime().addShutdownHook(interruption.hook);
        return interruption;
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
    }
}
