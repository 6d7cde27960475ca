package io.convoy.base;

import java.util.List;
import java.util.regex.Pattern;

/** Removes the advice to run a {@code ./convoy} command from an explanation, for pages that offer a button instead. */
public final class CommandAdvice {

    private static final Pattern IN_PARENTHESES = Pattern.compile(" \\(\\./convoy [^)]*\\)");
    private static final List<String> CLAUSE_SEPARATORS = List.of(": ", "; ", ". ");

    private CommandAdvice() {}

    /**
     * Removes each {@code ./convoy} command that is in parentheses. If another remains, the text is cut off before the
     * clause that contains it.
     */
    public static String removeFrom(String explanation) {
        String text = IN_PARENTHESES.matcher(explanation).replaceAll("");
        int command = text.indexOf("./convoy ");
        int clauseStart = CLAUSE_SEPARATORS.stream()
                .mapToInt(separator -> text.lastIndexOf(separator, command))
                .max()
                .orElse(-1);
        return clauseStart > 0 ? text.substring(0, clauseStart) : text;
    }
}
