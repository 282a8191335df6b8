package dev.metallbj.lab.simulation.time;

import java.util.ArrayList;
import java.util.List;

/** Records faults, API changes and changes of ownership. When tracing, it prints them at once, with all details. */
public final class Timeline {
    private static final int SHOWN_LINES = 70;

    private final Scheduler scheduler;
    private final boolean tracing;
    private final List<String> lines = new ArrayList<>();
    private String actor = "";

    public Timeline(Scheduler scheduler, boolean tracing) {
        this.scheduler = scheduler;
        this.tracing = tracing;
    }

    public boolean isTracing() {
        return tracing;
    }

    public void add(String text) {
        lines.add(stamp(text));
        trace("* " + text);
    }

    /** Prints a detail, if tracing is on. */
    public void trace(String text) {
        if (tracing) {
            System.out.println(stamp(text));
        }
    }

    /** Names the node whose code runs from now on, so that its log lines can be attributed. */
    public void enter(String node) {
        actor = node;
    }

    String actor() {
        return actor;
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** The last lines. */
    @Override
    public String toString() {
        int skipped = Math.max(0, lines.size() - SHOWN_LINES);
        return (skipped > 0 ? "(" + skipped + " earlier lines)\n" : "")
                + String.join("\n", lines.subList(skipped, lines.size()));
    }

    private String stamp(String text) {
        long micros = scheduler.elapsed() / 1_000;
        return micros / 1_000_000 + "."
                + Long.toString(1_000_000 + micros % 1_000_000).substring(1) + " " + text;
    }
}
