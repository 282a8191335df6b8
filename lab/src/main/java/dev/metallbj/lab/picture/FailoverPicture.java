package dev.metallbj.lab.picture;

import dev.metallbj.lab.picture.FailoverTimeline.Moment;
import java.util.stream.Collectors;

/** Draws the timeline of a failover: the serving node on top, and the events below it, to scale. */
final class FailoverPicture {
    private static final int LEFT = 24;
    private static final int ZERO = 420;
    private static final int END = 690;
    private static final int BAND = 84;
    private static final int FIRST_ROW = 144;
    private static final int ROW = 32;

    private FailoverPicture() {}

    static String draw(FailoverTimeline failover) {
        int outage = failover.outageMillis();
        String title = "Failover from " + failover.from() + " to " + failover.to() + " in " + outage + " ms";
        int bottom = FIRST_ROW + ROW * failover.moments().size();
        Svg svg = new Svg(bottom + 8, title, description(failover), Svg.STYLE)
                .text(LEFT, 36, "title", title)
                .text(
                        LEFT,
                        58,
                        "quiet",
                        "One measured failover. Times are relative to the last response from " + failover.from())
                .text(LEFT, BAND + 20, "name", "Node serving " + failover.ip())
                .box(ZERO - 64, BAND, 64, 30, "chosen")
                .box(ZERO, BAND, END - ZERO, 30, "gap")
                .box(END, BAND, 86, 30, "chosen")
                .text(ZERO - 32, BAND + 20, "middle", failover.from())
                .text((ZERO + END) / 2.0, BAND + 20, "middle", "unreachable for " + outage + " ms")
                .text(END + 43, BAND + 20, "middle", failover.to());
        double before = ZERO;
        int y = FIRST_ROW;
        for (Moment moment : failover.moments()) {
            double x = ZERO + (double) (END - ZERO) * moment.millis() / Math.max(1, outage);
            svg.line(LEFT, y - 10, Svg.WIDTH - LEFT, y - 10, "rule")
                    .text(LEFT, y + 11, "", moment.what())
                    .line(before, y + 6, Math.max(x, before + 3), y + 6, "bar")
                    .text(x + 10, y + 11, "name", moment.millis() + " ms");
            before = x;
            y += ROW;
        }
        return svg.end();
    }

    private static String description(FailoverTimeline failover) {
        return failover.moments().stream()
                .map(moment -> moment.millis() + " ms: " + moment.what())
                .collect(Collectors.joining("; ", "Timeline. ", "."));
    }
}
