package io.convoy.cli.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes control characters from server responses, so that names and reasons written by one user cannot inject escape
 * sequences into another user's terminal.
 */
final class TerminalSanitizer {

    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cntrl}\\x{80}-\\x{9F}&&[^\\n\\t]]");

    /** Matches every JSON escape, so that an escaped backslash is not mistaken for the start of another escape. */
    private static final Pattern JSON_ESCAPES = Pattern.compile("\\\\(?:u[0-9A-Fa-f]{4}|.)");

    private static final Pattern ESCAPED_CONTROLS =
            Pattern.compile("\\\\(?:[bfr]|u00(?:[01][0-9A-Fa-f]|7[Ff]|[89][0-9A-Fa-f]))");

    private TerminalSanitizer() {}

    static String sanitize(String text) {
        return CONTROL_CHARACTERS.matcher(text).replaceAll("");
    }

    /** Returns the JSON with escaped control characters in its strings replaced by spaces. */
    static String sanitizeJson(String json) {
        if (isPlain(json)) {
            return json;
        }
        return JSON_ESCAPES
                .matcher(sanitize(json))
                .replaceAll(escape -> ESCAPED_CONTROLS.matcher(escape.group()).matches()
                        ? " "
                        : Matcher.quoteReplacement(escape.group()));
    }

    /**
     * Returns whether a text has no control character and no escape. This loop is a fast path: the regular expressions
     * are far slower.
     */
    private static boolean isPlain(String json) {
        for (int index = 0; index < json.length(); index++) {
            char character = json.charAt(index);
            if (character == '\\' || Character.isISOControl(character)) {
                return false;
            }
        }
        return true;
    }
}
