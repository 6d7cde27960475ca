package io.convoy.history.past;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a selector at its semicolons, except for those inside a quoted label name, as in {@code label:"a;b"=c;
 * tier=gold}.
 */
final class ConditionTexts {

    private static final String LABEL = "label:";

    private ConditionTexts() {}

    static List<String> of(String text) {
        List<String> parts = new ArrayList<>();
        boolean quoted = false;
        int doubled = -1;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '"' && (quoted || i == doubled || text.startsWith(LABEL, i - LABEL.length()))) {
                quoted = !quoted;
                doubled = i + 1;
            } else if (character == ';' && !quoted) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts.stream().map(String::strip).filter(part -> !part.isEmpty()).toList();
    }
}
