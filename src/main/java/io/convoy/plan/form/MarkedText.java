package io.convoy.plan.form;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the text of a {@link PlanDocument} to HTML. All text is escaped, and Markdown code spans and emphasis become
 * elements.
 */
public final class MarkedText {

    private static final Pattern MARK = Pattern.compile("`([^`]+)`|(?<![\\w*])\\*([^*\\s][^*]*)\\*(?![\\w*])");

    private MarkedText() {}

    public static String html(String words) {
        StringBuilder html = new StringBuilder();
        Matcher mark = MARK.matcher(words);
        int end = 0;
        while (mark.find()) {
            html.append(escaped(words.substring(end, mark.start())));
            boolean code = mark.group(1) != null;
            String element = code ? "code" : "em";
            html.append('<').append(element).append('>');
            html.append(escaped(code ? mark.group(1) : mark.group(2)));
            html.append("</").append(element).append('>');
            end = mark.end();
        }
        return html.append(escaped(words.substring(end))).toString();
    }

    /** Escapes text for use in HTML content and attribute values. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
