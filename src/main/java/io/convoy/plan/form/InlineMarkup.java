package io.convoy.plan.form;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the text of a {@link PlanDocument} to HTML. All text is escaped, and Markdown code spans and emphasis become
 * elements.
 */
public final class InlineMarkup {

    private static final Pattern MARKUP = Pattern.compile("`([^`]+)`|(?<![\\w*])\\*([^*\\s][^*]*)\\*(?![\\w*])");

    private InlineMarkup() {}

    public static String toHtml(String text) {
        StringBuilder html = new StringBuilder();
        Matcher matcher = MARKUP.matcher(text);
        int end = 0;
        while (matcher.find()) {
            html.append(escapeHtml(text.substring(end, matcher.start())));
            boolean isCode = matcher.group(1) != null;
            String element = isCode ? "code" : "em";
            html.append('<').append(element).append('>');
            html.append(escapeHtml(isCode ? matcher.group(1) : matcher.group(2)));
            html.append("</").append(element).append('>');
            end = matcher.end();
        }
        return html.append(escapeHtml(text.substring(end))).toString();
    }

    /** Escapes text for use in HTML content and attribute values. */
    public static String escapeHtml(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
