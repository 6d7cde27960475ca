package io.convoy.chart;

/**
 * Writes SVG. Colours come from classes, so that a page's own style, dark or light, applies to it; every text is escaped. Numbers
 * have one digit after the point, which keeps pictures of thousands of clusters small.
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

    /** Ends the element's tag; what follows is in it. */
    Svg in() {
        text.append('>');
        return this;
    }

    /** Ends an element with nothing in it. */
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

    /** A line through all of these points. */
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

    /** What a pointer that rests on an element is told, and a screen reader reads. */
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
