package io.convoy.chart;

/**
 * Writes SVG markup and escapes all text. Colours come from CSS classes, so that the page's light or dark theme
 * applies. Numbers are rounded to one decimal, which keeps charts of thousands of clusters small.
 */
final class Svg {

    private final StringBuilder text = new StringBuilder(1 << 14);

    Svg open(String element) {
        text.append('<').append(element);
        return this;
    }

    Svg with(String attribute, String value) {
        text.append(' ').append(attribute).append("=\"");
        escape(value);
        text.append('"');
        return this;
    }

    Svg with(String attribute, double value) {
        text.append(' ').append(attribute).append("=\"");
        number(value);
        text.append('"');
        return this;
    }

    /** Ends the start tag, so that the element's content can follow. */
    Svg in() {
        text.append('>');
        return this;
    }

    /** Ends the start tag as a self-closing element. */
    Svg end() {
        text.append("/>");
        return this;
    }

    Svg close(String element) {
        text.append("</").append(element).append('>');
        return this;
    }

    Svg say(String words) {
        escape(words);
        return this;
    }

    void rect(String style, double x, double y, double width, double height) {
        open("rect").with("class", style);
        with("x", x)
                .with("y", y)
                .with("width", Math.max(0, width))
                .with("height", height)
                .end();
    }

    void line(String style, double x, double y, double toX, double toY) {
        open("path").with("class", style).append(" d=\"M");
        point(x, y);
        text.append('L');
        point(toX, toY);
        text.append("\"/>");
    }

    /** Draws a line through all the given points. */
    void lines(String style, double[] x, double[] y) {
        open("path").with("class", style).append(" d=\"M");
        for (int place = 0; place < x.length; place++) {
            text.append(place == 0 ? "" : "L");
            point(x[place], y[place]);
        }
        text.append("\"/>");
    }

    void words(String style, double x, double y, String words) {
        open("text").with("class", style).with("x", x).with("y", y).in();
        say(words).close("text");
    }

    /** Writes a {@code title} element, which browsers show as a tooltip and screen readers announce. */
    Svg title(String words) {
        return open("title").in().say(words).close("title");
    }

    private void append(String raw) {
        text.append(raw);
    }

    private void point(double x, double y) {
        number(x);
        text.append(' ');
        number(y);
    }

    private void number(double value) {
        long tenths = Math.round(value * 10);
        if (tenths < 0) {
            text.append('-');
            tenths = -tenths;
        }
        text.append(tenths / 10);
        if (tenths % 10 != 0) {
            text.append('.').append(tenths % 10);
        }
    }

    private void escape(String words) {
        for (int place = 0; place < words.length(); place++) {
            char letter = words.charAt(place);
            switch (letter) {
                case '<' -> text.append("&lt;");
                case '>' -> text.append("&gt;");
                case '&' -> text.append("&amp;");
                case '"' -> text.append("&quot;");
                case '\'' -> text.append("&#39;");
                default -> text.append(letter < ' ' ? ' ' : letter);
            }
        }
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
