package io.convoy.program.selection;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Splits a selector at semicolons and a value list at commas, except inside quotes, as in {@code label:"a;b"="c,d";
 * tier=gold}.
 */
final class SelectorParts {

    private static final String LABEL = "label:";
    private static final String QUOTE = "\"";
    private static final String BEFORE_VALUES = "=<>,";

    private SelectorParts() {}

    static List<String> of(String text) {
        return split(text, ';').filter(part -> !part.isEmpty()).toList();
    }

    /** Splits the value list of a condition and unquotes each value. */
    static List<String> values(String text) {
        return split(text, ',').map(SelectorParts::unquoted).toList();
    }

    private static String unquoted(String value) {
        return value.length() > 1 && value.startsWith(QUOTE) && value.endsWith(QUOTE)
                ? value.substring(1, value.length() - 1).replace(QUOTE + QUOTE, QUOTE)
                : value;
    }

    private static Stream<String> split(String text, char separator) {
        List<String> parts = new ArrayList<>();
        boolean quoted = false;
        int doubled = -1;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '"' && (quoted || i == doubled || isOpening(text, i))) {
                quoted = !quoted;
                doubled = i + 1;
            } else if (character == separator && !quoted) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts.stream().map(String::strip);
    }

    /** Returns whether a quote starts a value or a label name. A quote anywhere else is an ordinary character. */
    private static boolean isOpening(String text, int quote) {
        int before = quote - 1;
        while (before >= 0 && Character.isWhitespace(text.charAt(before))) {
            before--;
        }
        return before < 0
                || BEFORE_VALUES.indexOf(text.charAt(before)) >= 0
                || text.startsWith(LABEL, before + 1 - LABEL.length());
    }
}
