package dev.metallbj.lab.picture;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Draws an animated terminal that replays the demo's last step line by line, with the failover slowed down ten times. A
 * viewer without animation shows all lines.
 */
final class TerminalPicture {
    private static final int LEFT = 20;
    private static final int TOP = 34;
    private static final int LINE = 18;
    private static final int LINE_MILLIS = 200;
    private static final int STEP_MILLIS = 1_000;
    private static final int SLOWDOWN = 10;
    private static final int HOLD_MILLIS = 6_000;
    /** Matches a row of the failover table. */
    private static final Pattern MOMENT = Pattern.compile(" +(\\d+) ms .*");

    private static final String STYLE = """
            .ground{fill:#0d1117;stroke:#3d444d}
            text{font:12.5px ui-monospace,SFMono-Regular,Menlo,Consolas,"DejaVu Sans Mono",monospace;fill:#d1d7e0;white-space:pre}
            .step{fill:#fff;font-weight:700}.good{fill:#3fb950}
            """;

    private record Line(String text, String cssClass, int at) {}

    private TerminalPicture() {}

    static String draw(List<String> terminal, FailoverTimeline failover) {
        List<Line> lines = timed(terminal);
        int end = lines.getLast().at + HOLD_MILLIS;
        String title =
                "Demo: " + failover.from() + " is unplugged, and " + failover.ip() + " fails over to " + failover.to();
        Svg svg = new Svg(
                TOP + LINE * lines.size(),
                title,
                "Terminal output:\n" + String.join("\n", terminal),
                style(lines, end));
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            svg.text(LEFT, TOP + (double) LINE * i, (line.cssClass + " l" + i).strip(), line.text);
        }
        return svg.end();
    }

    /** Assigns each line its color and the time at which it appears. Only the last step is animated. */
    private static List<Line> timed(List<String> terminal) {
        List<Line> lines = new ArrayList<>(List.of(new Line("$ make demo", "step", 0), new Line("...", "", 0)));
        int lastStep = terminal.size() - 1;
        while (lastStep > 0 && !isStep(terminal.get(lastStep))) {
            lastStep--;
        }
        int at = 0;
        int table = 0;
        boolean isGood = false;
        for (int i = 0; i < terminal.size(); i++) {
            String text = terminal.get(i);
            Matcher moment = MOMENT.matcher(text);
            if (moment.matches()) {
                int millis = Integer.parseInt(moment.group(1));
                table = millis == 0 ? at + LINE_MILLIS : table;
                at = table + SLOWDOWN * millis;
            } else if (i >= lastStep) {
                at += i == lastStep ? STEP_MILLIS : LINE_MILLIS;
            }
            isGood = !isStep(text) && (isGood || text.strip().startsWith("ok: "));
            lines.add(new Line(text, isStep(text) ? "step" : isGood ? "good" : "", at));
        }
        return lines;
    }

    private static boolean isStep(String line) {
        return line.startsWith("[");
    }

    private static String style(List<Line> lines, int end) {
        StringBuilder style = new StringBuilder(STYLE).append("@media (prefers-reduced-motion:no-preference){\n");
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).at == 0) {
                continue;
            }
            style.append(String.format(
                    Locale.ROOT,
                    "@keyframes l%d{0%%{opacity:0}%.1f%%{opacity:1}}.l%d{animation:l%d %dms step-end infinite}\n",
                    i,
                    100.0 * lines.get(i).at / end,
                    i,
                    i,
                    end));
        }
        return style.append("}\n").toString();
    }
}
