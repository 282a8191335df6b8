package dev.metallbj.lab.picture;

/**
 * Builds an SVG document that is {@link #WIDTH} pixels wide. The y coordinate of text is its baseline. Not thread-safe.
 */
final class Svg {
    static final int WIDTH = 800;

    /** Supports light and dark themes. Each picture has its own background and uses the reader's system fonts. */
    static final String STYLE = """
            text{font:14px system-ui,-apple-system,"Segoe UI",Helvetica,Arial,sans-serif;fill:#1f2328}
            .ground{fill:#fff;stroke:#d1d9e0}.box{fill:#f6f8fa;stroke:#d1d9e0}.chosen{fill:#ddf4ff;stroke:#0969da}
            .gap{fill:#fff1e5;stroke:#bc4c00}.line{fill:none;stroke:#59636e;stroke-width:1.5}.rule{stroke:#d1d9e0}
            .bar{stroke:#bc4c00;stroke-width:8}.head{fill:#59636e}
            .title{font-size:18px;font-weight:600}.name{font-weight:600}.quiet{font-size:13px;fill:#59636e}
            .code{font:13px ui-monospace,SFMono-Regular,Menlo,Consolas,"DejaVu Sans Mono",monospace}
            .middle{text-anchor:middle}
            @media (prefers-color-scheme:dark){
            text{fill:#f0f6fc}.quiet{fill:#9198a1}
            .ground{fill:#0d1117;stroke:#3d444d}.box{fill:#151b23;stroke:#3d444d}.chosen{fill:#121d2f;stroke:#4493f8}
            .gap{fill:#221a19;stroke:#db6d28}.line{stroke:#9198a1}.rule{stroke:#3d444d}.bar{stroke:#db6d28}.head{fill:#9198a1}
            }
            """;

    private final StringBuilder out = new StringBuilder();

    /**
     * Starts a document.
     *
     * @param description the full content, for screen readers
     * @param style CSS
     */
    Svg(int height, String title, String description, String style) {
        out.append("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + WIDTH + "\" height=\"" + height
                + "\" viewBox=\"0 0 " + WIDTH + " " + height
                + "\" role=\"img\" xml:space=\"preserve\" aria-labelledby=\"title desc\">\n");
        out.append("<title id=\"title\">" + escape(title) + "</title>\n");
        out.append("<desc id=\"desc\">" + escape(description) + "</desc>\n");
        out.append("<style>\n" + escape(style) + "</style>\n");
        box(0.5, 0.5, WIDTH - 1, height - 1, "ground");
    }

    /** Adds text with the given CSS classes. */
    Svg text(double x, double y, String cssClass, String text) {
        out.append("<text x=\"" + number(x) + "\" y=\"" + number(y) + "\" class=\"" + cssClass + "\">" + escape(text)
                + "</text>\n");
        return this;
    }

    Svg box(double x, double y, double width, double height, String cssClass) {
        out.append("<rect x=\"" + number(x) + "\" y=\"" + number(y) + "\" width=\"" + number(width) + "\" height=\""
                + number(height) + "\" rx=\"6\" class=\"" + cssClass + "\"/>\n");
        return this;
    }

    Svg line(double x1, double y1, double x2, double y2, String cssClass) {
        out.append("<path d=\"M" + number(x1) + " " + number(y1) + "L" + number(x2) + " " + number(y2) + "\" class=\""
                + cssClass + "\"/>\n");
        return this;
    }

    /** Adds a horizontal or vertical arrow. */
    Svg arrow(double x1, double y1, double x2, double y2) {
        double dx = Math.signum(x2 - x1);
        double dy = Math.signum(y2 - y1);
        line(x1, y1, x2 - 6 * dx, y2 - 6 * dy, "line");
        out.append("<path d=\"M" + number(x2) + " " + number(y2) + "L" + number(x2 - 8 * dx - 4 * dy) + " "
                + number(y2 - 8 * dy - 4 * dx) + "L" + number(x2 - 8 * dx + 4 * dy) + " "
                + number(y2 - 8 * dy + 4 * dx) + "Z\" class=\"head\"/>\n");
        return this;
    }

    /** Returns the complete document. */
    String end() {
        return out + "</svg>\n";
    }

    /** Formats a coordinate with at most one decimal place. */
    private static String number(double value) {
        double rounded = Math.round(value * 10) / 10.0;
        return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
    }

    /**
     * Escapes element content (XML 1.0 sections 2.2 and 2.4). Replaces characters that XML forbids with a question
     * mark.
     */
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(c -> {
            switch (c) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                default -> escaped.appendCodePoint(isXml(c) ? c : '?');
            }
        });
        return escaped.toString();
    }

    private static boolean isXml(int c) {
        return c >= 0x20 && c < 0xd800 || c == '\t' || c == '\n' || c >= 0xe000 && c < 0xfffe || c >= 0x10000;
    }
}
