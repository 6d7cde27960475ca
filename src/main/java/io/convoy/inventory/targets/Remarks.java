package io.convoy.inventory.targets;

import java.util.regex.Pattern;

/** Recognises what people write into a cell instead of a decision. Such words would pass as the name of a private region or type. */
public final class Remarks {

    private static final Pattern OPEN = Pattern.compile("(?i)tbd|tba|none|\\?|#[A-Z][A-Z0-9/_]+[!?]");
    private static final Pattern WORD = Pattern.compile(
            "(?i)t\\.?b\\.?[acd]|to-?do|no|none|yes|true|false|maybe|later|pending|undecided|unsure|unclear|same|unchanged|stays|keep|skip(ped)?"
                    + "|exclude[d]?|retire[d]?|decom(m|mission|missioned)?|(on[_-])?hold|out[_-]of[_-]scope|do[_-]not[_-].*");
    private static final Pattern SENTENCE = Pattern.compile("\\p{L}{2,} \\p{L}{2}[\\p{L} ]*");

    private Remarks() {}

    /** Returns whether the text counts as empty in other columns, but leaves a target or a wave open. */
    public static boolean isOpenPlaceholder(String text) {
        return OPEN.matcher(text).matches();
    }

    static boolean isRemark(String text) {
        return WORD.matcher(text).matches() || SENTENCE.matcher(text).matches();
    }
}
